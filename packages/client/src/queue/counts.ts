import { retryCall } from "../retries/backoff.ts";
import { SordiniError } from "../errors.ts";
import type { QueueDescription } from "../types/queue-admin.ts";
import type { JobCounts } from "../types/queue.ts";
import { abortable } from "../retries/waiting.ts";
import type { DelayedJobsContext } from "./delayed-jobs.ts";

/** Implements `Queue.counts`. */
export function countJobs(
  { admin, brokers, group, runtime, topic }: DelayedJobsContext,
  signal: AbortSignal | undefined,
): Promise<JobCounts> {
  // `describeQueue` retries its own requests, but only reports a partition whose state is loading.
  let unready: SordiniError | undefined;
  const isRetried = (error: SordiniError) => error === unready && error.retriable;
  const policy = { timeoutMs: brokers.requestTimeoutMs, isRetried };
  return retryCall({ runtime, signal }, policy, async () => {
    const options = { topics: [topic.name], onlyCounts: true };
    const queue = await abortable(admin.describeQueue(group, options), signal);
    const ready = queue.ready ?? queue.unfinished;
    if (ready === null) {
      unready = unknownCountError(topic.name, queue);
      throw unready;
    }
    if (queue.scheduled === null && (await admin.isSordini())) {
      throw unknownCountError(topic.name, queue);
    }
    return {
      ready,
      active: queue.active ?? 0,
      retrying: queue.retrying ?? 0,
      scheduled: queue.scheduled ?? 0,
      dead: (queue.dead ?? 0) + (queue.deadLettering ?? 0),
      expired: queue.expired ?? 0,
    };
  });
}

function unknownCountError(topic: string, { partitions, warnings }: QueueDescription) {
  const cause = partitions.find(({ error }) => error !== null)?.error ?? undefined;
  const reason = cause?.message ?? (warnings.join(" ") || "a count is not known yet");
  const message = `Cannot count the jobs of topic "${topic}": ${reason}`;
  return new SordiniError(cause?.code ?? "COORDINATOR_NOT_AVAILABLE", message, { cause });
}
