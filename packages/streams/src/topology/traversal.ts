import type { PlanNode, SourceNode } from "../contracts/plan.ts";
import type { TimeUse } from "../contracts/time.ts";

type Graph = { readonly nodes: readonly PlanNode[] };

/** Returns the nodes and every node upstream of them, also across repartition topics. */
export function upstreamNodesOf(graph: Graph, nodes: readonly PlanNode[]): PlanNode[] {
  return reachable(nodes, (node) => inputsOf(graph, node));
}

/** Returns the inputs of a node. Those of a repartition source are the sinks that write to it. */
export function inputsOf(graph: Graph, node: PlanNode): readonly PlanNode[] {
  return node.kind === "source" ? graph.nodes.filter((sink) => writesTo(sink, node)) : node.inputs;
}

/** Returns the start items and all items that can be reached from them. */
export function reachable<T>(start: readonly T[], neighborsOf: (item: T) => readonly T[]): T[] {
  const found = new Set(start);
  // The iteration also visits the items that it adds.
  for (const item of found) for (const neighbor of neighborsOf(item)) found.add(neighbor);
  return [...found];
}

export function writesTo(node: PlanNode, source: SourceNode): boolean {
  return node.kind === "sink" && node.isRepartition && node.topicName === source.topicName;
}

export function needsOrder(node: PlanNode): boolean {
  return (node.kind === "source" ? node : timeUseOf(node)).needsOrder === true;
}

export function timeUseOf(node: PlanNode): TimeUse {
  return (node.kind === "operator" ? node.time : undefined) ?? {};
}
