// A partition's leader uses this module to append the batch of an intent exactly once
// (docs/design/queues.md#scheduler).

import { type Failure, failure, isFailure, type Millis, type Offset } from "@sordini/base";
import {
  bytes,
  type Caller,
  findLeaderReplica,
  internalTimeoutMs,
  type LeaderReplica,
  partitionFields,
  peerMethod,
  type ProducePath,
  quantity,
  type ReplicaLookup,
} from "@sordini/broker/feature";
import type { PartitionRef } from "@sordini/metadata";
import { type BatchHeader, iterateBatches, readBatchHeader } from "@sordini/records";
import * as v from "valibot";

export interface IntendedBatch {
  readonly partition: PartitionRef;
  readonly batch: Uint8Array;
  /** No copy of the batch lies below this offset. */
  readonly fromOffset: Offset;
}

export interface CommittedBatch {
  /** Null if a later batch of the producer was found instead, so that the caller is out of date. */
  readonly baseOffset: Offset | null;
}

/** An offset is the `fromOffset` with which to call again. */
export type AppendOnceResult = CommittedBatch | Offset | Failure;

type Host = ReplicaLookup & { readonly produce: ProducePath };

export const appendIntended = peerMethod<IntendedBatch, CommittedBatch | Offset>({
  name: "appendIntended",
  route: "stream",
  request: v.object({ partition: v.object(partitionFields), batch: bytes, fromOffset: quantity }),
  response: v.union([quantity, v.object({ baseOffset: v.nullable(quantity) })]),
});

const caller: Caller = { address: "scheduler", listener: "", clientId: "", principal: "" };
const readBytesMax = 1024 * 1024;
const readsPerCallMax = 64;
const lagging = failure("REQUEST_TIMED_OUT", "The partition's replicas are lagging; retry");
const uncommitted = failure("REQUEST_TIMED_OUT", "An earlier copy has not committed yet");

/**
 * Appends an intent's batch unless the log has it. Each batch of a producer has a higher epoch, and
 * gets its intent only after the previous one has committed. So the batch is stored exactly if the
 * log has its epoch or a later one.
 */
export async function appendOnce(
  host: Host,
  { partition, batch, fromOffset }: IntendedBatch,
  timeoutMs: Millis,
): Promise<AppendOnceResult> {
  const leader = findLeaderReplica(host, { ...partition, leaderEpoch: -1 });
  if (isFailure<LeaderReplica>(leader)) return leader;
  if (!leader.isWritable) return leader.logOfflineError();
  const sent = readBatchHeader(batch, 0);
  const known = leader.producers.get(sent.producerId);
  if (known === undefined) {
    // The producer may have expired during a long outage of the coordinator.
    const found = await search(leader, sent, fromOffset);
    const isDeposed = findLeaderReplica(host, { ...partition, leaderEpoch: -1 }) !== leader;
    if (isDeposed) return host.view.notLeaderError(partition);
    if (found !== "absent") return found;
  } else if (known.epoch >= sent.producerEpoch) {
    const baseOffset = known.epoch === sent.producerEpoch ? known.end - sent.recordCount : null;
    return known.end <= leader.highWatermark ? { baseOffset } : uncommitted;
  }
  // The producer state drops a copy that is appended concurrently. The log keeps and modifies the
  // bytes, which may be part of a larger message.
  const entry = { ...partition, leaderEpoch: -1, batches: new Uint8Array(batch), isAccepted: true };
  return new Promise((resolve) => {
    host.produce.produce({ caller, timeoutMs, acks: -1, partitions: [entry] }, (_, result) => {
      resolve(isFailure(result) ? result : { baseOffset: result.baseOffset });
    });
  });
}

/** Calls the partition's leader until its search for an earlier copy has ended. */
export async function sendIntended(
  leaders: { appendOnce(request: IntendedBatch, timeoutMs: Millis): Promise<AppendOnceResult> },
  request: IntendedBatch,
): Promise<CommittedBatch | Failure> {
  for (let { fromOffset } = request; ;) {
    const result = await leaders.appendOnce({ ...request, fromOffset }, internalTimeoutMs);
    if (typeof result !== "number") return result;
    // The search cannot advance beyond the high watermark.
    if (result === fromOffset) return lagging;
    fromOffset = result;
  }
}

async function search(
  log: LeaderReplica,
  { producerId, producerEpoch }: BatchHeader,
  fromOffset: Offset,
): Promise<AppendOnceResult | "absent"> {
  const end = log.logEnd;
  let offset = Math.max(fromOffset, log.localStart);
  try {
    for (let reads = 0; offset < end; reads++) {
      // Another leader may store the batch at any offset that has not committed.
      if (reads === readsPerCallMax) return Math.min(offset, log.highWatermark);
      const { recordSets, nextOffset } = await log.read({ offset, bytesMax: readBytesMax, end });
      for (const { header } of recordSets.flatMap((each) => [...iterateBatches(each)])) {
        if (header.producerId !== producerId || header.producerEpoch < producerEpoch) continue;
        const baseOffset = header.producerEpoch === producerEpoch ? header.baseOffset : null;
        return header.nextOffset <= log.highWatermark ? { baseOffset } : uncommitted;
      }
      if (recordSets.length === 0 && offset >= log.localStart) break;
      offset = Math.max(nextOffset, log.localStart);
    }
  } catch (error) {
    return log.toReadError(error);
  }
  return "absent";
}
