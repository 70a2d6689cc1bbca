import { type Failure, failure, isFailure, type NodeId } from "@sordini/base";
import { isLive } from "@sordini/metadata";
import { checkClientEpoch, canServeConsumer } from "@sordini/replication";
import type { FetchedPartition, FetchPartition, Isolation, PartitionFailure } from "../api.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import { followerReplicaOf } from "../replicas/follower-replica.ts";
import { LeaderReplica } from "../replicas/leader-replica.ts";
import type { ReadableReplica } from "../replicas/readable-replica.ts";
import { readSkippingEmptyBatches } from "./empty-batches.ts";

/** One look at one partition: committed batches, nothing yet, or an error. */
export type Look = PartitionRead | PartitionFailure | typeof notYetKnown;

export interface PartitionRead extends FetchedPartition {
  /** Present if the next batch does not fit. */
  readonly isLimited?: true;
}

/** The replica cannot say yet what there is (`Readable.knows`). */
export const notYetKnown = "notYetKnown";

export interface FetchReaderOptions extends ReplicaLookup {
  /** `broker.rack`. */
  readonly rack: string | null;
  /** `replica.selector.class`: a reader is sent on to a follower in his rack. */
  readonly selectsByRack: boolean;
}

/** Where somebody reads. */
export interface ConsumerLocation {
  /** Empty: nobody said, so that only leaders serve him. */
  readonly rack: string;
  /** By which he came, and finds other brokers. */
  readonly listener: string;
}

/** Reads committed batches of single partitions for clients. */
export class FetchReader {
  readonly #options: FetchReaderOptions;

  constructor(options: FetchReaderOptions) {
    this.#options = options;
  }

  /** The replica that serves him here: the leader, or a follower if he is in this broker's rack. */
  find(asked: FetchPartition, { rack }: ConsumerLocation): ReadableReplica | PartitionFailure {
    const { partitions, view } = this.#options;
    const isNear = rack !== "" && rack === this.#options.rack;
    const followed = isNear ? followerReplicaOf(partitions.get(asked)) : null;
    if (followed === null) return findLeaderReplica(this.#options, asked);
    const fenced = checkClientEpoch(followed.state, asked.leaderEpoch);
    return fenced === null ? followed : view.withLeader(fenced, asked);
  }

  /** Sends him on to a follower in his rack, which can serve him from there; null: stay. */
  redirectToFollower(
    from: ReadableReplica,
    asked: FetchPartition,
    place: ConsumerLocation,
  ): FetchedPartition | null {
    const { rack, selectsByRack } = this.#options;
    if (!selectsByRack || place.rack === "" || place.rack === rack) return null;
    if (!(from instanceof LeaderReplica)) return null;
    const near = from.state.followers.find(
      (follower) =>
        this.#isNear(follower.nodeId, place) && canServeConsumer(follower, asked.offset),
    );
    return near === undefined ? null : { ...nothingIn(from, asked), preferredReplica: near.nodeId };
  }

  #isNear(nodeId: NodeId, { rack, listener }: ConsumerLocation): boolean {
    const { view } = this.#options;
    const broker = view.image.brokers.get(nodeId);
    const isThere = isLive(broker) && view.endpointOf(nodeId, listener) !== undefined;
    return isThere && broker?.rack === rack;
  }

  /** A promise where it has to come from a disk; it rejects only on a broken invariant. */
  look(
    replica: ReadableReplica,
    asked: FetchPartition,
    limit: ReadLimit,
  ): Look | Promise<PartitionRead | Failure> {
    if (!replica.knowsOffset(asked.offset)) return notYetKnown;
    const refused = whyNotFrom(replica, asked);
    if (refused !== null) return refused;
    const bounds = boundsOf(replica);
    const end = readableEnd(bounds, limit.isolation);
    if (asked.offset >= end) return nothingIn(replica, asked);
    const { bytesMax, isStrict } = limit;
    if (isStrict && bytesMax === 0) return nothingIn(replica, asked);
    try {
      const request = { offset: asked.offset, bytesMax, isStrict, end };
      const read = readSkippingEmptyBatches(replica, request);
      if (!(read instanceof Promise)) return { ...bounds, ...read };
      return read.then(
        // A disk read pins its segments, so it also succeeds if the records are deleted meanwhile.
        (result) => checkOffset(replica, asked) ?? { ...bounds, ...result },
        (error: unknown) => replica.toReadError(error),
      );
    } catch (error) {
      return replica.toReadError(error);
    }
  }

  /** Where the partition stands, without any of its batches. */
  standing(asked: FetchPartition, place: ConsumerLocation): FetchedPartition | PartitionFailure {
    const replica = this.find(asked, place);
    if (isFailure<ReadableReplica>(replica)) return replica;
    const refused = replica.knowsOffset(asked.offset) ? whyNotFrom(replica, asked) : null;
    return refused ?? nothingIn(replica, asked);
  }

  /** OFFSET_NOT_AVAILABLE, for whoever does not want to wait any longer. */
  offsetNotAvailableError(asked: FetchPartition): Failure {
    const { partitions } = this.#options;
    const name = partitions.get(asked)?.name ?? `partition ${asked.partition}`;
    const what = `this broker does not know yet what is committed of ${name} at ${asked.offset}`;
    return failure("OFFSET_NOT_AVAILABLE", what);
  }
}

interface ReadLimit {
  readonly bytesMax: number;
  /** If false, the first batch is returned even if it is larger than `bytesMax`. */
  readonly isStrict: boolean;
  readonly isolation: Isolation;
}

type Bounds = Pick<FetchedPartition, "highWatermark" | "lastStable" | "logStart">;

function boundsOf({ highWatermark, lastStable, logStart }: ReadableReplica): Bounds {
  return { highWatermark, lastStable, logStart };
}

/** What lies there or beyond is not for this reader yet. */
export function readableEnd({ highWatermark, lastStable }: Bounds, isolation: Isolation): number {
  return isolation === "readCommitted" ? lastStable : highWatermark;
}

/** Null: what he asks for is here, or may be soon. */
function whyNotFrom(replica: ReadableReplica, asked: FetchPartition): PartitionFailure | null {
  return checkEpoch(replica, asked) ?? checkOffset(replica, asked);
}

/**
 * A reader that was given records which an unclean election lost would go on behind others of which
 * it knows nothing. By the epoch of its last record that is seen before its offset is looked at.
 */
function checkEpoch(
  replica: ReadableReplica,
  { offset, lastEpoch = -1 }: FetchPartition,
): PartitionFailure | null {
  if (lastEpoch < 0) return null;
  if (replica.endOf(Number.MAX_SAFE_INTEGER).epoch < lastEpoch) {
    return failure("OFFSET_OUT_OF_RANGE", `${replica.name} has not reached epoch ${lastEpoch}`);
  }
  if (offset <= replica.logStart) return null;
  const diverging = replica.endOf(lastEpoch);
  if (diverging.epoch === lastEpoch && diverging.end >= offset) return null;
  const what = `${replica.name} has no record of epoch ${lastEpoch} right before ${offset}`;
  return { ...failure("OFFSET_OUT_OF_RANGE", what), diverging, bounds: boundsOf(replica) };
}

/** Between the high watermark and the log end there is nothing to read yet, but no error either. */
function checkOffset(replica: ReadableReplica, { offset }: FetchPartition): Failure | null {
  if (offset >= replica.logStart && offset <= replica.logEnd) return null;
  const range = `${replica.logStart} to ${replica.logEnd}`;
  return failure("OFFSET_OUT_OF_RANGE", `offset ${offset} of ${replica.name} is not in ${range}`);
}

function nothingIn(replica: ReadableReplica, { offset }: FetchPartition): FetchedPartition {
  return { ...boundsOf(replica), runs: [], sizeBytes: 0, nextOffset: offset };
}
