import { expect, test } from "vitest";
import type { Subtopology } from "../../src/contracts/plan.ts";
import type { Sources } from "../../src/index.ts";
import { Positions } from "../../src/task/replay/positions.ts";
import { buildPlan } from "../../src/topology/build-plan.ts";
import { text } from "./harness.ts";

/** Returns the positions that a task with these stores has at an offset of its only source. */
function positionsOf(stores: string[], offset: number, before?: Positions): Positions {
  const define = ({ stream }: Sources) => {
    const all = stream(text("in"));
    if (stores.includes("counts")) all.count("counts");
    const options = { name: "pairs", withinMs: 10, graceMs: 0 };
    if (stores.includes("pairs")) all.join(all, (left) => left, options);
  };
  const subtopology = buildPlan("app", define).subtopologies[0] as Subtopology;
  const offsets = new Map([["in", offset]]);
  return new Positions({ subtopology, offsets, times: new Map(), parts: before?.encode() });
}

/** Returns the stores that are behind for a version that does not know the end of the text. */
function behindInFormat2(positions: Positions, stores: string[]): Record<string, number> {
  const unknown = positions.encode().get("in")?.replace("format=3", "unknown");
  const committed = { encode: () => new Map([["in", unknown]]) } as Positions;
  return behindIn(positionsOf(stores, positions.committed("in").offset, committed));
}

function behindIn(positions: Positions): Record<string, number> {
  const behind = positions.parts.filter((part) => positions.isBehind(part));
  return Object.fromEntries(behind.map((part) => [part.name, positions.of(part, "in").offset]));
}

const both = ["counts", "pairs"];

test("the positions of a task without a join of two streams stay in format 2", () => {
  expect(positionsOf(["counts"], 0).encode().get("in")).toMatch(/^0\|\w+$/);
});

test("in format 2, a join has lost its position, and no other store needs a replay", () => {
  const filling = positionsOf(both, 50, positionsOf(["pairs"], 0));
  expect(behindIn(positionsOf(both, 50, filling))).toEqual({ counts: 0 });
  expect(behindInFormat2(filling, both)).toEqual({ pairs: -1 });
});

test("in format 2, a retired join cannot catch up", () => {
  const retired = positionsOf(["counts"], 20, positionsOf(both, 0));
  const later = positionsOf(["counts"], 50, retired);
  expect(behindIn(positionsOf(both, 50, later))).toEqual({ pairs: 20, in: 20 });
  expect(behindInFormat2(later, both)).toEqual({ pairs: -1 });
});
