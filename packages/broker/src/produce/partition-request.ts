import { failure, isFailure, type Millis } from "@sordini/base";
import type { BatchHeader, LocatedBatch } from "@sordini/records";
import type { CallerId } from "../admission/caller.ts";
import type {
  Acks,
  PartitionFailure,
  ProduceDone,
  ProducePartition,
  ProduceTransaction,
} from "../api.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { Verification } from "../replicas/verifications.ts";

/** One partition of a produce request. */
export interface PartitionRequest {
  readonly caller: CallerId;
  readonly acks: Acks;
  readonly timeoutMs: Millis;
  readonly transaction: ProduceTransaction | undefined;
  readonly done: ProduceDone;
  readonly partition: ProducePartition;
  /** The index of the partition in the request. */
  readonly index: number;
}

/** A partition whose batch headers and CRCs are valid. */
export interface ParsedRequest extends PartitionRequest {
  /** The batch as the producer sent it. There is exactly one. */
  readonly batches: readonly LocatedBatch[];
  /** Null unless the batches would have opened a transaction when they arrived. */
  readonly verification: Verification | null;
}

/** Adds the parsed batch to a request. It names each field, because a spread is much slower. */
export function parsedRequestOf(
  { caller, acks, timeoutMs, transaction, done, partition, index }: PartitionRequest,
  batches: readonly LocatedBatch[],
  verification: Verification | null,
): ParsedRequest {
  return { caller, acks, timeoutMs, transaction, done, partition, index, batches, verification };
}

/** Returns the header of a request's only batch. */
export function firstHeaderOf(batches: readonly LocatedBatch[]): BatchHeader {
  return (batches[0] as LocatedBatch).header;
}

/** Returns the partition's leader if it accepts this append now. */
export function findWritableLeader(
  lookup: ReplicaLookup,
  { partition, acks }: PartitionRequest,
): LeaderReplica | PartitionFailure {
  const leader = findLeaderReplica(lookup, partition);
  if (isFailure<LeaderReplica>(leader)) return leader;
  return leader.checkClientWritable() ?? leader.checkAppendable(acks) ?? leader;
}

/**
 * Repeats the leader checks after asynchronous work. If leadership was lost and regained meanwhile,
 * later batches (I27) or a marker (B49) may have overtaken these, so they are refused as well.
 */
export function recheckLeader(
  lookup: ReplicaLookup,
  request: PartitionRequest,
  leader: LeaderReplica,
): PartitionFailure | null {
  const current = findWritableLeader(lookup, request);
  if (isFailure<LeaderReplica>(current)) return current;
  if (current === leader) return null;
  return failure(
    "NOT_LEADER_OR_FOLLOWER",
    `The leader of ${leader.name} changed during the request`,
  );
}
