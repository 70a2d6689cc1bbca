import { useState } from "preact/hooks";
import type { Message } from "../../../api/messages/model.ts";
import type { Input } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import { Button, Dialog, QueryView, useTarget } from "../../components/index.ts";
import { JobDialog } from "../queues/job-dialog.tsx";
import type { DialogHandlers } from "./destination.tsx";
import { EditDialog } from "./produce-dialog.tsx";
import { ResendDialog } from "./resend-dialog.tsx";

interface Props extends DialogHandlers {
  readonly source: Input<"messages.deadLetter">;
  readonly message: Message;
  readonly isEditing: boolean;
}

/** Has a dead letter processed again: as a job of its queue, or as a copy in its original topic. */
export function ResendLetterDialog({ source, message, isEditing, ...handlers }: Props) {
  const query = useQuery("messages.deadLetter", source, { refreshMs: null });
  const [wantsCopy, setWantsCopy] = useState(false);
  const { job, copy } = query.data ?? {};
  const target = useTarget(job ? [job.queue.topic] : []);
  if (job && !wantsCopy && !isEditing) {
    return (
      <JobDialog
        action="retry"
        queue={job.queue}
        id={job.id}
        handle={job.handle}
        target={target}
        {...handlers}
      >
        {copy && (
          <div>
            <Button small onClick={() => setWantsCopy(true)}>
              Send a copy instead
            </Button>
          </div>
        )}
      </JobDialog>
    );
  }
  if (!copy) {
    return (
      <Dialog title="Resend the dead letter" onClose={handlers.onClose}>
        <QueryView query={query}>
          {() => (
            <p>
              This dead letter cannot be sent back, because it names no other topic as its origin,
              names an internal topic, or holds no copy of the record.
            </p>
          )}
        </QueryView>
      </Dialog>
    );
  }
  if (isEditing) {
    const home = { topic: copy.topic, partition: copy.partition };
    return <EditDialog source={{ ...source, isDeadLetter: true }} {...home} {...handlers} />;
  }
  const original = copy.hasKey ? message : { ...message, key: null };
  return <ResendDialog source={source} original={original} letter={copy} {...handlers} />;
}
