import { sordini } from "./messages.ts";
import { decodeAs } from "./complete.ts";
import { GatheredMessage } from "./gathered.ts";

// The message that carries record batches. Outside this directory its `bytes` field is the
// list `recordSets`. Its buffers are gathered into the frame when the message is sent. A received
// message has one buffer, which is a view of the frame.

const peer = sordini.peer.v1;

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

export function encodeReplicateResponse(message: ReplicateResponseMessage): GatheredMessage {
  return new GatheredMessage({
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

function recordSetsOf(batches: Uint8Array): readonly Uint8Array[] {
  return batches.length === 0 ? [] : [batches];
}
