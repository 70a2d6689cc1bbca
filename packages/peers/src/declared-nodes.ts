import { assert, type NodeId } from "@sordini/base";
import {
  controllerService,
  type Method,
  nodeService,
  type Origin,
  quorumService,
  raftService,
  type ReceivedRequestOf,
  replicationService,
  type ServerStream,
  toStatusError,
  peerCallService,
  peerStreamService,
  type UnaryHandler,
} from "./rpc/index.ts";
import type { ConnectionIdentity, DeclaredNode } from "@sordini/security";

// This module knows which node a call between nodes declares as its sender
// (docs/design/requests.md#nodes). The gate checks the role when the call starts, and
// `guardDeclaredNodes` checks each message with a sender id.

/** A call, or one message of a call, that only a node may send. */
export interface NodeCall {
  readonly identity: ConnectionIdentity;
  /** The caller's `host:port`. */
  readonly address: string;
  readonly method: Method;
  readonly declared: DeclaredNode;
}

/** Returns null if the caller may act as the declared node, and otherwise the reason. */
export type PeerCheck = (call: NodeCall) => string | null;

interface Sender {
  /** The role that calls the method, or null if both do. */
  readonly role: DeclaredNode["role"];
  /** Returns the node id that a message gives as its sender's, if it gives one. */
  readonly nodeIdIn: (message: never) => NodeId | undefined;
}

const namesNoNode = (): undefined => undefined;

/** A secure listener refuses to serve a method for nodes that has no row here. */
const senders = new Map<Method, Sender>([
  row(raftService.deliver, "controller", ({ hello }) => hello?.fromNodeId),
  row(controllerService.session, "broker", ({ registration }) => registration?.brokerId),
  row(controllerService.alterPartition, "broker", ({ brokerId }) => brokerId),
  row(controllerService.allocateProducerIds, "broker", ({ brokerId }) => brokerId),
  row(controllerService.commitPointers, "broker", ({ brokerId }) => brokerId),
  row(controllerService.setStoreState, "broker", ({ brokerId }) => brokerId),
  row(controllerService.reportLogs, "broker", ({ brokerId }) => brokerId),
  row(controllerService.reportDiskUsage, "broker", ({ brokerId }) => brokerId),
  row(controllerService.forward, "broker", namesNoNode),
  row(quorumService.describeQuorum, "broker", namesNoNode),
  row(replicationService.replicate, "broker", ({ hello }) => hello?.followerId),
  row(peerStreamService.exchange, "broker", ({ hello }) => hello?.brokerId),
  row(peerCallService.call, "broker", ({ brokerId }) => brokerId),
  row(nodeService.identify, null, namesNoNode),
]);

function row<M extends Method>(
  method: M,
  role: DeclaredNode["role"],
  nodeIdIn: (message: ReceivedRequestOf<M>) => NodeId | undefined,
): [Method, Sender] {
  return [method, { role, nodeIdIn }];
}

/** Returns what a call declares before any of its messages has been read. */
export function initialDeclarationOf(method: Method): DeclaredNode {
  return { role: senderOf(method).role, nodeId: null };
}

/**
 * Wraps the handler of a method for nodes, so that it never sees a message that names a node other
 * than the caller. A stream must also pass through `InputGuard`, which stops delivering messages as
 * soon as the stream has failed.
 */
export function guardDeclaredNodes(
  method: Method,
  handler: unknown,
  checkPeer: PeerCheck,
): unknown {
  const { role, nodeIdIn } = senderOf(method);
  const refusalOf = (message: unknown, origin: Origin): Error | null => {
    const nodeId = nodeIdIn(message as never);
    if (nodeId === undefined) return null;
    const caller = { identity: origin.identity, address: origin.getPeer() };
    const reason = checkPeer({ ...caller, method, declared: { role, nodeId } });
    return reason === null ? null : toStatusError("PERMISSION_DENIED", reason);
  };
  if (method.requestStream) {
    return (stream: ServerStream<Method>): void => {
      stream.on("data", (message) => {
        const refusal = refusalOf(message, stream);
        if (refusal !== null) stream.emit("error", refusal);
      });
      (handler as (stream: ServerStream<Method>) => void)(stream);
    };
  }
  assert(!method.responseStream, "a method for nodes is unary or bidirectional");
  return (request: unknown, origin: Origin) => {
    const refusal = refusalOf(request, origin);
    if (refusal !== null) throw refusal;
    return (handler as UnaryHandler<Method>)(request, origin);
  };
}

function senderOf(method: Method): Sender {
  const sender = senders.get(method);
  assert(sender !== undefined, `${method.path} says which node may call it`);
  return sender;
}
