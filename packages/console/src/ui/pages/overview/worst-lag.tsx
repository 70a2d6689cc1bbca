import type { GroupSummary } from "@sordini/client";
import { CircleCheck, Users } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import {
  Card,
  type Column,
  EmptyState,
  LinkButton,
  QueryView,
  Table,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatAge, formatNumber, groupName } from "../../text/format.ts";
import { formatTimeLag } from "../groups/lag.tsx";

const lagColumns: readonly Column<GroupSummary>[] = [
  {
    id: "group",
    header: "Group",
    cell: ({ group }) => <a href={link("group", { group })}>{groupName(group)}</a>,
  },
  {
    id: "members",
    header: "Members",
    width: 100,
    align: "end",
    optional: true,
    cell: ({ members }) => formatNumber(members),
  },
  {
    id: "commit",
    header: "Last commit",
    sordiniOnly: true,
    width: 160,
    align: "end",
    optional: true,
    cell: ({ commitAgeMs }) => formatAge(commitAgeMs),
  },
  { id: "lag", header: "Lag", width: 100, align: "end", cell: ({ lag }) => formatNumber(lag) },
  {
    id: "behind",
    header: "Time lag",
    sordiniOnly: true,
    width: 116,
    align: "end",
    cell: ({ lagMs }) => formatTimeLag(lagMs),
  },
];

export function WorstLag({ query }: { query: Query<Output<"overview.lag">> }) {
  const action = (
    <LinkButton small href={link("groups")}>
      All groups
    </LinkButton>
  );
  return (
    <Card title="Worst lag" actions={action} flush>
      <QueryView query={query}>
        {({ groups, worst, warnings }) => (
          <>
            <Warnings sentences={warnings} />
            <Table
              label="Lagging groups"
              rows={worst}
              columns={lagColumns}
              rowKey={({ group }) => group}
              empty={warnings.length === 0 && <NoLag hasGroups={groups > 0} />}
            />
          </>
        )}
      </QueryView>
    </Card>
  );
}

function NoLag({ hasGroups }: { hasGroups: boolean }) {
  if (hasGroups) return <EmptyState title="No group is behind" icon={CircleCheck} />;
  return (
    <EmptyState title="No groups" icon={Users}>
      A group appears here once a consumer joins it, if you may describe it.
    </EmptyState>
  );
}
