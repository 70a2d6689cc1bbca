import { type Failure, failure, type Share } from "@sordini/base";
import type { AlterSchedule, ChangeResult, ScheduleChange, SchedulerReply } from "./commands.ts";
import type { Draft } from "./draft.ts";
import { entryBytesOf, isClaimed, type Job } from "./image.ts";

/** The stored form of the result of a change. */
const outcome = { done: "d", removed: "r", full: "f", invalid: "i" } as const;
type Outcome = (typeof outcome)[keyof typeof outcome];

/** Even at the memory limit, a topic may have this many writers, plus one for every four jobs. */
const writersReserved = 100;

/** Plans a client's request. After a failure, the draft must be discarded. */
export function alter(
  draft: Draft,
  command: AlterSchedule,
  share: Share,
): SchedulerReply | Failure {
  const { writerId, sequence, changes } = command;
  const before = draft.schedule;
  const last = before.writers.get({ id: writerId });
  if (last?.sequence === sequence && last.outcomes.length === changes.length) {
    return { results: resultsOf(changes, last.outcomes, share) };
  }
  if (last !== undefined && sequence <= last.sequence) {
    const message = `Request ${sequence} of this writer arrived after its request ${last.sequence}`;
    return failure("OUT_OF_ORDER_SEQUENCE_NUMBER", message);
  }
  const bytesMax = before.memoryBytes + share.limit - share.used;
  const superseded: Job[] = [];
  const outcomes = changes.map((each) => apply(draft, each, { bytesMax, superseded })).join("");
  const { memoryBytes, writers, byId } = draft.schedule;
  const hasCapacity = share.used < share.limit || memoryBytes < before.memoryBytes;
  const isReserved = writers.size < writersReserved + byId.size / 4;
  if (last === undefined && !hasCapacity && !isReserved) return full(share);
  // Even a request that changed nothing is stored, because its duplicate could change something.
  draft.write("writer", writerId, { sequence, outcomes });
  return { results: resultsOf(changes, outcomes, share), superseded };
}

function apply(
  draft: Draft,
  change: ScheduleChange,
  { bytesMax, superseded }: { readonly bytesMax: number; readonly superseded: Job[] },
): Outcome {
  if (change.kind === "invalid") return outcome.invalid;
  const { schedule } = draft;
  const { id } = change;
  const existing = schedule.byId.get(change);
  const isRemovable = existing !== undefined && !isClaimed(schedule, existing);
  if (change.kind === "schedule") {
    const isFull = schedule.memoryBytes + entryBytesOf(id) > bytesMax;
    if (existing === undefined && isFull) return outcome.full;
    if (existing !== undefined && !isRemovable) superseded.push(existing);
    // A new job must sort after the claim. The claim's time has passed, so this delays nothing.
    const dueMs = Math.max(change.dueMs, schedule.claim?.dueMs ?? 0);
    const { partition, key, value, headers } = change.content;
    draft.write("job", id, { dueMs, partition, key, value, headers });
  } else if (isRemovable) draft.write("job", id, null);
  return isRemovable ? outcome.removed : outcome.done;
}

function resultsOf(changes: readonly ScheduleChange[], outcomes: string, share: Share) {
  return changes.map((change, i): ChangeResult => {
    if (outcomes[i] === outcome.full) return full(share);
    if (outcomes[i] !== outcome.invalid) return { isRemoved: outcomes[i] === outcome.removed };
    if (change.kind === "invalid") return change.reason;
    return failure("INVALID_RECORD", "The topic refused this record before its settings changed");
  });
}

function full({ limit }: Share): Failure {
  return failure(
    "POLICY_VIOLATION",
    `Too many scheduled records: this principal may use ${limit} bytes of the coordinator's ` +
      "memory. Cancel some, wait until some are delivered, or raise sordini.scheduler.max.bytes.",
  );
}
