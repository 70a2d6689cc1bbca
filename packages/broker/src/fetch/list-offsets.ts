import { type Failure, failure, isFailure } from "@sordini/base";
import type { Call } from "../admission/caller.ts";
import type { ListedOffset, ListOffsetsPartition, PartitionFailure } from "../api.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import { checkImported } from "../replicas/importing.ts";
import { boundsOf, readableEnd } from "./fetch-reader.ts";
import type { TimeLookupQueue } from "../admission/time-lookup-queue.ts";

export interface OffsetListerOptions extends ReplicaLookup {
  readonly timeLookups: TimeLookupQueue;
}

const latest = -1;
const earliest = -2;
const largestTimestamp = -3;
const earliestLocal = -4;
const latestTiered = -5;
const earliestPendingUpload = -6;

type Result = ListedOffset | PartitionFailure;

interface Found {
  readonly offset: number;
  readonly timestampMs: number;
}

const notFound: Found = { offset: -1, timestampMs: -1 };

/**
 * Handles ListOffsets: finds the offset for a timestamp, the latest offset (-1), the earliest (-2),
 * that of the largest timestamp (-3, KIP-734), the first local one (-4, KIP-405), the last uploaded
 * one (-5, KIP-1005) or the next to upload (-6, KIP-1023). Only the records that a consumer with
 * the requested isolation level can read are considered.
 */
export class OffsetLister {
  readonly #lookup: ReplicaLookup;
  readonly #timeLookups: TimeLookupQueue;

  constructor({ partitions, view, timeLookups }: OffsetListerOptions) {
    this.#lookup = { partitions, view };
    this.#timeLookups = timeLookups;
  }

  /**
   * Returns one result per partition, in request order. Storage errors are results too. It returns
   * a promise only if it may have to wait for the disk or a cold log.
   */
  list(requested: readonly ListOffsetsPartition[], call: Call): Result[] | Promise<Result[]> {
    if (requested.some(isByTime)) {
      const queue = this.#firstCold(requested)?.cold.timeLookups ?? this.#timeLookups;
      return queue.run(requested, call, async (partition) => this.#listOne(partition, call));
    }
    const results = requested.map((partition) => this.#listOne(partition, call));
    if (results.every((result): result is Result => !(result instanceof Promise))) return results;
    return Promise.all(results.map(async (result) => result));
  }

  #firstCold(requested: readonly ListOffsetsPartition[]): LeaderReplica | null {
    for (const ref of requested) {
      const leader = leaderReplicaOf(this.#lookup.partitions.get(ref));
      if (leader?.hasColdRecords === true) return leader;
    }
    return null;
  }

  #listOne(requested: ListOffsetsPartition, call: Call): Result | Promise<Result> {
    const leader = findLeaderReplica(this.#lookup, requested);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const importing = checkImported(leader);
    if (importing !== null) return importing;
    const highWatermark = leader.visibleHighWatermark;
    if (highWatermark === undefined && (requested.timestampMs === latest || isByTime(requested))) {
      return highWatermarkNotKnown(leader);
    }
    if (requested.timestampMs === latest) {
      // As in Kafka, the last stable offset has the current epoch even if an earlier one wrote it.
      const { leaderEpoch } = leader.state;
      return { offset: endOf(leader, requested), timestampMs: -1, leaderEpoch };
    }
    const result = isByTime(requested)
      ? findByTime(leader, requested, call)
      : withEpoch(leader, findBound(leader, requested));
    if (!(result instanceof Promise)) return result;
    return result.catch((error: unknown) => leader.toReadError(error));
  }
}

/** Returns the error of a leader whose high watermark may be below its predecessor's (KIP-207). */
export function highWatermarkNotKnown({ name }: LeaderReplica): Failure {
  const message = `The new leader of ${name} does not know its high watermark yet`;
  return failure("OFFSET_NOT_AVAILABLE", message);
}

/** Returns whether finding the offset may require reading the log. */
function isByTime({ timestampMs }: ListOffsetsPartition): boolean {
  return timestampMs >= 0 || timestampMs === largestTimestamp;
}

function endOf(leader: LeaderReplica, { isolation }: ListOffsetsPartition): number {
  if (isolation !== "readCommitted") return leader.highWatermark;
  return readableEnd(boundsOf(leader), isolation);
}

async function findByTime(
  leader: LeaderReplica,
  requested: ListOffsetsPartition,
  { timeoutMs }: Call,
): Promise<Result> {
  const wanted = requested.timestampMs === largestTimestamp ? "largest" : requested.timestampMs;
  const bounds = { end: endOf(leader, requested), timeoutMs };
  const found = await leader.cold.findOffsetByTime(leader, wanted, bounds);
  return withEpoch(leader, found ?? notFound);
}

/** Finds the start of the log, or a bound of one of its tiers. */
function findBound(leader: LeaderReplica, { timestampMs }: ListOffsetsPartition): Found | Failure {
  if (timestampMs === earliest) return { offset: leader.logStart, timestampMs: -1 };
  if (timestampMs === earliestLocal) {
    return { offset: Math.max(leader.localStart, leader.logStart), timestampMs: -1 };
  }
  if (timestampMs === latestTiered || timestampMs === earliestPendingUpload) {
    if (leader.config.localRetention === undefined) return notFound;
    const coldEnd = leader.cold.span?.end ?? 0;
    const offset = timestampMs === latestTiered ? coldEnd - 1 : Math.max(coldEnd, leader.logStart);
    return { offset, timestampMs: -1 };
  }
  return failure("UNSUPPORTED_VERSION", `Unsupported ListOffsets timestamp ${timestampMs}`);
}

/** Adds the epoch of the record. Only a record that has left the disk needs a promise. */
function withEpoch(leader: LeaderReplica, found: Found | Failure): Result | Promise<Result> {
  if (isFailure<Found>(found)) return found;
  const { offset, timestampMs } = found;
  const resultOf = (leaderEpoch: number) => ({ offset, timestampMs, leaderEpoch });
  if (offset < 0) return resultOf(-1);
  if (offset >= leader.localStart) return resultOf(leader.epochOf(offset));
  return leader.cold.findEpochOf(leader, offset).then(resultOf);
}
