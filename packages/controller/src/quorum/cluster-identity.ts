import type { NodeId, Uuid } from "@sordini/base";

// Decides how a new node without a configured cluster id gets one. It adopts the id of any voter
// that has one. Otherwise the voter with the lowest node id generates it, but only after every
// voter has confirmed that it has none. An unreachable voter might belong to an existing cluster.

export type IdentityStep =
  | { readonly kind: "adopt"; readonly clusterId: Uuid }
  /** This node generates a new id. */
  | { readonly kind: "generate" }
  /** The node must query the voters again. `reason` tells the operator what it is waiting for. */
  | { readonly kind: "wait"; readonly reason: string }
  | { readonly kind: "conflict"; readonly reason: string };

/**
 * Returns the next step for a node without a cluster id. `responses` has an entry for each other
 * voter that has responded: its cluster id, or null if it has none either.
 */
export function nextIdentityStep({
  nodeId,
  voters,
  responses,
}: {
  readonly nodeId: NodeId;
  /** The configured voters, in ascending order. */
  readonly voters: readonly NodeId[];
  readonly responses: ReadonlyMap<NodeId, Uuid | null>;
}): IdentityStep {
  const known = [...responses].filter(
    (response): response is [NodeId, Uuid] => response[1] !== null,
  );
  const [first] = known;
  if (first !== undefined) {
    const other = known.find(([, clusterId]) => clusterId !== first[1]);
    if (other === undefined) return { kind: "adopt", clusterId: first[1] };
    const ids = `node ${first[0]} belongs to cluster ${first[1]}, node ${other[0]} to ${other[1]}`;
    return { kind: "conflict", reason: `the controllers belong to different clusters: ${ids}` };
  }
  const silent = voters.filter((voter) => voter !== nodeId && !responses.has(voter));
  if (silent.length > 0) {
    const nodes = silent.length === 1 ? "controller" : "controllers";
    return { kind: "wait", reason: `${nodes} ${silent.join(", ")} did not respond` };
  }
  const [lowest] = voters;
  if (lowest === nodeId) return { kind: "generate" };
  return { kind: "wait", reason: `controller ${lowest} has not generated the cluster id yet` };
}
