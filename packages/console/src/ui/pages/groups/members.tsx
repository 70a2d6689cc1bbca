import type { MemberDescription, TopicPartition } from "@sordini/client";
import { Users } from "lucide-preact";
import { Card, type Column, EmptyState, numberColumn, Table } from "../../components/index.ts";
import { type Group, totalLag } from "./model.ts";

export function Members({ group: { members, partitions } }: { group: Group }) {
  const owned = Map.groupBy(partitions, ({ memberId }) => memberId);
  const columns: Column<MemberDescription>[] = [
    { id: "client", header: "Client", sortBy: ({ clientId }) => clientId, cell: clientCell },
    { id: "host", header: "Host", width: 150, optional: true, cell: ({ host }) => <p>{host}</p> },
    { id: "assignment", header: "Assignment", cell: assignmentCell },
    numberColumn("Lag", ({ memberId }) => totalLag(owned.get(memberId) ?? [])),
  ];
  const empty = (
    <EmptyState title="No members" icon={Users}>
      No consumer of this group is running.
    </EmptyState>
  );
  return (
    <Card title="Members" flush>
      <Table
        label="Members"
        rows={members}
        columns={columns}
        rowKey={({ memberId }) => memberId}
        urlPrefix="members-"
        empty={empty}
        wrap
      />
    </Card>
  );
}

function clientCell({ clientId, memberId, instanceId }: MemberDescription) {
  return (
    <>
      <p>{clientId}</p>
      <p class="muted small">{memberId}</p>
      {instanceId !== null && <p class="muted small">Instance: {instanceId}</p>}
    </>
  );
}

function assignmentCell({ assignment, targetAssignment }: MemberDescription) {
  const [current, target] = [formatAssignment(assignment), formatAssignment(targetAssignment)];
  return (
    <>
      <p>{current}</p>
      {target !== current && <p class="muted small">Changing to: {target}</p>}
    </>
  );
}

/** `orders: 0, 2; refunds: 1` */
export function formatAssignment(assignment: readonly TopicPartition[]): string {
  const topics = Array.from(
    Map.groupBy(assignment, ({ topic }) => topic),
    ([topic, partitions]) => `${topic}: ${partitions.map(({ partition }) => partition).join(", ")}`,
  );
  return topics.join("; ") || "None";
}
