import { useRef } from "preact/hooks";
import { refreshMsFor } from "../../client/history.ts";
import { useQuery } from "../../client/hooks.ts";
import { Card, Page, QueryView, Warnings } from "../../components/index.ts";
import { QueueTable } from "./queue-table.tsx";

export function QueuesPage() {
  const queueCount = useRef(0);
  const query = useQuery("queues.list", {}, { refreshMs: refreshMsFor(queueCount.current) });
  queueCount.current = query.data?.queues.length ?? 0;
  return (
    <Page title="Queues">
      <Card flush>
        <QueryView query={query}>
          {({ queues, warnings }) => (
            <>
              <Warnings sentences={warnings} />
              <QueueTable queues={queues} />
            </>
          )}
        </QueryView>
      </Card>
    </Page>
  );
}
