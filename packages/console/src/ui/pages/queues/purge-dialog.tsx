import { cli } from "@sordini/base/commands";
import { Eraser } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Input, Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  ChangeDialog,
  CheckboxField,
  ErrorNotice,
  Notice,
  type TopicTarget,
  useTarget,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";

type Scope = Input<"queues.previewPurge">;
type Plan = Output<"queues.previewPurge">;

/** Purges the topics that the page shows. An open dialog keeps them, even if the queue changes. */
export function PurgeButton({ group, topics }: { group: string; topics: readonly string[] }) {
  const [scope, setScope] = useState<Scope | null>(null);
  const target = useTarget(scope?.topics ?? topics);
  const open = () => setScope({ group, topics: [...topics] });
  return (
    <>
      <Button icon={Eraser} disabled={topics.length === 0} onClick={open}>
        Purge
      </Button>
      {scope && <PurgeDialog scope={scope} target={target} onClose={() => setScope(null)} />}
    </>
  );
}

function PurgeDialog(props: { scope: Scope; target: TopicTarget; onClose: () => void }) {
  const { scope, target, onClose } = props;
  const { group, topics } = scope;
  const preview = useQuery("queues.previewPurge", scope, { refreshMs: 3000 });
  const plan = preview.error === null ? preview.data : undefined;
  // The consent is to a number, so it ends when more jobs fail.
  const [agreedDead, setAgreedDead] = useState<number | null>(0);
  const isAgreed = plan !== undefined && (plan.dead === 0 || plan.dead === agreedDead);
  const confirm = () => {
    if (plan === undefined) return "This needs a preview first.";
    if (plan.workers > 0) return "The queue must have no workers.";
    return isAgreed ? { ...scope, ...plan } : "Agree to the removal above.";
  };
  const names = topics.map((topic) => `"${topic}"`).join(", ");
  return (
    <ChangeDialog
      title="Purge the queue"
      action="Purge queue"
      endpoint="queues.purge"
      target={target}
      input={confirm()}
      command={topics.map((topic) => cli("queue reset", [topic], { group, to: "latest" }))}
      warning={`The queue skips ${unfinishedJobs(plan)} of ${names}.`}
      confirmName={group}
      success={({ dead }) =>
        `Purged queue "${group}" of ${names}${dead === 0 ? "" : `, with ${deadJobs(dead)}`}.`
      }
      onClose={onClose}
    >
      <p>The records stay in their topics, and scheduled jobs are still delivered.</p>
      <ErrorNotice error={preview.error} />
      {plan && plan.workers > 0 && (
        <Notice tone="warning">
          <strong>The queue has {formatCount(plan.workers, "worker")}.</strong> Stop all workers
          before you purge it.
        </Notice>
      )}
      {plan && plan.dead !== 0 && (
        <>
          <p>
            A purge cannot keep the list of dead jobs. Their letters stay in the dead-letter topic,
            from which a redrive can still send them.
          </p>
          <CheckboxField
            label={`Also remove ${deadJobs(plan.dead)}`}
            value={isAgreed}
            onChange={(isChecked) => setAgreedDead(isChecked ? plan.dead : 0)}
          />
        </>
      )}
    </ChangeDialog>
  );
}

function unfinishedJobs(plan: Plan | undefined): string {
  if (plan === undefined || plan.unfinished === null) return "all unfinished jobs";
  return `up to ${formatCount(plan.unfinished, "unfinished job")}`;
}

function deadJobs(count: number | null): string {
  return count === null ? "an unknown number of dead jobs" : formatCount(count, "dead job");
}
