import type { OperatorNode, PlanNode } from "../contracts/plan.ts";
import type { Range } from "../contracts/range.ts";
import { filterMessages } from "../operators/stateless.ts";
import { reachable } from "../reachable.ts";
import type { Graph } from "./graph.ts";
import { inputsOf } from "./traversal.ts";

/**
 * Lets the records from before a range reach the tables that joins read, and nothing else. Such a
 * table can be far from its source, as in `stream(topic).keyBy(...).toTable(...)`. Their way ends
 * at any other store, so that an aggregate covers only the range.
 */
export function confineHistory(graph: Graph, { fromMs }: Range): void {
  const joined = graph.nodes.flatMap((node) => (node.kind === "operator" ? node.reads : []));
  const tables = graph.latestTables.filter(
    ({ store }) => graph.stores.get(store as string)?.isSourceTable || joined.includes(store ?? ""),
  );
  const carriesHistory = (node: PlanNode) =>
    node.kind !== "operator" || node.store === null || graph.latestTables.includes(node);
  const upstream = reachable<PlanNode>(tables, (node) =>
    inputsOf(graph, node).filter(carriesHistory),
  );
  const sources = upstream.filter((node) => node.kind === "source");
  for (const source of sources) Object.assign(source, { readsHistory: true });
  for (const node of graph.nodes.filter((each) => !upstream.includes(each))) {
    const inputs = node.inputs.map((input) => {
      if (!upstream.includes(input)) return input;
      const filter: OperatorNode = {
        kind: "operator",
        label: "skip history",
        inputs: [input],
        store: null,
        reads: [],
        create: filterMessages(({ meta }) => meta.timeMs >= fromMs),
      };
      graph.nodes.splice(graph.nodes.indexOf(node), 0, filter);
      return filter;
    });
    Object.assign(node, { inputs });
  }
}
