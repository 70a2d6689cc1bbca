import { type Case, isTable } from "./cases.ts";
import { hasDefinedOrder } from "./generate.ts";

/** Removes nodes and records from a failing case for as long as it keeps failing. */
export async function shrink(
  testCase: Case,
  fails: (candidate: Case) => Promise<boolean>,
): Promise<Case> {
  for (const candidate of smallerCases(testCase)) {
    if (await fails(candidate)) return shrink(candidate, fails);
  }
  return testCase;
}

function* smallerCases(testCase: Case): Generator<Case> {
  const { nodes, records } = testCase;
  for (const node of nodes.toReversed()) {
    const isUsed = nodes.some(({ inputs }) => inputs.includes(node.id));
    if (!isUsed && nodes.length > 1) yield withoutNode(testCase, { id: node.id });
    if (!isUsed) continue;
    for (const input of nodes.filter(({ id }) => node.inputs.includes(id))) {
      const candidate = withoutNode(testCase, { id: node.id, replacement: input.id });
      if (isTable(input) === isTable(node) && hasDefinedOrder(candidate.nodes)) yield candidate;
    }
  }
  for (let length = records.length >> 1; length > 0; length >>= 1) {
    for (let start = records.length - length; start >= 0; start -= length) {
      yield { nodes, records: records.toSpliced(start, length) };
    }
  }
}

function withoutNode(
  { nodes, records }: Case,
  { id, replacement = id }: { readonly id: string; readonly replacement?: string },
): Case {
  const replace = (input: string): string => (input === id ? replacement : input);
  return {
    nodes: nodes
      .filter((node) => node.id !== id)
      .map((node) => ({ ...node, inputs: node.inputs.map(replace) })),
    records: records.filter(([topic]) => topic !== id),
  };
}
