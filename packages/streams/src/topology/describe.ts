import type { Plan, PlanNode, Subtopology } from "../contracts/plan.ts";

/**
 * Returns a Mermaid flowchart with one subgraph for each subtopology. Topics are parallelograms,
 * operators are rectangles, and stores are cylinders.
 */
export function describePlan(plan: Plan): string {
  const nodes = plan.subtopologies.flatMap((part) => part.nodes);
  const topics = [...new Set(nodes.flatMap((node) => (isTopic(node) ? [node.topicName] : [])))];
  const operators = nodes.filter((node) => !isTopic(node));
  const stores = plan.subtopologies.flatMap((part) => part.stores.map((store) => store.name));
  const repartitions = plan.subtopologies.find(({ time }) => time)?.time?.repartitions;
  const storeId = (name: string): string => `store${stores.indexOf(name)}`;
  const nodeId = (node: PlanNode): string =>
    isTopic(node) ? `topic${topics.indexOf(node.topicName)}` : `node${operators.indexOf(node)}`;

  const subgraphOf = (part: Subtopology, index: number): string[] => [
    `subgraph subtopology${index} ["Subtopology ${index}"]`,
    ...part.nodes
      .filter((node) => !isTopic(node))
      .map((node) => `  ${nodeId(node)}[${escaped(node.label)}]`),
    ...part.stores.map(({ name }) => `  ${storeId(name)}[(${escaped(name)})]`),
    "end",
  ];
  const edgesOf = (node: PlanNode): string[] => {
    const edges = node.inputs.map((input) => `${nodeId(input)} --> ${nodeId(node)}`);
    const timed = node.kind === "source" ? repartitions?.get(node.topicName) : undefined;
    if (timed !== undefined) edges.push(`${nodeId(node)} -.-> ${storeId(timed.store)}`);
    if (node.kind !== "operator") return edges;
    if (node.store !== null) edges.push(`${nodeId(node)} -.-> ${storeId(node.store)}`);
    return [...edges, ...node.reads.map((store) => `${storeId(store)} -.-> ${nodeId(node)}`)];
  };
  const lines = [
    ...topics.map((topic, index) => `topic${index}[/${escaped(topic)}/]`),
    ...plan.subtopologies.flatMap(subgraphOf),
    ...nodes.flatMap(edgesOf),
  ];
  return ["flowchart TD", ...lines.map((line) => `  ${line}`)].join("\n");
}

/** Sources and sinks are drawn as their topics. */
function isTopic(node: PlanNode): node is Extract<PlanNode, { readonly topicName: string }> {
  return node.kind === "source" || node.kind === "sink";
}

/** Quotes a label. Mermaid would end it at a quotation mark, and read underscores as Markdown. */
function escaped(label: string): string {
  return `"${label.replaceAll('"', "#quot;").replaceAll("_", "#95;")}"`;
}
