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

  /** Resolves to one result per partition, in request order. Storage errors are results too. */
  list(
    requested: readonly ListOffsetsPartition[],
    call: Call,
  ): Promise<readonly (ListedOffset | PartitionFailure)[]> {
    const listOne = (partition: ListOffsetsPartition) => this.#listOne(partition, call);
    if (!requested.some(isByTime)) return Promise.all(requested.map(listOne));
    const queue = this.#firstCold(requested)?.cold.timeLookups ?? this.#timeLookups;
    return queue.run(requested, call, listOne);
  }

  /** Returns whether `list` may have to wait for the disk or a cold log. */
  mayBeSlow(requested: readonly ListOffsetsPartition[]): boolean {
    return requested.some(isByTime) || this.#firstCold(requested) !== null;
  }

  #firstCold(requested: readonly ListOffsetsPartition[]): LeaderReplica | null {
    for (const ref of requested) {
      const leader = leaderReplicaOf(this.#lookup.partitions.get(ref));
      if (leader?.hasColdRecords === true) return leader;
    }
    return null;
  }

  async #listOne(
    requested: ListOffsetsPartition,
    call: Call,
  ): Promise<ListedOffset | PartitionFailure> {
    const leader = findLeaderReplica(this.#lookup, requested);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const importing = checkImported(leader);
    if (importing !== null) return importing;
    const highWatermark = leader.visibleHighWatermark;
    if (highWatermark === undefined && (requested.timestampMs === latest || isByTime(requested))) {
      return highWatermarkNotKnown(leader);
    }
    try {
      const found = await find(leader, requested, call);
      if (isFailure<Found>(found)) return found;
      // As in Kafka, the last stable offset has the current epoch even if an earlier one wrote it.
      if (requested.timestampMs === latest)
        return { ...found, leaderEpoch: leader.state.leaderEpoch };
      const leaderEpoch =
        found.offset < 0 ? -1 : await leader.cold.findEpochOf(leader, found.offset);
      return { ...found, leaderEpoch };
    } catch (error) {
      return leader.toReadError(error);
    }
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

async function find(
  leader: LeaderReplica,
  { timestampMs, isolation = "readUncommitted" }: ListOffsetsPartition,
  { timeoutMs }: Call,
): Promise<Found | Failure> {
  const end = readableEnd(boundsOf(leader), isolation);
  if (timestampMs === latest) return { offset: end, timestampMs: -1 };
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
  if (timestampMs < largestTimestamp) {
    return failure("UNSUPPORTED_VERSION", `Unsupported ListOffsets timestamp ${timestampMs}`);
  }
  const wanted = timestampMs === largestTimestamp ? "largest" : timestampMs;
  return (await leader.cold.findOffsetByTime(leader, wanted, { end, timeoutMs })) ?? notFound;
}
