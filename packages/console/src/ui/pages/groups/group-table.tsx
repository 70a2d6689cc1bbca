import type { GroupSummaries, GroupSummary } from "@sordini/client";
import { needsAttention } from "@sordini/model/group-progress";
import type { ComponentChildren } from "preact";
import { refreshMsFor, useLastHour } from "../../client/history.ts";
import { Badge, type Column, numberColumn, Table, Warnings } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { groupName } from "../../text/format.ts";
import { lagColumns, readingsOf, StateBadge, useLagHistory } from "./lag.tsx";
import { ProblemBadge } from "./problems.tsx";
import { isFarBehind } from "./trend.ts";

export function GroupTable(props: {
  summaries: GroupSummaries;
  topic?: string;
  empty: ComponentChildren;
}) {
  const { groups, complete, warnings } = props.summaries;
  const hour = useLastHour({ of: "lag", topic: props.topic }, refreshMsFor(groups.length));
  const seenOf = useLagHistory(groups, ({ group }) => group);
  // The history is bounded, so a group may have only the readings that this page has seen.
  const historyOf = (row: GroupSummary) =>
    hour.valuesOf(row.group).some((lag) => lag !== null) ? readingsOf(hour, row) : seenOf(row);
  return (
    <>
      {complete && <Warnings sentences={warnings} />}
      <Table
        label="Groups"
        rows={groups}
        columns={[...columns, ...lagColumns(historyOf, progressOf)]}
        rowKey={({ group }) => group}
        filterBy={({ group }) => group}
        empty={props.empty}
        incomplete={complete ? [] : warnings}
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
    width: 124,
    // The groups that need attention come first.
    sortBy: (row) =>
      row.problems.some(needsAttention) ? "0" : isStableButBehind(row) ? "1" : row.state,
    cell: stateCell,
  },
  numberColumn("Members", (row) => row.members, { wideOnly: true }),
];

function stateCell(row: GroupSummary) {
  const problem = row.problems.find(needsAttention);
  if (problem !== undefined) return <ProblemBadge problem={problem} />;
  if (isStableButBehind(row)) return <Badge tone="warning">Behind</Badge>;
  return <StateBadge state={row.state} isWell={row.isChecked} />;
}

function progressOf({ lagMs, hasNoRecords, problems, members, isChecked }: GroupSummary) {
  return {
    lagMs,
    hasNoRecords,
    problems,
    isChecked,
    isRead: members === null ? null : members > 0,
  };
}

function isStableButBehind(group: GroupSummary): boolean {
  return group.state === "Stable" && isFarBehind(group);
}
