import { type Failure, isFailure, type Millis, type Offset } from "@sordini/base";
import { alter } from "./alter.ts";
import type {
  StoreIntent,
  ExpireIds,
  FinishIntent,
  LoadedJob,
  SchedulerCommand,
  SchedulerContext,
  SchedulerReply,
} from "./commands.ts";
import { Draft } from "./draft.ts";
import {
  applyRecord,
  emptyImage,
  emptySchedule,
  findJob,
  isWaiting,
  jobsOf,
  type SchedulerImage,
  withSchedule,
} from "./image.ts";
import { decodeRecord, encodeRecord, type SchedulerRecord } from "./records.ts";

export interface SchedulerState {
  readonly image: SchedulerImage;
}

export interface SchedulerPlan {
  readonly state: SchedulerState;
  readonly batch: { readonly kind: "data"; readonly records: readonly SchedulerRecord[] } | null;
  readonly reply: SchedulerReply | Failure;
  readonly isPartial?: boolean;
}

type Entry = { readonly offset: Offset; readonly record: SchedulerRecord };
type Batch = { readonly kind: "data"; readonly records: readonly Entry[] } | { kind: "marker" };

/** One delivery round stops taking jobs at this count, or at this size of their contents. */
export const jobsPerRoundMax = 500;
export const bytesPerRoundMax = 1024 * 1024;
const tombstonesPerPlanMax = 1_000;

/**
 * The state machine of delayed delivery, keyed by topic id (docs/design/queues.md#scheduler). It
 * sets no timers, because the broker takes jobs at the pace at which the topic accepts records.
 */
export const schedulerMachine = {
  emptyState: { image: emptyImage } as SchedulerState,
  encodeRecord,
  decodeRecord,
  replay,
  plan,
  keysOf: (image: SchedulerImage) => image.keys().toSorted(),
  keyOf: (command: SchedulerCommand) => command.topicId,
  rebuild: (state: SchedulerState) => state,
  wakeAt: () => Number.POSITIVE_INFINITY,
  wakeCommand: (topicId: string): ExpireIds => ({ kind: "expireIds", topicId, nowMs: -1 }),
};

function replay(before: SchedulerImage, batches: Iterable<Batch>): SchedulerImage {
  let image = before;
  for (const batch of batches) {
    if (batch.kind !== "data" || batch.records[0] === undefined) continue;
    // A batch comes from one plan, so all of its records belong to one topic.
    const { topicId } = batch.records[0].record;
    let schedule = image.get(topicId) ?? emptySchedule;
    for (const { record, offset } of batch.records)
      schedule = applyRecord(schedule, record, offset);
    image = withSchedule(image, topicId, schedule);
  }
  return image;
}

function plan(
  state: SchedulerState,
  command: SchedulerCommand,
  { nextOffset, portion }: SchedulerContext,
): SchedulerPlan {
  const { kind, topicId } = command;
  const draft = new Draft(topicId, state.image.get(topicId) ?? emptySchedule, nextOffset);
  let reply: SchedulerReply | Failure = {};
  let isPartial = false;
  if (kind === "alter") reply = alter(draft, command, portion);
  else if (kind === "intent") reply = storeIntent(draft, command);
  else if (kind === "finish") reply = finish(draft, command);
  else if (kind === "expireIds") expireIds(draft, command.nowMs);
  else {
    if (kind === "expireWriters") expireWriters(draft, command.belowOffset);
    else dropTopic(draft);
    isPartial = isFull(draft);
  }
  const { records, schedule } = draft;
  if (isFailure(reply) || records.length === 0) return { state, batch: null, reply };
  const image = withSchedule(state.image, topicId, schedule);
  return { state: { image }, batch: { kind: "data", records }, reply, isPartial };
}

function storeIntent(draft: Draft, { batch, jobs, nowMs }: StoreIntent): SchedulerReply {
  if (draft.schedule.intents.get(batch) !== undefined) return {};
  const waiting = jobs.flatMap((each) =>
    isWaiting(draft.schedule, each.job) ? each : takeTickBack(draft, each),
  );
  if (waiting.length === 0) return {};
  for (const { job, nextDueMs } of waiting) {
    const { id, deduplicateMs } = job;
    if (nextDueMs >= 0) draft.setTiming(job, { nextDueMs });
    if (deduplicateMs === 0) continue;
    const untilMs = Math.max(nowMs, job.dueMs) + deduplicateMs;
    if (untilMs > draft.schedule.remembered.untilMsOf(id)) {
      draft.write("remembered", { id }, { untilMs });
    }
  }
  const positions = waiting.map(({ job }) => ({ dueMs: job.dueMs, offset: job.offset }));
  draft.write("intent", { id: `${batch.partition}` }, { ...batch, jobs: positions });
  return { added: draft.added, removed: draft.removed };
}

/**
 * Lets a repeating job run its due tick although it was registered again after the broker read it.
 * The result is as if the append had begun before that registration. Otherwise a job that is
 * registered very often would never run.
 */
function takeTickBack(draft: Draft, { job, content, nextDueMs }: LoadedJob): LoadedJob[] {
  const { id, dueMs, deduplicateMs, repeat } = job;
  const successor = findJob(draft.schedule, id);
  if (!repeat || successor?.dueMs !== dueMs || !isWaiting(draft.schedule, successor)) return [];
  const { cron, timeZone } = successor.repeat ?? {};
  if (cron !== repeat.cron || timeZone !== repeat.timeZone) return [];
  draft.advance(successor, nextDueMs);
  // Compaction may have removed the replaced content, which the next coordinator would need.
  const stored = draft.addJob(id, { ...content, ...repeat, dueMs, deduplicateMs });
  return [{ job: stored, content, nextDueMs: -1 }];
}

function finish(draft: Draft, { partition }: FinishIntent): SchedulerReply {
  const finished = draft.schedule.intents.get({ partition });
  if (finished === undefined) return {};
  draft.write("intent", { id: `${partition}` }, null);
  for (const job of jobsOf(draft.schedule, finished)) draft.advance(job, job.nextDueMs ?? -1);
  return { added: draft.added };
}

function expireIds(draft: Draft, nowMs: Millis): void {
  for (const { id, untilMs } of draft.schedule.remembered) {
    if (untilMs > nowMs || isFull(draft)) return;
    draft.write("remembered", { id }, null);
  }
}

function expireWriters(draft: Draft, belowOffset: Offset): void {
  for (const { id, offset } of draft.schedule.writers) {
    if (isFull(draft)) return;
    if (offset < belowOffset) draft.write("writer", { id }, null);
  }
}

function dropTopic(draft: Draft): void {
  for (const { partition } of draft.schedule.intents) {
    if (isFull(draft)) return;
    draft.write("intent", { id: `${partition}` }, null);
  }
  for (const job of draft.schedule.byId) {
    if (isFull(draft)) return;
    draft.removeJob(job);
  }
  expireIds(draft, Infinity);
  expireWriters(draft, Infinity);
}

function isFull({ records }: Draft): boolean {
  return records.length >= tombstonesPerPlanMax;
}
