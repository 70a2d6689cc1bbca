import type { ClusterEvent } from "@sordini/client";
import { useQuery } from "../../client/hooks.ts";
import { Card, type Column, EmptyState, QueryView, Table } from "../../components/index.ts";
import { formatDateTime } from "../../text/format.ts";

/** Shows when and why a group has rebalanced. */
export function Rebalances({ group }: { group: string }) {
  const query = useQuery("groups.rebalances", { group });
  const empty = (
    <EmptyState title="No recent rebalances">
      A broker remembers its latest events until it restarts.
    </EmptyState>
  );
  return (
    <Card title="Rebalances" description="Why the group rebalanced, newest first." flush>
      <QueryView query={query}>
        {({ events, unreachableNodes }) => (
          <Table
            label="Rebalances"
            rows={events}
            columns={columns}
            rowKey={(event) => events.indexOf(event)}
            incomplete={unreachableNodes.map(
              (id) => `Node ${id} is unreachable, so its events are missing.`,
            )}
            empty={empty}
            wrap
          />
        )}
      </QueryView>
    </Card>
  );
}

const columns: readonly Column<ClusterEvent>[] = [
  {
    id: "time",
    header: "Time",
    width: 116,
    cell: ({ timeMs }) => <span class="muted">{formatDateTime(timeMs)}</span>,
  },
  { id: "event", header: "Event", cell: ({ message }) => <p>{message}</p> },
];
