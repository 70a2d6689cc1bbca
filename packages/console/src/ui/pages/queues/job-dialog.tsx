import { cli } from "@sordini/base/commands";
import { ChevronsUp, RotateCw, Trash2 } from "lucide-preact";
import type { ComponentChildren } from "preact";
import type { Input } from "../../client/calls.ts";
import { ChangeDialog, type TopicTarget } from "../../components/index.ts";
import { outlookOf } from "./outlook.ts";

export type JobAction = Input<"jobs.change">["action"];

export const jobActions = {
  retry: { label: "Retry", icon: RotateCw, success: "Retried the job." },
  promote: { label: "Promote", icon: ChevronsUp, success: "Promoted the job." },
  remove: { label: "Remove", icon: Trash2, success: "Removed the job." },
} as const;

interface JobDialogProps extends Input<"jobs.change"> {
  readonly target: TopicTarget;
  readonly isRepeating?: boolean;
  readonly onDone: () => void;
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

/** Retries, promotes or removes one job. */
export function JobDialog({
  action,
  queue,
  id,
  handle,
  isRepeating,
  children,
  ...rest
}: JobDialogProps) {
  const { label, success } = jobActions[action];
  const loss = isRepeating ? "The job stops repeating." : "The job will not run.";
  return (
    <ChangeDialog
      title={`${label} the job`}
      action={`${label} job`}
      endpoint="jobs.change"
      input={{ action, queue, id, handle }}
      command={cli(`queue ${action}`, [queue.topic, id], { group: queue.group })}
      warning={action === "remove" ? `${loss} This cannot be undone.` : undefined}
      success={({ delivery }) => (delivery ? `${success} ${outlookOf(delivery)}` : success)}
      {...rest}
    >
      {action === "retry" && (
        <p>
          The queue <strong>{queue.group}</strong> runs this job again, with all of its attempts.
        </p>
      )}
      {action === "promote" && (
        <p>The job becomes ready now{isRepeating && ", and also keeps its schedule"}.</p>
      )}
      {children}
    </ChangeDialog>
  );
}
