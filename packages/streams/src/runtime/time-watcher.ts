import { sleep } from "@sordini/base";
import { type Admin, SordiniError } from "@sordini/client";
import { decodeCommitMetadata } from "../contracts/commit-metadata.ts";
import { timeOfCommit } from "../contracts/time.ts";
import type { PartitionState, TimeAdvisor } from "../task/time/advisor.ts";
import type { InstanceContext } from "./context.ts";
import { idlePartitionMsDefault, timePollMs } from "./limits.ts";
import type { Scheduler } from "./scheduler.ts";
import type { TaskManager } from "./task-manager.ts";
import type { Part, PartLives } from "../contracts/parts.ts";
import { holdsBackOthers } from "../task/replay/positions.ts";

export interface TimeWatcherOptions {
  readonly advisor: TimeAdvisor;
  readonly parts: readonly Part[];
  readonly lives: PartLives | undefined;
  readonly admin: Admin;
  readonly tasks: TaskManager;
  readonly scheduler: Scheduler;
  readonly idlePartitionMs: number | undefined;
  readonly idleMs: number | undefined;
}

/** Polls the progress of all instances and advises this one's tasks, until the instance stops. */
export async function watchTime(
  context: InstanceContext,
  options: TimeWatcherOptions,
): Promise<void> {
  const { app, clock, timers, logger, signal } = context;
  const { advisor, tasks, scheduler, idleMs = Infinity } = options;
  if (!advisor.isNeeded && idleMs === Infinity) return;
  const idlePartitionMs = Math.min(options.idlePartitionMs ?? idlePartitionMsDefault, idleMs);
  const intervalMs = Math.max(timePollMs.min, Math.min(idlePartitionMs, timePollMs.max));
  const runOnMs = (quietMs: number) => quietMs - idleMs;
  let snapshot: PartitionState[] | null = [];
  for (;;) {
    await sleep(timers, advisor.mayPause(snapshot ?? []) ? timePollMs.min : intervalMs, signal);
    if (signal.aborted) return;
    if (tasks.inputCount === 0) continue;
    const requestedMs = clock.monotonicMs();
    try {
      snapshot = await readSnapshot(app, options);
    } catch (error) {
      if (signal.aborted || !(error instanceof SordiniError)) throw error;
      if (snapshot !== null) {
        logger?.warn({ app, err: error }, "Cannot find out which partitions of an app are idle");
      }
      snapshot = null;
      continue;
    }
    const now = { requestedMs, monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() };
    for (const advised of advisor.advise(snapshot, { ...now, idlePartitionMs, runOnMs })) {
      const task = tasks.find(advised);
      if (task === undefined) continue;
      task.advise(advised.topic, advised.advice);
      scheduler.wake(task);
    }
  }
}

async function readSnapshot(
  app: string,
  { admin, advisor, parts, lives }: TimeWatcherOptions,
): Promise<PartitionState[]> {
  const offsets = await admin.listGroupOffsets(app);
  // The ends are read second, so they include all records that were written before those times.
  const ends = await admin.listOffsets(advisor.topics, "latest", { isolation: "read_uncommitted" });
  const committed = new Map(offsets.map((each) => [`${each.topic}/${each.partition}`, each]));
  return ends.map(({ topic, partition, offset: endOffset }) => {
    const { offset = -1, metadata = "" } = committed.get(`${topic}/${partition}`) ?? {};
    const note = decodeCommitMetadata(metadata);
    const time = timeOfCommit(note);
    // A partition whose history has yet to reach a new keyBy is not idle, whatever its offset.
    const isBehind = holdsBackOthers({ topic, text: note.parts }, parts, lives);
    return {
      topic,
      partition,
      offset: isBehind ? -1 : offset,
      time,
      endOffset: endOffset as number,
    };
  });
}
