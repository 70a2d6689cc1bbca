import { retry, sleep } from "@sordini/base";
import type { Admin, TopicPartition } from "@sordini/client";
import type { TaskOptions } from "../contracts/task.ts";
import { type InstanceContext, throwIfFatal } from "./context.ts";
import { retryDelays, timePollMs } from "./limits.ts";

/** Implements `TaskOptions.readEnds` for the tasks of one partition number. */
export function endsReaderOf(
  context: InstanceContext,
  admin: Admin,
  partition: number,
): TaskOptions["readEnds"] {
  const own = (topics: readonly string[]) => topics.map((topic) => ({ topic, partition }));
  const onError = (error: unknown) => throwIfFatal(context, error);
  return (load, signal) =>
    retry({ ...context, ...retryDelays, signal, onError }, async () => {
      const streams = await listEnds(admin, own(load.stream));
      await awaitProcessed({ ...context, signal }, admin, load.upstream);
      const tables = await listEnds(admin, own(load.table));
      return new Map([...streams, ...tables].map(({ topic, offset }) => [topic, offset as number]));
    });
}

/** Resolves once the app has committed the records that the topics have now. */
async function awaitProcessed(
  { app, timers, signal }: InstanceContext,
  admin: Admin,
  topics: readonly string[],
): Promise<void> {
  let ends = await listEnds(admin, topics);
  while (ends.length > 0 && !signal.aborted) {
    const offsets = await admin.listGroupOffsets(app);
    const committed = new Map(offsets.map((each) => [idOf(each), each.offset]));
    ends = ends.filter((end) => (committed.get(idOf(end)) ?? 0) < (end.offset as number));
    if (ends.length > 0) await sleep(timers, timePollMs.min, signal);
  }
}

/** Lists high watermarks, because a committed update can lie beyond the last stable offset. */
async function listEnds(admin: Admin, sources: readonly (string | TopicPartition)[]) {
  if (sources.length === 0) return [];
  return admin.listOffsets(sources, "latest", { isolation: "read_uncommitted" });
}

function idOf({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`;
}
