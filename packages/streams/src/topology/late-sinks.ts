import type { Topic } from "@sordini/client";
import type { PlanNode } from "../contracts/plan.ts";
import type { Graph, Outlet } from "./graph.ts";
import { addSink } from "./sinks.ts";
import { checkedTopic, invalidTopology } from "./validation.ts";

/** Writes the late records of each input of an operator to the topic at the same position. */
export function addLateSinks(operator: Outlet, topics: readonly (Topic | undefined)[]): void {
  const { graph, node } = operator;
  for (const [lateInput, topic] of topics.entries()) {
    if (topic === undefined) continue;
    const { name } = checkedTopic(topic, `the late option of ${node.label}`);
    if (readsTopic(graph, node, name)) {
      throw invalidTopology(
        `The late records of ${node.label} cannot go to its source "${name}", because they ` +
          "would be late again forever. Use another topic.",
      );
    }
    addSink(operator, topic, { keepsLastOnly: false });
    Object.assign(graph.nodes.at(-1) as PlanNode, { label: `late to "${name}"`, lateInput });
  }
}

function readsTopic(graph: Graph, node: PlanNode, topic: string): boolean {
  const upstream = new Set([node]);
  for (const each of upstream) {
    for (const input of each.inputs) upstream.add(input);
    if (each.kind !== "source") continue;
    if (each.topicName === topic) return true;
    for (const sink of graph.nodes) {
      if (sink.kind === "sink" && sink.topicName === each.topicName) upstream.add(sink);
    }
  }
  return false;
}
