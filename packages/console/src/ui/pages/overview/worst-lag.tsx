import type { GroupSummary } from "@sordini/client";
import { CircleCheck, Users } from "lucide-preact";
import {
  Age,
  Card,
  type Column,
  EmptyState,
  LinkButton,
  QueryView,
  Table,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatNumber, groupName } from "../../text/format.ts";
import { formatTimeLag, Lag } from "../groups/lag.tsx";
import { firstOf } from "./ranking.ts";
import type { ListProps } from "./workloads.tsx";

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
    cell: ({ commitAgeMs }) => <Age ms={commitAgeMs} />,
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

export function WorstLag({ query, ranking }: ListProps<"groups.list">) {
  const action = (
    <LinkButton small href={link("groups")}>
      All groups
    </LinkButton>
  );
  return (
    <Card title="Worst lag" actions={action} flush>
      <QueryView query={query}>
        {({ groups, warnings }) => (
          <Table
            label="Lagging groups"
            rows={firstOf(ranking, "Group").filter(({ level }) => level !== "done")}
            columns={lagColumns}
            rowKey={({ group }) => group}
            incomplete={warnings}
            empty={<NoLag hasGroups={groups.length > 0} />}
          />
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
