import type { PlanNode, SourceNode, StoreDefinition, Subtopology } from "../contracts/plan.ts";
import type { Graph } from "./graph.ts";

/** Groups the nodes that are connected by an input or by a store, in the order of their sources. */
export function splitIntoSubtopologies(
  graph: Graph,
  tableSources: ReadonlySet<PlanNode>,
): Subtopology[] {
  markKeyedSources(graph.nodes);
  const owners = new Map(graph.nodes.map((node) => [storeOf(node), node]));
  const groups = new Map<PlanNode, Set<PlanNode>>();
  for (const node of graph.nodes) {
    const reads = node.kind === "operator" ? node.reads : [];
    const neighbors = [...node.inputs, ...reads.map((store) => owners.get(store) as PlanNode)];
    const group = new Set([node, ...neighbors.flatMap((other) => [...(groups.get(other) ?? [])])]);
    for (const member of group) groups.set(member, group);
  }
  const members = Map.groupBy(graph.nodes, (node) => groups.get(node));
  return Array.from(members.values(), (nodes) => ({
    sources: nodes
      .filter((node): node is SourceNode => node.kind === "source")
      .sort((a, b) => Number(tableSources.has(b)) - Number(tableSources.has(a))),
    nodes,
    stores: nodes.flatMap((node) => {
      const store = storeOf(node);
      return store === null ? [] : [graph.stores.get(store) as StoreDefinition];
    }),
  }));
}

/** Sets `requiresKeyPartitioning` on the user's sources whose records reach keyed state. */
function markKeyedSources(nodes: readonly PlanNode[]): void {
  const reachesState = new Set<PlanNode>();
  for (const node of nodes.toReversed()) {
    const usesState = node.kind === "operator" && (node.store !== null || node.reads.length > 0);
    if (!usesState && !reachesState.has(node)) continue;
    for (const input of node.inputs) reachesState.add(input);
    if (node.kind === "source" && !node.isRepartition) {
      Object.assign(node, { requiresKeyPartitioning: true });
    }
  }
}

function storeOf(node: PlanNode): string | null {
  return node.kind === "operator" ? node.store : null;
}
