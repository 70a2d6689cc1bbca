import { errorCode, errorName, failure, MalformedError } from "@sordini/base";
import { producerEpochMax } from "@sordini/model";
import type { PeerCall, PeerRequest, PeerResult } from "@sordini/broker";
import type {
  ReceivedRequestOf,
  ReceivedResponseOf,
  RequestOf,
  ResponseOf,
  peerStreamService,
} from "../rpc/index.ts";
import { quantity, quantityWithin } from "./quantities.ts";

// Converts the calls and results of PeerStreamService to and from their messages.

type Exchange = typeof peerStreamService.exchange;
type CallMessage = NonNullable<RequestOf<Exchange>["calls"]>[number];
type ReceivedCall = ReceivedRequestOf<Exchange>["calls"][number];
type ResultMessage = NonNullable<ResponseOf<Exchange>["results"]>[number];
type ReceivedResult = ReceivedResponseOf<Exchange>["results"][number];

export function toCallMessage({ callId, timeoutMs, request }: PeerCall): CallMessage {
  const header = { callId, timeoutMs: Math.max(0, Math.ceil(timeoutMs)) };
  if (request.kind === "call") return { ...header, method: request.method, body: request.body };
  const common = {
    ...header,
    topicId: request.partition.topicId,
    partition: request.partition.partition,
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
  return { callId, timeoutMs: call.timeoutMs, request: requestOf(call) };
}

function requestOf(call: ReceivedCall): PeerRequest {
  if (call.method !== "") return { kind: "call", method: call.method, body: call.body };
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
  if (!marker) throw new MalformedError("A call must carry a method, a verification or a marker");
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

export function toResultMessage({ callId, failure: failed, reply }: PeerResult): ResultMessage {
  if (failed !== null) {
    return { callId, errorCode: errorCode(failed.error), errorMessage: failed.message };
  }
  return reply === undefined ? { callId } : { callId, body: reply };
}

export function fromResultMessage(result: ReceivedResult): PeerResult {
  const { callId, errorCode: code, errorMessage, body } = result;
  if (code !== 0) return { callId, failure: failure(errorName(code), errorMessage) };
  return body.length > 0 ? { callId, failure: null, reply: body } : { callId, failure: null };
}
