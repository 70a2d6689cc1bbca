import { type Failure, isFailure, type Offset } from "@sordini/base";
import { alter } from "./alter.ts";
import type { Advance, SchedulerCommand, SchedulerContext, SchedulerReply } from "./commands.ts";
import { Draft } from "./draft.ts";
import {
  applyRecord,
  emptyImage,
  emptySchedule,
  isClaimed,
  isScheduled,
  type Job,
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
 * The state machine of delayed delivery, keyed by topic id (docs/adr/0107). It sets no timers,
 * because the broker decides when to advance, at the pace at which the topic accepts records.
 */
export const schedulerMachine = {
  emptyState: { image: emptyImage } as SchedulerState,
  encodeRecord,
  decodeRecord,
  replay,
  plan,
  keysOf: (image: SchedulerImage) => image.keys().toSorted(),
  keyOf: (command: SchedulerCommand) => command.topicId,
  restore: (state: SchedulerState) => state,
  wakeAt: () => Number.POSITIVE_INFINITY,
  wakeCommand: (topicId: string): Advance => ({
    kind: "advance",
    topicId,
    delivered: [],
    nowMs: -1,
  }),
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
  { nextOffset, share }: SchedulerContext,
): SchedulerPlan {
  const { kind, topicId } = command;
  const draft = new Draft(topicId, state.image.get(topicId) ?? emptySchedule, nextOffset);
  let reply: SchedulerReply | Failure = {};
  let isPartial = false;
  if (kind === "alter") reply = alter(draft, command, share);
  else if (kind === "advance") reply = advance(draft, command);
  else if (kind === "expireWriters") isPartial = !removeAll(draft, "writer", command.belowOffset);
  else isPartial = !removeAll(draft, "job") || !removeAll(draft, "writer");
  removeUnusedClaim(draft);
  const { records, schedule } = draft;
  if (isFailure(reply) || records.length === 0) return { state, batch: null, reply };
  const image = withSchedule(state.image, topicId, schedule);
  return { state: { image }, batch: { kind: "data", records }, reply, isPartial };
}

function advance(draft: Draft, { delivered, nowMs }: Advance): SchedulerReply {
  // A job that has replaced a delivered one has the same id, and must stay.
  for (const job of delivered)
    if (isScheduled(draft.schedule, job)) draft.write("job", job.id, null);
  const claimed: Job[] = [];
  let bytes = 0;
  for (const job of draft.schedule.byDue.after(draft.schedule.claim)) {
    if (job.dueMs > nowMs || claimed.length >= jobsPerRoundMax || bytes >= bytesPerRoundMax) break;
    claimed.push(job);
    bytes += job.sizeBytes;
  }
  const last = claimed.at(-1);
  if (last !== undefined) draft.write("claim", "", { dueMs: last.dueMs, offset: last.offset });
  return { claimed };
}

/** Removes the entries below an offset. Returns false if they did not all fit in this plan. */
function removeAll(draft: Draft, kind: "job" | "writer", belowOffset = Infinity): boolean {
  for (const { id, offset } of kind === "job" ? draft.schedule.byId : draft.schedule.writers) {
    if (draft.records.length >= tombstonesPerPlanMax) return false;
    if (offset < belowOffset) draft.write(kind, id, null);
  }
  return true;
}

/** Deletes the claim once it covers no job, so that an empty schedule leaves no record. */
function removeUnusedClaim(draft: Draft): void {
  const { schedule } = draft;
  const { first } = schedule.byDue;
  const isUsed = first !== undefined && isClaimed(schedule, first);
  if (schedule.claim !== null && !isUsed) draft.write("claim", "", null);
}
