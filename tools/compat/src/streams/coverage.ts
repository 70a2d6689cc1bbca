// Coverage shows that the cases exercise every operator, also with difficult inputs.

import type { Case, CaseNode, Output, Trace } from "./cases.ts";

/**
 * The first two columns count cases, and the others count records. "disordered" is an input older
 * than an earlier one. "late" is an input with a window that has closed, and "boundary" is one with
 * a window that closed at the current time or closes one millisecond later.
 */
const columns = [
  "cases",
  "with output",
  "outputs",
  "null outputs",
  "null keys",
  "null values",
  "disordered",
  "late",
  "boundary",
] as const;

export type Counts = Record<(typeof columns)[number], number>;

/** Counts, for each operator, what it has received and emitted in the compared part of a trace. */
export class Coverage {
  readonly operators = new Map<string, Counts>();

  add({ nodes }: Case, trace: Trace): void {
    for (const [operator, same] of Map.groupBy(nodes, operatorOf)) {
      const counts = this.operators.get(operator) ?? noCounts();
      this.operators.set(operator, counts);
      const outputs = same.flatMap(({ id }) => trace[id] ?? []);
      counts.cases++;
      if (outputs.length > 0) counts["with output"]++;
      counts.outputs += outputs.length;
      counts["null outputs"] += outputs.filter(([, , value]) => value === null).length;
      for (const node of same) countInputs(node, inputsOf(node, trace), counts);
    }
  }

  /** Returns a table with one line for each operator. */
  format(): string {
    const line = (name: string, cells: readonly (string | number)[]): string => {
      const padded = cells.map((cell, index) => {
        return String(cell).padStart((columns[index]?.length ?? 0) + 2);
      });
      return name.padEnd(24) + padded.join("");
    };
    const lines = Array.from(this.operators, ([operator, counts]) => {
      return line(operator, Object.values(counts));
    });
    return [line("operator", columns), ...lines.sort()].join("\n");
  }
}

/** Returns what the node's inputs have emitted, ordered by step. */
export function inputsOf(node: CaseNode, trace: Trace): Output[] {
  return node.inputs.flatMap((id) => trace[id] ?? []).sort(([a], [b]) => a - b);
}

function noCounts(): Counts {
  return Object.fromEntries(columns.map((column) => [column, 0])) as Counts;
}

function operatorOf(node: CaseNode): string {
  if (node.op === "aggregate") return `aggregate (${node.aggregator})`;
  if (node.op === "sessionWindow") return `session ${node.emit}`;
  if (node.op === "timeWindow") {
    return `${node.advanceMs === node.sizeMs ? "tumbling" : "hopping"} ${node.emit}`;
  }
  return "isLeft" in node && node.isLeft ? `${node.op} (left)` : node.op;
}

function countInputs(node: CaseNode, inputs: readonly Output[], counts: Counts): void {
  let streamTimeMs = -1;
  for (const [, key, value, timeMs] of inputs) {
    if (key === null) counts["null keys"]++;
    if (value === null) counts["null values"]++;
    if (key === null || value === null) continue;
    if (timeMs < streamTimeMs) counts.disordered++;
    streamTimeMs = Math.max(streamTimeMs, timeMs);
    const overdueMs = closingTimesMs(node, timeMs).map((closingMs) => streamTimeMs - closingMs);
    if (overdueMs.some((each) => each >= 0)) counts.late++;
    if (overdueMs.some((each) => each === 0 || each === -1)) counts.boundary++;
  }
}

/** Returns the stream times at which the windows of a record with this timestamp close. */
function closingTimesMs(node: CaseNode, timeMs: number): number[] {
  if (node.op === "sessionWindow") return [timeMs + node.gapMs + node.graceMs + 1];
  if (node.op === "streamJoin") return [timeMs + node.afterMs + node.graceMs + 1];
  if (node.op !== "timeWindow") return [];
  const { sizeMs, advanceMs, graceMs } = node;
  const times: number[] = [];
  let startMs = timeMs - (timeMs % advanceMs);
  for (; startMs >= 0 && startMs + sizeMs > timeMs; startMs -= advanceMs) {
    times.push(startMs + sizeMs + graceMs);
  }
  return times;
}
