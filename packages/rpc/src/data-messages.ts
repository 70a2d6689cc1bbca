import { sordini } from "./messages.ts";
import { decodeAs } from "./complete.ts";
import { GatheredMessage } from "./gathered.ts";

// The three messages that carry record batches. Outside this package their `bytes` field is the
// list `recordSets`. Its buffers are gathered into the frame when the message is sent. A received
// message has one buffer, which is a view of the frame.

const client = sordini.client.v1;
const peer = sordini.peer.v1;

export interface ProduceRequestMessage {
  readonly requestId: number;
  readonly acks: number;
  readonly timeoutMs: number;
  /** Empty unless the batches are transactional. */
  readonly transactionalId: string;
  readonly partitions: readonly ProducePartitionMessage[];
}

export interface ProducePartitionMessage {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly recordSets: readonly Uint8Array[];
}

export interface ConsumeResponseMessage {
  readonly partitions: readonly ConsumedPartitionMessage[];
}

export interface ConsumedPartitionMessage {
  readonly topicId: string;
  readonly partition: number;
  readonly assignmentId: number;
  readonly errorCode: number;
  readonly errorMessage: string;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
  readonly currentLeader: CurrentLeaderMessage | null;
  /** The aborted transactions that have batches in `recordSets`. */
  readonly aborted: readonly AbortedTransactionMessage[];
  readonly recordSets: readonly Uint8Array[];
}

/** The producer's transactional batches from `firstOffset` to its next abort marker are aborted. */
export interface AbortedTransactionMessage {
  readonly producerId: number;
  readonly firstOffset: number;
}

export interface CurrentLeaderMessage {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly host: string;
  readonly port: number;
}

export interface ReplicateResponseMessage {
  readonly pushes: readonly ReplicaPushMessage[];
}

export interface ReplicaPushMessage {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly attachId: number;
  readonly errorCode: number;
  readonly highWatermark: number;
  readonly logStartOffset: number;
  readonly diverging: { readonly epoch: number; readonly endOffset: number } | null;
  readonly baseOffset: number;
  readonly producers: LogSnapshotMessage | null;
  readonly probeId: number;
  readonly tombstoneRemovalEndOffset: number;
  readonly cleaningTargetOffset: number;
  readonly cleanedByAllOffset: number;
  readonly recordSets: readonly Uint8Array[];
}

export interface LogSnapshotMessage {
  readonly endOffset: number;
  readonly epoch: number;
  readonly content: Uint8Array;
}

export function encodeProduceRequest(message: ProduceRequestMessage): GatheredMessage {
  const { requestId, acks, timeoutMs, transactionalId } = message;
  return new GatheredMessage({
    prefix: client.ProduceRequest.encode({ requestId, acks, timeoutMs, transactionalId }).finish(),
    fieldNumber: 4,
    bytesFieldNumber: 4,
    fields: message.partitions.map(({ topicId, partition, leaderEpoch, recordSets }) => ({
      head: client.ProducePartition.encode({ topicId, partition, leaderEpoch }).finish(),
      recordSets,
    })),
  });
}

export function decodeProduceRequest(bytes: Uint8Array): ProduceRequestMessage {
  const request = decodeAs(client.ProduceRequest, bytes);
  return {
    requestId: request.requestId,
    acks: request.acks,
    timeoutMs: request.timeoutMs,
    transactionalId: request.transactionalId,
    partitions: request.partitions.map((partition) => ({
      topicId: partition.topicId,
      partition: partition.partition,
      leaderEpoch: partition.leaderEpoch,
      recordSets: recordSetsOf(partition.batches),
    })),
  };
}

export function encodeConsumeResponse(message: ConsumeResponseMessage): GatheredMessage {
  return new GatheredMessage({
    prefix: nothing,
    fieldNumber: 1,
    bytesFieldNumber: 15,
    fields: message.partitions.map(({ recordSets, aborted, ...rest }) => ({
      head: client.ConsumedPartition.encode({ ...rest, aborted: [...aborted] }).finish(),
      recordSets,
    })),
  });
}

export function decodeConsumeResponse(bytes: Uint8Array): ConsumeResponseMessage {
  const { partitions } = decodeAs(client.ConsumeResponse, bytes);
  return {
    partitions: partitions.map((partition) => ({
      topicId: partition.topicId,
      partition: partition.partition,
      assignmentId: partition.assignmentId,
      errorCode: partition.errorCode,
      errorMessage: partition.errorMessage,
      highWatermark: partition.highWatermark,
      lastStableOffset: partition.lastStableOffset,
      logStartOffset: partition.logStartOffset,
      currentLeader: partition.currentLeader,
      aborted: partition.aborted,
      recordSets: recordSetsOf(partition.batches),
    })),
  };
}

export function encodeReplicateResponse(message: ReplicateResponseMessage): GatheredMessage {
  return new GatheredMessage({
    prefix: nothing,
    fieldNumber: 1,
    bytesFieldNumber: 15,
    // The encoder ignores `recordSets`, which is not a field of the protobuf message.
    fields: message.pushes.map((push) => ({
      head: peer.ReplicaPush.encode(push).finish(),
      recordSets: push.recordSets,
    })),
  });
}

export function decodeReplicateResponse(bytes: Uint8Array): ReplicateResponseMessage {
  const { pushes } = decodeAs(peer.ReplicateResponse, bytes);
  return {
    pushes: pushes.map((push) => ({
      topicId: push.topicId,
      partition: push.partition,
      leaderEpoch: push.leaderEpoch,
      attachId: push.attachId,
      errorCode: push.errorCode,
      highWatermark: push.highWatermark,
      logStartOffset: push.logStartOffset,
      diverging: push.diverging,
      baseOffset: push.baseOffset,
      producers: push.producers,
      probeId: push.probeId,
      tombstoneRemovalEndOffset: push.tombstoneRemovalEndOffset,
      cleaningTargetOffset: push.cleaningTargetOffset,
      cleanedByAllOffset: push.cleanedByAllOffset,
      recordSets: recordSetsOf(push.batches),
    })),
  };
}

const nothing = new Uint8Array(0);

function recordSetsOf(batches: Uint8Array): readonly Uint8Array[] {
  return batches.length === 0 ? [] : [batches];
}
