import { BatchDecoders } from "../consumer/batch-decoders.ts";
import { SerializationError } from "../errors.ts";
import type { JobPage, ListedJob } from "../types/jobs.ts";
import { Wait, WaitReporter } from "../retries/wait-reporter.ts";
import type { QueueContext } from "./context.ts";

/** Applies the topic's serdes to a page. A bad key or value throws only when it is read. */
export async function decodePage(
  { runtime, brokers, topic, preparations }: QueueContext,
  { jobs, cursor }: JobPage,
): Promise<JobPage<unknown, unknown>> {
  const decoders = new BatchDecoders({ withoutSerdes: () => jobs }, topic, preparations);
  if (!decoders.isComplete) {
    const wait = new Wait(runtime.clock);
    const { signal } = new AbortController();
    const times = { timeoutMs: brokers.requestTimeoutMs, sinceMs: wait.sinceMs };
    const completed = decoders.complete({ runtime, wait, signal, ...times });
    await new WaitReporter(runtime).during(wait, completed);
  }
  const decode = (job: ListedJob): ListedJob<unknown, unknown> => {
    const decoded = { ...job };
    for (const side of ["key", "value"] as const) {
      const bytes = job[side];
      if (bytes === null || topic[side] === undefined) continue;
      try {
        Object.assign(decoded, { [side]: decoders.decode(bytes, job.headers, side) });
      } catch (cause) {
        const reason = (cause as Error).message;
        const message = `Cannot deserialize the ${side} of job ${job.id}: ${reason}`;
        const get = (): never => {
          throw new SerializationError(message, { topic: topic.name, cause });
        };
        // It is not enumerable, so that the page can still be logged or sent as JSON.
        Object.defineProperty(decoded, side, { get, enumerable: false });
      }
    }
    return decoded;
  };
  return { jobs: jobs.map(decode), cursor };
}
