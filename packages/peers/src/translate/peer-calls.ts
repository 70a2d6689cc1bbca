import { errorCode, errorName, failure, MalformedError } from "@sordini/base";
import { producerEpochMax } from "@sordini/model";
import type {
  LoadedShareState,
  PeerCall,
  PeerRequest,
  PeerResult,
  QueueRequest,
} from "@sordini/broker";
import type {
  ReceivedRequestOf,
  ReceivedResponseOf,
  RequestOf,
  ResponseOf,
  transactionPeerService,
} from "../rpc/index.ts";
import { offsetOrNone, quantity, quantityWithin } from "./quantities.ts";

// Converts the calls and results of TransactionPeerService to and from their messages.

type Exchange = typeof transactionPeerService.exchange;
type CallMessage = NonNullable<RequestOf<Exchange>["calls"]>[number];
type ReceivedCall = ReceivedRequestOf<Exchange>["calls"][number];
type ResultMessage = NonNullable<ResponseOf<Exchange>["results"]>[number];
type ReceivedResult = ReceivedResponseOf<Exchange>["results"][number];

export function toCallMessage({ callId, timeoutMs, request }: PeerCall): CallMessage {
  const header = { callId, timeoutMs: Math.max(0, Math.ceil(timeoutMs)) };
  if (request.kind === "backup") return { ...header, backupJson: request.json };
  const { topicId, partition } = request.partition;
  const call = { ...header, topicId, partition };
  if (request.kind !== "verify" && request.kind !== "marker") {
    return { ...call, ...toQueueFields(request) };
  }
  const common = {
    ...call,
    producerId: request.producerId,
    producerEpoch: request.producerEpoch,
    transactionVersion: request.version,
  };
  if (request.kind === "verify") {
    return { ...common, verify: { transactionalId: request.transactionalId } };
  }
  const { result, coordinatorEpoch, leaderEpoch } = request;
  return { ...common, marker: { isCommit: result === "commit", coordinatorEpoch, leaderEpoch } };
}

/** Throws a MalformedError if the call is invalid. */
export function fromCallMessage(call: ReceivedCall): PeerCall {
  const callId = quantity(call.callId, "call_id");
  return { callId, timeoutMs: call.timeoutMs, request: queueRequestOf(call) ?? requestOf(call) };
}

function requestOf(call: ReceivedCall): PeerRequest {
  if (call.backupJson) return { kind: "backup", json: call.backupJson };
  const { transactionVersion: version, producerId, producerEpoch, verify, marker } = call;
  if (version !== 1 && version !== 2) {
    throw new MalformedError(`transaction_version must be 1 or 2, found ${version}`);
  }
  const partition = { topicId: call.topicId, partition: call.partition };
  // The producer of a verification comes from a client's batch, so the coordinator checks it.
  if (verify) {
    const { transactionalId } = verify;
    return { kind: "verify", version, partition, transactionalId, producerId, producerEpoch };
  }
  if (!marker) throw new MalformedError("A call must carry a verification or a marker");
  return {
    kind: "marker",
    version,
    partition,
    producerId: quantity(producerId, "producer_id"),
    producerEpoch: quantityWithin(producerEpoch, {
      min: 0,
      max: producerEpochMax,
      field: "producer_epoch",
    }),
    result: marker.isCommit ? "commit" : "abort",
    coordinatorEpoch: quantity(marker.coordinatorEpoch, "coordinator_epoch"),
    leaderEpoch: quantity(marker.leaderEpoch, "leader_epoch"),
  };
}

function toQueueFields(request: QueueRequest): CallMessage {
  switch (request.kind) {
    case "loadShareState": {
      const { groupId, leaderEpoch, initialOffset } = request;
      return { loadShareState: { groupId, leaderEpoch, initialOffset } };
    }
    case "writeShareState": {
      const { groupId, sequence, leaderEpoch = 0 } = request;
      return {
        writeShareState: { groupId, sequence, leaderEpoch, state: toStateMessage(request) },
      };
    }
    case "append":
      return { append: { batch: request.batch } };
    case "readOffsets":
      return { readOffsets: {} };
  }
}

function queueRequestOf(call: ReceivedCall): QueueRequest | null {
  const { loadShareState: load, writeShareState: write, append, readOffsets } = call;
  const partition = { topicId: call.topicId, partition: call.partition };
  if (load) {
    const leaderEpoch = quantity(load.leaderEpoch, "leader_epoch");
    const initialOffset = quantity(load.initialOffset, "initial_offset");
    return { kind: "loadShareState", partition, groupId: load.groupId, leaderEpoch, initialOffset };
  }
  if (write?.state) {
    const sequence = quantity(write.sequence, "sequence");
    const state = fromStateMessage(write.state);
    const { groupId, leaderEpoch } = write;
    return { kind: "writeShareState", partition, groupId, leaderEpoch, sequence, ...state };
  }
  if (append) return { kind: "append", partition, batch: append.batch };
  return readOffsets ? { kind: "readOffsets", partition } : null;
}

function toStateMessage({ stateEpoch, progress, pages }: LoadedShareState) {
  const { start, next, lastEpoch, counts } = progress;
  return { stateEpoch, start, next, lastEpoch, ...counts, pages: [...pages] };
}

function fromStateMessage(state: NonNullable<ReceivedResult["state"]>): LoadedShareState {
  return {
    stateEpoch: quantity(state.stateEpoch, "state_epoch"),
    progress: {
      start: quantity(state.start, "start"),
      next: quantity(state.next, "next"),
      lastEpoch: offsetOrNone(state.lastEpoch, "last_epoch"),
      counts: {
        ready: quantity(state.ready, "ready"),
        active: quantity(state.active, "active"),
        retrying: quantity(state.retrying, "retrying"),
        deadLettering: quantity(state.deadLettering, "dead_lettering"),
        dead: quantity(state.dead, "dead"),
        expired: quantity(state.expired, "expired"),
      },
    },
    // The coordinator keeps the pages, which must not keep the whole message in memory.
    pages: state.pages.map(({ index, content }) => ({
      index: quantity(index, "index"),
      content: new Uint8Array(content),
    })),
  };
}

export function toResultMessage({ callId, failure: failed, reply }: PeerResult): ResultMessage {
  if (failed !== null) {
    return { callId, errorCode: errorCode(failed.error), errorMessage: failed.message };
  }
  if (reply === undefined) return { callId };
  if ("json" in reply) return { callId, backupJson: reply.json };
  return "pages" in reply ? { callId, state: toStateMessage(reply) } : { callId, offsets: reply };
}

export function fromResultMessage(result: ReceivedResult): PeerResult {
  const { callId, errorCode: code, errorMessage, state, offsets, backupJson: json } = result;
  if (code !== 0) return { callId, failure: failure(errorName(code), errorMessage) };
  if (json) return { callId, failure: null, reply: { kind: "backup", json } };
  const reply = state ? fromStateMessage(state) : offsets;
  return reply ? { callId, failure: null, reply } : { callId, failure: null };
}
