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
  clientShare,
  slowRequestsRunningMax,
  timeLookupRequestsMax,
  timeLookupsPerStepMax,
} from "../limits.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import { boundsOf, readableEnd } from "./fetch-reader.ts";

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

const timedOut = failure(
  "REQUEST_TIMED_OUT",
  "The request timed out behind other timestamp lookups",
);

const tooManyLookups = failure(
  "THROTTLING_QUOTA_EXCEEDED",
  "Too many timestamp lookups are queued. Retry later.",
);

const notFound: Found = { offset: -1, timestampMs: -1 };

/**
 * Handles ListOffsets: finds the offset for a timestamp, the latest offset (-1), the earliest (-2),
 * or that of the largest timestamp (-3, KIP-734). Only the records that a consumer with the
 * requested isolation level can read are considered.
 *
 * A timestamp lookup reads from the log and may decompress a batch. Each request therefore runs one
 * lookup at a time, and only a few requests run concurrently.
 */
export class OffsetLister {
  readonly #lookup: ReplicaLookup;
  readonly #clock: Clock;
  /** The requests with timestamp lookups that are queued or running. */
  readonly #requests = new Budget({
    total: timeLookupRequestsMax,
    perClient: timeLookupRequestsMax * clientShare,
  });
  readonly #scheduler: FairScheduler;

  constructor({ partitions, view, clock, timers }: OffsetListerOptions) {
    this.#lookup = { partitions, view };
    this.#clock = clock;
    this.#scheduler = new FairScheduler({ timers, concurrency: slowRequestsRunningMax });
  }

  /** Resolves to one result per partition, in request order. Storage errors are results too. */
  async list(
    requested: readonly ListOffsetsPartition[],
    { caller, timeoutMs }: Call,
  ): Promise<readonly (ListedOffset | PartitionFailure)[]> {
    if (!requested.some(isByTime)) return Promise.all(requested.map((each) => this.#listOne(each)));
    if (!this.#requests.hasCapacity(caller.address)) return requested.map(() => tooManyLookups);
    const dueMs = this.#clock.monotonicMs() + timeoutMs;
    this.#requests.acquire(caller.address, 1);
    try {
      return await this.#lookUp(requested, { caller: caller.address, dueMs });
    } finally {
      this.#requests.release(caller.address, 1);
    }
  }

  /** Runs the lookups. It yields its slot after every few, and reads nothing after the timeout. */
  async #lookUp(
    partitions: readonly ListOffsetsPartition[],
    { caller, dueMs }: { readonly caller: CallerId; readonly dueMs: Millis },
  ) {
    const listed: (ListedOffset | PartitionFailure)[] = [];
    const isLate = () => this.#clock.monotonicMs() >= dueMs;
    for (let start = 0; start < partitions.length; start += timeLookupsPerStepMax) {
      if (isLate()) break;
      if (start > 0 || !this.#scheduler.tryStart(caller)) {
        await new Promise<void>((resolve) => this.#scheduler.enqueue(caller, resolve));
      }
      try {
        for (const partition of partitions.slice(start, start + timeLookupsPerStepMax)) {
          listed.push(isLate() ? timedOut : await this.#listOne(partition));
        }
      } finally {
        this.#scheduler.finish(caller);
      }
    }
    return partitions.map((_, index) => listed[index] ?? timedOut);
  }

  async #listOne(requested: ListOffsetsPartition): Promise<ListedOffset | PartitionFailure> {
    const leader = findLeaderReplica(this.#lookup, requested);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const highWatermark = leader.visibleHighWatermark;
    if (highWatermark === undefined && requested.timestampMs !== earliest) {
      const message = `The new leader of ${leader.name} does not know its high watermark yet`;
      return failure("OFFSET_NOT_AVAILABLE", message);
    }
    try {
      const found = await find(leader, requested);
      if (isFailure<Found>(found)) return found;
      const leaderEpoch = found.offset < 0 ? -1 : leader.epochOf(found.offset);
      return { ...found, leaderEpoch };
    } catch (error) {
      return leader.toReadError(error);
    }
  }
}

/** Returns whether finding the offset may require reading the log. */
export function isByTime({ timestampMs }: ListOffsetsPartition): boolean {
  return timestampMs !== latest && timestampMs !== earliest;
}

async function find(
  leader: LeaderReplica,
  { timestampMs, isolation = "readUncommitted" }: ListOffsetsPartition,
): Promise<Found | Failure> {
  const end = readableEnd(boundsOf(leader), isolation);
  if (timestampMs === latest) return { offset: end, timestampMs: -1 };
  if (timestampMs === earliest) return { offset: leader.logStart, timestampMs: -1 };
  if (timestampMs < largestTimestamp) {
    return failure("UNSUPPORTED_VERSION", `Unsupported ListOffsets timestamp ${timestampMs}`);
  }
  const isLargest = timestampMs === largestTimestamp;
  return (await leader.offsetByTime(isLargest ? "largest" : timestampMs, { end })) ?? notFound;
}
