import type { GroupSummaries, GroupSummary } from "@sordini/client";
import type { ComponentChildren } from "preact";
import { refreshMsFor, useLastHour } from "../../client/history.ts";
import { Badge, type Column, numberColumn, Table, Warnings } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { groupName } from "../../text/format.ts";
import { lagColumns, readingsOf, StateBadge, useLagHistory } from "./lag.tsx";
import { isFarBehind } from "./trend.ts";

export function GroupTable(props: {
  summaries: GroupSummaries;
  topic?: string;
  empty: ComponentChildren;
}) {
  const { groups, warnings } = props.summaries;
  const hour = useLastHour({ of: "lag", topic: props.topic }, refreshMsFor(groups.length));
  const seenOf = useLagHistory(groups, ({ group }) => group);
  // The history is bounded, so a group may have only the readings that this page has seen.
  const historyOf = (row: GroupSummary) =>
    hour.valuesOf(row.group).some((lag) => lag !== null) ? readingsOf(hour, row) : seenOf(row);
  return (
    <>
      <Warnings sentences={warnings} />
      <Table
        label="Groups"
        rows={groups}
        columns={[...columns, ...lagColumns(historyOf)]}
        rowKey={({ group }) => group}
        filterBy={({ group }) => group}
        empty={props.empty}
      />
    </>
  );
}

const columns: readonly Column<GroupSummary>[] = [
  {
    id: "name",
    header: "Name",
    sortBy: ({ group }) => group,
    cell: ({ group }) => <a href={link("group", { group })}>{groupName(group)}</a>,
  },
  {
    id: "state",
    header: "State",
    width: 108,
    sortBy: (row) => (isStableButBehind(row) ? "Behind" : row.state),
    cell: (row) =>
      isStableButBehind(row) ? (
        <Badge tone="warning">Behind</Badge>
      ) : (
        <StateBadge state={row.state} />
      ),
  },
  numberColumn("Members", (row) => row.members, { wideOnly: true }),
];

function isStableButBehind(group: GroupSummary): boolean {
  return group.state === "Stable" && isFarBehind(group);
}
