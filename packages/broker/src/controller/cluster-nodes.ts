import { type Failure, failure, type NodeId } from "@sordini/base";
import { brokersOf } from "@sordini/metadata";
import type { CallPeer } from "../ports/peer-calls.ts";
import type { ActiveController } from "./active-controller.ts";
import type { ClusterView } from "./cluster-view.ts";

/** What a broker needs in order to call any other node, without an active controller. */
export interface ClusterNodes {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly active: ActiveController;
  readonly callPeer: CallPeer;
}

/**
 * Returns the requested nodes or, if there are none, all brokers and controllers. Returns
 * INVALID_REQUEST if a requested node is unknown.
 */
export function selectNodes(
  nodes: ClusterNodes,
  requested: readonly NodeId[],
): readonly NodeId[] | Failure {
  const known = allNodes(nodes);
  const unknown = requested.find((id) => !known.includes(id));
  if (unknown === undefined) return requested.length === 0 ? known : [...new Set(requested)];
  const message = `Node ${unknown} is not in this cluster, whose nodes are ${known.join(", ")}`;
  return failure("INVALID_REQUEST", message);
}

/** Returns the sorted ids of all brokers and voting controllers. */
export function allNodes({ nodeId, view, active }: ClusterNodes): NodeId[] {
  const brokers = brokersOf(view.image).map(({ brokerId }) => brokerId);
  const controllers = active.voters.map((voter) => voter.nodeId);
  return [...new Set([nodeId, ...brokers, ...controllers])].sort((a, b) => a - b);
}

/** Returns the role in which to call a node, for the methods that both of its roles serve. */
export function roleOf({ active }: ClusterNodes, nodeId: NodeId): "controller" | "broker" {
  return active.voters.some((each) => each.nodeId === nodeId) ? "controller" : "broker";
}
