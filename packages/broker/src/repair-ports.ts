import type { Epoch, Failure, Millis, NodeId, Offset } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { RangeCopy, RangeRequest } from "@sordini/storage";

// The calls with which replicas repair each other's corrupt ranges (docs/adr/0078).

export interface ReadRangeRequest extends PartitionRef, RangeRequest {
  /** The broker that calls. */
  readonly brokerId: NodeId;
  /** Asks the replica to compact its log below this offset soon. It is usually 0. */
  readonly cleanedEndMin: Offset;
}

export interface VerifyReplicaRequest extends PartitionRef {
  /** The broker that calls. */
  readonly brokerId: NodeId;
  /** The replica's metadata must have reached this leader epoch. */
  readonly leaderEpoch: Epoch;
  /** A verification counts only if it began at most this long ago. */
  readonly ageMsMax: Millis;
}

/** The repair requests that a broker serves to other replicas. Neither method rejects. */
export interface RepairPeer {
  /** Reads intact batches from any log of the broker, including one that awaits its deletion. */
  readRange(request: ReadRangeRequest): Promise<RangeCopy | Failure>;
  /**
   * Tells whether the replica has all committed records and has recently verified its whole log.
   * If no verification is recent enough, it starts one, and the caller must retry.
   */
  verifyReplica(request: VerifyReplicaRequest): Promise<{ readonly isIntact: boolean } | Failure>;
}
