import type { Output } from "../../client/calls.ts";

/** Says whether the workers will take the jobs that a change has put back into a queue. */
export function outlookOf({ isPaused, workers }: Output<"queues.retryAll">["delivery"]): string {
  if (isPaused === true) return "The queue is paused, so no job runs until it is resumed.";
  if (workers === 0) return "The queue has no worker, so no job runs until one starts.";
  if (isPaused === null) return "It is unknown whether the queue is paused.";
  return "The next free worker takes the oldest ready job.";
}
