import type { Call, CallerId } from "../admission/caller.ts";
import {
  Budget,
  type Clock,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type Millis,
  type Timers,
} from "@sordini/base";
import type { ListedOffset, ListOffsetsPartition, PartitionFailure } from "../api.ts";
import {
  timeLookupsMax,
  timeLookupsPerCallerMax,
  timeLookupsPerTurnMax,
  timeLookupsWaitingMax,
} from "../limits.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

export interface OffsetListerOptions extends ReplicaLookup {
  readonly clock: Clock;
  readonly timers: Timers;
}

const latest = -1;
const earliest = -2;
const largestTimestamp = -3;

interface Found {
  readonly offset: number;
  readonly timestampMs: number;
}

const tooLate = failure("REQUEST_TIMED_OUT", "other look-ups by time took all of its time");

const tooManyLookups = failure(
  "THROTTLING_QUOTA_EXCEEDED",
  "Too many timestamp lookups are queued. Retry later.",
);

const nothing: Found = { offset: -1, timestampMs: -1 };

/**
 * Partitions' offsets by time, or the latest (-1), the earliest (-2), or that of the record with
 * the largest timestamp (-3, KIP-734). What lies at or above the high watermark does not exist yet.
 *
 * A look-up by time reads and may unpack. So each request makes one at a time, a few requests of
 * different callers do so at once, and after some of them they make room for others: in the event
 * loop, and among those few.
 */
export class OffsetLister {
  readonly #whereabouts: ReplicaLookup;
  readonly #clock: Clock;
  /** The requests with timestamp lookups that are queued or running. */
  readonly #requests = new Budget({
    total: timeLookupsWaitingMax,
    perClient: timeLookupsPerCallerMax,
  });
  readonly #scheduler: FairScheduler;

  constructor({ partitions, view, clock, timers }: OffsetListerOptions) {
    this.#whereabouts = { partitions, view };
    this.#clock = clock;
    this.#scheduler = new FairScheduler({ timers, concurrency: timeLookupsMax });
  }

  /** Answers in the order of `asked`. Rejects only on a broken invariant. */
  async list(
    asked: readonly ListOffsetsPartition[],
    { caller, timeoutMs }: Call,
  ): Promise<readonly (ListedOffset | PartitionFailure)[]> {
    if (!asked.some(isByTime)) return Promise.all(asked.map((each) => this.#listOne(each)));
    if (!this.#requests.hasCapacity(caller.address)) return asked.map(() => tooManyLookups);
    const dueMs = this.#clock.monotonicMs() + timeoutMs;
    this.#requests.acquire(caller.address, 1);
    try {
      return await this.#lookUp(asked, { caller: caller.address, dueMs });
    } finally {
      this.#requests.release(caller.address, 1);
    }
  }

  /** Gives up its slot after every few lookups, and reads nothing after the timeout. */
  async #lookUp(
    partitions: readonly ListOffsetsPartition[],
    { caller, dueMs }: { readonly caller: CallerId; readonly dueMs: Millis },
  ) {
    const listed: (ListedOffset | PartitionFailure)[] = [];
    const isLate = () => this.#clock.monotonicMs() >= dueMs;
    for (let start = 0; start < partitions.length; start += timeLookupsPerTurnMax) {
      if (isLate()) break;
      if (start > 0 || !this.#scheduler.tryStart(caller)) {
        await new Promise<void>((resolve) => this.#scheduler.enqueue(caller, resolve));
      }
      try {
        for (const partition of partitions.slice(start, start + timeLookupsPerTurnMax)) {
          listed.push(isLate() ? tooLate : await this.#listOne(partition));
        }
      } finally {
        this.#scheduler.finish(caller);
      }
    }
    return partitions.map((_, index) => listed[index] ?? tooLate);
  }

  async #listOne(asked: ListOffsetsPartition): Promise<ListedOffset | PartitionFailure> {
    const led = findLeaderReplica(this.#whereabouts, asked);
    if (isFailure<LeaderReplica>(led)) return led;
    const highWatermark = led.visibleHighWatermark;
    if (highWatermark === undefined && asked.timestampMs !== earliest) {
      const what = `the new leader of ${led.name} does not know yet what is committed`;
      return failure("OFFSET_NOT_AVAILABLE", what);
    }
    try {
      const found = await find(led, asked.timestampMs);
      if (isFailure<Found>(found)) return found;
      const leaderEpoch = found.offset < 0 ? -1 : led.epochOf(found.offset);
      return { ...found, leaderEpoch };
    } catch (error) {
      return led.toReadError(error);
    }
  }
}

function isByTime({ timestampMs }: ListOffsetsPartition): boolean {
  return timestampMs !== latest && timestampMs !== earliest;
}

async function find(led: LeaderReplica, timestampMs: Millis): Promise<Found | Failure> {
  if (timestampMs === latest) return { offset: led.highWatermark, timestampMs: -1 };
  if (timestampMs === earliest) return { offset: led.logStart, timestampMs: -1 };
  if (timestampMs < largestTimestamp) {
    return failure("UNSUPPORTED_VERSION", `${timestampMs} names no time and no kind of offset`);
  }
  const isLargest = timestampMs === largestTimestamp;
  return (await led.offsetByTime(isLargest ? "largest" : timestampMs)) ?? nothing;
}
