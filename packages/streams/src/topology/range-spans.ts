// A result in a range can depend on records outside it. So the planner of a run works backwards
// from the sinks to find the times that each node must see, and filters out the other results.

import type { Message } from "../contracts/operator.ts";
import type { OperatorNode, PlanNode, StoreDefinition } from "../contracts/plan.ts";
import type { Range, Span } from "../contracts/range.ts";
import { invalidOption } from "../errors.ts";
import { filterMessages } from "../operators/stateless.ts";
import type { WindowMeta } from "../types/stream.ts";
import type { Graph, Outlet, TableJoinNode } from "./graph.ts";
import { inputsOf, timeUseOf, upstreamNodesOf } from "./traversal.ts";

/** Sets `graph.spans` and the spans of the sources, and adds the filters. */
export function planSpans(graph: Graph, range: Range): void {
  checkLiveTargets(graph, range);
  const spanOf = (node: PlanNode): Span => graph.spans.get(node) ?? range;
  const widen = (node: PlanNode, { fromMs, untilMs }: Span) =>
    graph.spans.set(node, {
      fromMs: Math.min(fromMs, spanOf(node).fromMs),
      untilMs: Math.max(untilMs, spanOf(node).untilMs),
    });
  for (const node of graph.nodes.toReversed()) {
    if (storeOf(graph, node)?.isSourceTable) widen(node, { ...range, fromMs: -Infinity });
    for (const [position, input] of inputsOf(graph, node).entries()) {
      widen(input, inputSpanOf(graph, node, { output: spanOf(node), position }));
    }
    // A stream can have results after its span, as of a window, or need a key's first later row.
    const untilMs = timeUseOf(node).joinsTable ? Infinity : spanOf(node).untilMs;
    for (const table of tablesOf(graph, node)) widen(table, { fromMs: -Infinity, untilMs });
    if (node.kind === "source") Object.assign(node, { span: spanOf(node) });
  }
  for (const node of graph.nodes.slice()) {
    // These nodes must directly follow their operator.
    if (timeUseOf(node).selects || (node.kind === "sink" && node.lateInput !== undefined)) continue;
    const inputs = node.inputs.map((input, position) => {
      const wanted = inputSpanOf(graph, node, { output: spanOf(node), position });
      const accepts = filterOf(graph, { input, node, wanted, offered: spanOf(input) });
      if (accepts === null) return input;
      const filter: OperatorNode = {
        kind: "operator",
        label: "skip other times",
        inputs: [input],
        store: null,
        reads: [],
        create: filterMessages(accepts),
      };
      graph.nodes.splice(graph.nodes.indexOf(node), 0, filter);
      return filter;
    });
    Object.assign(node, { inputs });
  }
}

/** Makes "latest" joins see the rows that were the latest when their records were new. */
export function planPastRows(graph: Graph, joins: readonly TableJoinNode[]): void {
  for (const table of joins.flatMap(({ node }) => tablesOf(graph, node))) {
    const historyTopics = upstreamNodesOf(graph, [table]).flatMap((node) =>
      node.kind === "source" && !node.isRepartition ? node.topicName : [],
    );
    Object.assign(storeOf(graph, table) as StoreDefinition, { keepsHistory: true, historyTopics });
  }
}

/** Returns the time from which a processor's timers must not fire. Call it after the scan. */
export function timerLimitOf({ graph: { range, spans }, node }: Outlet): number {
  if (range === undefined) return Infinity;
  const { untilMs } = spans.get(node) ?? range;
  if (untilMs < Infinity) return Math.min(untilMs, range.nowMs);
  const newest = Array.from(range.scanned.values(), ({ newestMs }) => newestMs + 1);
  return Math.min(Math.max(range.untilMs, ...newest), range.nowMs);
}

/** Returns the times that an input must supply for the node's results in `output`. */
function inputSpanOf(
  graph: Graph,
  node: PlanNode,
  { output, position }: { readonly output: Span; readonly position: number },
): Span {
  const { fromMs, untilMs } = output;
  const format = storeOf(graph, node)?.format;
  const { spanMs = 0, graceMs = 0, advanceMs = 1 } = timeUseOf(node);
  if (format?.entries === "state") return { fromMs: -Infinity, untilMs };
  if (format?.entries === "sessions") return { fromMs: -Infinity, untilMs: Infinity };
  if (format?.entries === "windows") {
    return {
      fromMs: (Math.floor((fromMs - format.sizeMs) / advanceMs) + 1) * advanceMs,
      untilMs: (Math.ceil(untilMs / advanceMs) - 1) * advanceMs + format.sizeMs,
    };
  }
  if (!isStreamJoin(node)) return output;
  // A pair has the later of its two times, and each left record needs all of its partners.
  const widthMs = spanMs - graceMs;
  if (position === 0) return { fromMs: fromMs - widthMs, untilMs };
  return { fromMs: fromMs - 2 * widthMs, untilMs: untilMs + widthMs };
}

interface Edge {
  readonly input: PlanNode;
  readonly node: PlanNode;
  /** The span that `node` needs, and the one that all the nodes after `input` need together. */
  readonly wanted: Span;
  readonly offered: Span;
}

/** Returns a test for the messages that may pass an edge, or null if all may. */
function filterOf(graph: Graph, edge: Edge): ((message: Message) => boolean) | null {
  const { input, node, offered } = edge;
  const { fromMs, untilMs } = edge.wanted;
  if (isStreamJoin(node)) return ({ meta }) => meta.timeMs >= fromMs && meta.timeMs < untilMs;
  if (fromMs === offered.fromMs && untilMs === offered.untilMs) {
    // A left record in the span keeps its result, even if its partner is later.
    if (isStreamJoin(input)) return ({ meta }) => meta.timeMs >= fromMs;
    const isProcessor = storeOf(graph, input)?.format?.entries === "state";
    if (!isProcessor && !timeUseOf(input).selects) return null;
  }
  return ({ meta }) => {
    // The result of a window passes if the window overlaps the span. A session includes its end.
    const { timeMs, startMs = timeMs, endMs = timeMs } = meta as Partial<WindowMeta> & typeof meta;
    return Math.max(startMs, fromMs) < Math.min(Math.max(endMs, timeMs + 1), untilMs);
  };
}

/** Refuses to write a table's rows, which are outdated or cover only the range, to a live sink. */
function checkLiveTargets(graph: Graph, { sinks }: Range): void {
  const all = graph.nodes.filter((node) => node.kind === "sink");
  const live = [
    ...sinks.keys(),
    ...all.flatMap((sink) => (sink.isDiscarded ? sink.topicName : [])),
  ];
  for (const sink of all.filter((each) => !each.isDiscarded && live.includes(each.topicName))) {
    const table = upstreamNodesOf(graph, [sink]).find(
      (node) => storeOf(graph, node)?.format?.entries === "rows",
    );
    if (table === undefined) continue;
    throw invalidOption(
      `A run cannot write the results of ${table.label} to the live sink "${sink.topicName}". ` +
        "They cover only the range, and would replace current values. Map it to another topic.",
    );
  }
}

function isStreamJoin(node: PlanNode): boolean {
  return node.inputs.length === 2 && timeUseOf(node).spanMs !== undefined;
}

function storeOf({ stores }: Graph, node: PlanNode): StoreDefinition | undefined {
  return node.kind === "operator" && node.store !== null ? stores.get(node.store) : undefined;
}

function tablesOf(graph: Graph, join: PlanNode): PlanNode[] {
  const reads = join.kind === "operator" ? join.reads : [];
  return graph.nodes.filter((node) => reads.includes(storeOf(graph, node)?.name ?? ""));
}
