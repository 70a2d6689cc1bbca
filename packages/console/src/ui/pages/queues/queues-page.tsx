import { defaultQueueGroup } from "@sordini/model/share-groups";
import { useRef, useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import { refreshMsFor } from "../../client/history.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  Card,
  Dialog,
  Page,
  QueryView,
  NameField,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { QueueTable } from "./queue-table.tsx";

export function QueuesPage() {
  const queueCount = useRef(0);
  const query = useQuery("queues.list", {}, { refreshMs: refreshMsFor(queueCount.current) });
  queueCount.current = query.data?.queues.length ?? 0;
  return (
    <Page title="Queues" actions={isSordini() && <OpenTopic />}>
      <Card flush>
        <QueryView query={query}>
          {({ queues, complete, warnings }) => (
            <>
              <Warnings sentences={complete ? warnings : []} />
              <QueueTable queues={queues} incomplete={complete ? [] : warnings} />
            </>
          )}
        </QueryView>
      </Card>
    </Page>
  );
}

/** Leads to a queue that the list cannot show, because its group does not exist yet. */
function OpenTopic() {
  const [isOpen, setOpen] = useState(false);
  const [topic, setTopic] = useState("");
  const [typedGroup, setGroup] = useState("");
  const group = typedGroup || defaultQueueGroup(topic);
  const footer = (
    <Button type="submit" variant="primary">
      Show jobs
    </Button>
  );
  return (
    <>
      <Button onClick={() => setOpen(true)}>View a topic's jobs</Button>
      {isOpen && (
        <Dialog
          title="View a topic's jobs"
          footer={footer}
          onSubmit={() => navigate(link("queue", { group, topic }))}
          onClose={() => setOpen(false)}
        >
          <p>A queue is listed once a worker has joined it. You can see its jobs before that.</p>
          <NameField label="Topic" value={topic} onChange={setTopic} required mono />
          <NameField
            label="Group"
            placeholder={topic && group}
            value={typedGroup}
            onChange={setGroup}
            mono
          />
        </Dialog>
      )}
    </>
  );
}
