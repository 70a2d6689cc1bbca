import type { GroupSummary } from "@sordini/client";
import { CircleCheck, CircleHelp, Users } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import {
  Card,
  type Column,
  EmptyState,
  LinkButton,
  QueryView,
  Table,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatAge, formatNumber, groupName } from "../../text/format.ts";
import { formatTimeLag, Lag } from "../groups/lag.tsx";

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
  {
    id: "lag",
    header: "Lag",
    width: 100,
    align: "end",
    cell: ({ lag, problems }) => <Lag lag={lag} problems={problems} />,
  },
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
        {({ groups, worst, hasUncounted, warnings }) => (
          <Table
            label="Lagging groups"
            rows={worst}
            columns={lagColumns}
            rowKey={({ group }) => group}
            incomplete={warnings}
            empty={<NoLag hasGroups={groups !== 0} hasUncounted={hasUncounted} />}
          />
        )}
      </QueryView>
    </Card>
  );
}

function NoLag({ hasGroups, hasUncounted }: { hasGroups: boolean; hasUncounted: boolean }) {
  if (hasUncounted) {
    return (
      <EmptyState title="The lag of some groups is unknown" icon={CircleHelp}>
        They have no committed offset in a partition that has records.
      </EmptyState>
    );
  }
  if (hasGroups) return <EmptyState title="No group is behind" icon={CircleCheck} />;
  return (
    <EmptyState title="No groups" icon={Users}>
      A group appears here once a consumer joins it, if you may describe it.
    </EmptyState>
  );
}
