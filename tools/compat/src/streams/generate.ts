// The generator keeps durations small, so that random timestamps often fall on and beside the
// boundaries of windows and joins. `coverage.ts` counts how often they do.

import { Chance } from "@sordini/toolkit/chance";
import {
  type Aggregator,
  type Case,
  type CaseNode,
  type InputRecord,
  isTable,
  type Operation,
} from "./cases.ts";

type Kind = "stream" | "table";

interface Choice {
  readonly weight: number;
  readonly inputs: readonly Kind[];
  readonly draw: (chance: Chance) => Operation;
}

const choices: readonly Choice[] = [
  { weight: 2, inputs: ["stream"], draw: () => ({ op: "map" }) },
  { weight: 2, inputs: ["stream"], draw: () => ({ op: "filter" }) },
  { weight: 2, inputs: ["stream"], draw: () => ({ op: "flatMap" }) },
  { weight: 2, inputs: ["stream"], draw: () => ({ op: "mapAsync" }) },
  { weight: 3, inputs: ["stream"], draw: () => ({ op: "keyBy" }) },
  { weight: 3, inputs: ["stream", "stream"], draw: () => ({ op: "merge" }) },
  { weight: 2, inputs: ["stream"], draw: () => ({ op: "toTable" }) },
  { weight: 4, inputs: ["stream"], draw: drawAggregate },
  { weight: 6, inputs: ["stream"], draw: drawTimeWindow },
  { weight: 4, inputs: ["stream"], draw: drawSessionWindow },
  { weight: 5, inputs: ["stream", "stream"], draw: drawStreamJoin },
  { weight: 4, inputs: ["stream", "table"], draw: (chance) => drawJoin("streamTableJoin", chance) },
  { weight: 4, inputs: ["table", "table"], draw: (chance) => drawJoin("tableJoin", chance) },
  { weight: 2, inputs: ["table"], draw: () => ({ op: "tableMap" }) },
  { weight: 3, inputs: ["table"], draw: () => ({ op: "tableFilter" }) },
  { weight: 4, inputs: ["table"], draw: () => ({ op: "changes" }) },
];

const weightedChoices = choices.flatMap((choice) => Array<Choice>(choice.weight).fill(choice));

const sourcesMax = 3;
/** Joins and hopping windows multiply records, and a chain of them would dominate the run time. */
const fanOutMax = 16;

/** Returns the same case for the same seed: 3 to 7 operators, and 30 to 50 records. */
export function generateCase(seed: number): Case {
  const chance = new Chance(seed);
  const operatorCount = chance.between(3, 7);
  let nodes: readonly CaseNode[] = [];
  while (nodes.filter((node) => !isSource(node)).length < operatorCount) {
    nodes = withOperator(nodes, chance) ?? nodes;
  }
  return { nodes, records: drawRecords(nodes.filter(isSource), chance) };
}

/** Adds an operator and the sources that it needs. Returns null if the result is not usable. */
function withOperator(existing: readonly CaseNode[], chance: Chance): CaseNode[] | null {
  const nodes = [...existing];
  const add = (operation: Operation, inputs: readonly string[]): CaseNode => {
    const node = { id: `n${nodes.length}`, ...operation, inputs, salt: chance.between(0, 99) };
    nodes.push(node);
    return node;
  };
  const choice = chance.pick(weightedChoices);
  const inputs: string[] = [];
  for (const kind of choice.inputs) {
    const mayRepeat = chance.isHit(0.15);
    const fitting = nodes.filter((node) => {
      return isTable(node) === (kind === "table") && (mayRepeat || !inputs.includes(node.id));
    });
    const isReused = fitting.length > 0 && chance.isHit(inputs.length === 0 ? 0.95 : 0.7);
    // Preferring the newest node makes topologies deep. The other picks make branches.
    const candidates = inputs.length === 0 && chance.isHit(0.6) ? fitting.slice(-1) : fitting;
    inputs.push((isReused ? chance.pick(candidates) : add(drawSource(kind, chance), [])).id);
  }
  const node = add(choice.draw(chance), inputs);
  if ("emit" in node && chance.isHit(0.15)) {
    // Two nodes that differ only in `emit` share one windowed table in `sordini.ts`.
    const emit = node.emit === "closed" ? "changes" : "closed";
    nodes.push({ ...node, id: `n${nodes.length}`, emit });
  }
  const isSmall = nodes.filter(isSource).length <= sourcesMax && fanOut(node, nodes) <= fanOutMax;
  return isSmall && hasDefinedOrder(nodes) ? nodes : null;
}

/** Estimates how many records a node emits for one record of each source. */
function fanOut(node: CaseNode, nodes: readonly CaseNode[]): number {
  const [first = 1, second = 0] = node.inputs.flatMap((input) => {
    return nodes.filter(({ id }) => id === input).map((each) => fanOut(each, nodes));
  });
  if (node.op === "streamJoin") return 3 * first * second;
  if (node.op === "flatMap") return 1.5 * first;
  if (node.op === "streamTableJoin") return first;
  if (!("emit" in node) || node.emit === "closed") return first + second;
  return first * (node.op === "timeWindow" ? node.sizeMs / node.advanceMs : 2);
}

/**
 * Returns false if the results of one input record can reach a node both through a queue and
 * directly, or through two queues. Their order then depends on when each library empties its
 * queues.
 */
export function hasDefinedOrder(nodes: readonly CaseNode[]): boolean {
  // For each node and each source above it, this has the last queue between them, or the source.
  const routes = new Map<string, Map<string, string>>();
  for (const node of nodes) {
    const route = new Map<string, string>(isSource(node) ? [[node.id, node.id]] : []);
    for (const [source, via] of node.inputs.flatMap((input) => [...(routes.get(input) ?? [])])) {
      if ((route.get(source) ?? via) !== via) return false;
      route.set(source, via);
    }
    if (isQueue(node)) for (const source of route.keys()) route.set(source, node.id);
    routes.set(node.id, route);
  }
  return true;
}

/** Whether the node can emit a result after the record that caused it has been processed. */
function isQueue(node: CaseNode): boolean {
  if (node.op === "streamJoin") return node.isLeft;
  if ("emit" in node) return node.emit === "closed";
  return node.op === "keyBy" || node.op === "mapAsync";
}

function isSource(node: CaseNode): boolean {
  return node.inputs.length === 0;
}

function drawSource(kind: Kind, chance: Chance): Operation {
  return kind === "table" ? { op: "table" } : { op: "stream", tombstones: chance.isHit(0.5) };
}

function drawAggregate(chance: Chance): Operation {
  return { op: "aggregate", aggregator: drawAggregator(chance) };
}

function drawAggregator(chance: Chance): Aggregator {
  return chance.pick(["count", "concat", "concat", "deleting"]);
}

function drawJoin(op: "tableJoin" | "streamTableJoin", chance: Chance): Operation {
  return { op, isLeft: chance.isHit(0.5) };
}

function drawStreamJoin(chance: Chance): Operation {
  const beforeMs = chance.between(0, 6);
  const afterMs = chance.isHit(0.3) ? beforeMs : chance.between(0, 6);
  const isLeft = chance.isHit(0.5);
  return { op: "streamJoin", isLeft, beforeMs, afterMs, graceMs: drawGraceMs(chance) };
}

function drawTimeWindow(chance: Chance): Operation {
  const sizeMs = chance.between(1, 12);
  const advanceMs = chance.isHit(0.4) ? sizeMs : chance.between(Math.ceil(sizeMs / 4), sizeMs);
  return { op: "timeWindow", sizeMs, advanceMs, ...drawWindowOptions(chance) };
}

function drawSessionWindow(chance: Chance): Operation {
  return { op: "sessionWindow", gapMs: chance.between(1, 6), ...drawWindowOptions(chance) };
}

function drawWindowOptions(chance: Chance) {
  const emit = chance.pick(["changes", "closed"] as const);
  return { graceMs: drawGraceMs(chance), aggregator: drawAggregator(chance), emit };
}

function drawGraceMs(chance: Chance): number {
  return chance.isHit(0.25) ? 0 : chance.between(1, 10);
}

function drawRecords(sources: readonly CaseNode[], chance: Chance): InputRecord[] {
  const keys = ["a", "b", "c"].slice(0, chance.between(1, 3));
  const nullRate = chance.pick([0, 0.05, 0.15]);
  const disorderRate = chance.pick([0, 0.2, 0.4, 0.5, 0.6]);
  // Most cases start at 0, because windows never start before it.
  const startMs = chance.isHit(0.9) ? 0 : 1_800_000_000_000;
  let clockMs = startMs;
  return Array.from({ length: chance.between(30, 50) }, (_, step) => {
    const source = chance.pick(sources);
    const key = chance.isHit(nullRate) ? null : chance.pick(keys);
    const isNull = chance.isHit(isTable(source) ? 0.2 : nullRate);
    const delayMs = chance.isHit(disorderRate) ? chance.between(1, chance.pick([4, 10, 20])) : 0;
    const timeMs = Math.max(0, clockMs - delayMs);
    clockMs += chance.isHit(0.06) ? chance.between(4, 20) : chance.between(0, 3);
    return [source.id, key, isNull ? null : step.toString(36), timeMs];
  });
}
