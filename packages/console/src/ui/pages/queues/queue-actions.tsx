import { cli } from "@sordini/base/commands";
import type { QueueName } from "@sordini/client";
import { Pause, Play, RotateCw } from "lucide-preact";
import { useState } from "preact/hooks";
import { Button, ChangeDialog, useTarget } from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import { outlookOf } from "./outlook.ts";

const changes = {
  pause: {
    label: "Pause",
    icon: Pause,
    effect: "Running jobs finish, and new jobs wait. Retention still removes old jobs.",
  },
  resume: { label: "Resume", icon: Play, effect: "The workers take jobs again at once." },
} as const;

/** Pauses or resumes a queue. An open dialog keeps its verb, even if the queue changes. */
export function PauseButton({ queue, isPaused }: { queue: QueueName; isPaused: boolean }) {
  const [verb, setVerb] = useState<keyof typeof changes | null>(null);
  const target = useTarget([queue.topic]);
  const offered = isPaused ? "resume" : "pause";
  return (
    <>
      <Button icon={changes[offered].icon} onClick={() => setVerb(offered)}>
        {changes[offered].label}
      </Button>
      {verb !== null && (
        <ChangeDialog
          title={`${changes[verb].label} the queue`}
          action={`${changes[verb].label} queue`}
          endpoint="queues.setPaused"
          target={target}
          input={{ queue, verb }}
          command={cli(`queue ${verb}`, [queue.topic], { group: queue.group })}
          success={({ wasPaused }) => {
            if (wasPaused !== (verb === "pause"))
              return `${changes[verb].label}d queue "${queue.topic}".`;
            return {
              unchanged: `Queue "${queue.topic}" was ${wasPaused ? "already" : "not"} paused.`,
            };
          }}
          onClose={() => setVerb(null)}
        >
          <p>{changes[verb].effect}</p>
        </ChangeDialog>
      )}
    </>
  );
}

/** Retries all dead jobs of a queue. */
export function RetryAllButton({ queue, hasJobs }: { queue: QueueName; hasJobs: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const target = useTarget([queue.topic]);
  return (
    <>
      {hasJobs && (
        <Button small icon={RotateCw} onClick={() => setOpen(true)}>
          Retry all
        </Button>
      )}
      {isOpen && (
        <ChangeDialog
          title="Retry all dead jobs"
          action="Retry jobs"
          endpoint="queues.retryAll"
          target={target}
          input={queue}
          command={cli("queue retry", [queue.topic], { group: queue.group, all: true })}
          success={({ count, delivery }) => {
            if (count === 0) return { unchanged: "The queue has no dead jobs." };
            return `Retried ${formatCount(count, "job")}. ${outlookOf(delivery)}`;
          }}
          onClose={() => setOpen(false)}
        >
          <p>Each dead job runs again, with all of its attempts.</p>
        </ChangeDialog>
      )}
    </>
  );
}
