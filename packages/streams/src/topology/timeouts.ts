// Decides what a task must wait for before a timeout fires (docs/design/streams.md#timeouts).

import type { PlanNode, SourceNode, Subtopology } from "../contracts/plan.ts";
import type { Graph } from "./graph.ts";
import { localSourcesOf, needsOrder, timeUseOf, upstreamNodesOf } from "./traversal.ts";
import { invalidTopology } from "./validation.ts";

/** Adds `timeoutUpstream` to the subtopologies that have timeouts. Throws INVALID_TOPOLOGY. */
export function planTimeouts(graph: Graph, parts: readonly Subtopology[]): void {
  const isSorted = (node: PlanNode) =>
    node.kind === "source" &&
    parts.some(({ time }) => time?.repartitions.get(node.topicName)?.isSorted);
  const holdsRecords = (node: PlanNode) =>
    needsOrder(node) || timeUseOf(node).holdBack !== undefined || isSorted(node);
  for (const part of parts) {
    const processors = part.nodes.filter((node) => graph.timeoutNodes.has(node));
    for (const { label } of graph.range === undefined ? [] : processors) {
      throw invalidTopology(
        `A run cannot repeat the timeouts of ${label}, because they depend on when its records ` +
          "arrived. Run a topology without onTimeout, or read the results that the app wrote.",
      );
    }
    for (const node of processors) {
      const holder = upstreamNodesOf(graph, [node]).find(holdsRecords);
      if (holder === undefined) continue;
      throw invalidTopology(
        `The ${node.label} cannot have onTimeout, because a record that cancels a timeout could ` +
          `be waiting for event time in ${holder.label}. Use either onTimer or onTimeout in a ` +
          "processor, and put a topic between it and the operators that wait for event time.",
      );
    }
    if (processors.length === 0) continue;
    Object.assign(part, { timeoutUpstream: sourcesBefore(graph, localSourcesOf(processors)) });
  }
}

/**
 * Returns the topics that lead to some sources through the app's `keyBy`s and sinks, the most
 * distant ones first. A cycle ends at the sources that have been `visited`.
 */
function sourcesBefore(
  graph: Graph,
  sources: readonly SourceNode[],
  visited: readonly SourceNode[] = [],
): string[][] {
  const topics = sources.filter((each) => !visited.includes(each)).map((each) => each.topicName);
  const writers = graph.nodes.filter((n) => n.kind === "sink" && topics.includes(n.topicName));
  const before = localSourcesOf(writers);
  if (before.length === 0) return [];
  const earlier = sourcesBefore(graph, before, [...visited, ...sources]);
  return [...earlier, before.map(({ topicName }) => topicName)];
}
