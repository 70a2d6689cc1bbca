import * as fc from "fast-check";
import { anyStep } from "./chains.ts";
import { anyDraw, type Draw } from "./property.ts";
import type { StepName } from "./steps.ts";
import type { Design } from "./versions.ts";

export interface History extends Design {
  readonly partitions: number;
  /** Decides how the tasks interleave, commit and crash. */
  readonly seed: number;
  /** How many of the branches the first version has. */
  readonly firstBranches: number;
  /** If records may be late, there is no batch result, but a window must still close only once. */
  readonly hasLateRecords: boolean;
  readonly episodes: readonly Episode[];
}

/** Records arrive, the app processes some or all of them, and then something changes. */
export interface Episode {
  readonly draws: readonly Omit<Draw, "next">[];
  /** How often a task runs before the change, which may thus interrupt a backlog or a replay. */
  readonly runs: number | "all";
  readonly change: Change;
  /** Selects the branch, the store or the earlier version that the change concerns. */
  readonly choice: number;
  /** Whether a refusal is followed by a reset of the branch, and if necessary by a new sink. */
  readonly insists: boolean;
}

const weights = {
  "add or remove": 8,
  rename: 2,
  "change an option": 2,
  "change the grace period": 2,
  "change the schema": 1,
  "roll back": 4,
  "rebuild a store": 2,
  "rebuild a branch": 2,
  expire: 1,
  "expire with open windows": 2,
  compact: 2,
  "add a partition": 1,
  split: 2,
  crash: 1,
};

export type Change = keyof typeof weights;

const changes = Object.entries(weights).flatMap(([change, weight]) =>
  Array.from({ length: weight }, () => change as Change),
);

const anyEpisode: fc.Arbitrary<Episode> = fc.record({
  draws: fc.array(anyDraw, { maxLength: 12, size: "max" }),
  runs: fc.oneof(fc.constant("all"), fc.nat(30)),
  change: fc.noBias(fc.constantFrom(...changes)),
  choice: fc.nat(11),
  insists: fc.boolean(),
});

/** Most of these steps allow most changes, so that few histories consist of refusals. */
const commonStep = fc.constantFrom<StepName>("keyBy", "tumbling", "hopping", "latestTable");
const chainOf = (maxLength: number) => fc.array(fc.oneof(commonStep, anyStep), { maxLength });

export const anyHistory: fc.Arbitrary<History> = fc.record({
  trunk: chainOf(2),
  branches: fc.array(fc.record({ depth: fc.nat(2), chain: chainOf(2) }), {
    minLength: 1,
    maxLength: 2,
  }),
  follower: chainOf(2),
  graceMs: fc.constantFrom(0, 3, 12),
  partitions: fc.integer({ min: 1, max: 3 }),
  seed: fc.noShrink(fc.nat()),
  firstBranches: fc.constantFrom(0, 1, 1, 2),
  hasLateRecords: fc.constantFrom(false, false, false, true, false),
  episodes: fc.array(anyEpisode, { minLength: 3, maxLength: 10, size: "max" }),
});

/** Fixes the app and its changes, and leaves the input and the schedule to chance. */
export function historiesOf(
  fixed: Partial<History>,
  script: readonly Change[],
): fc.Arbitrary<History> {
  const draws = fc.array(anyDraw, { minLength: 4, maxLength: 12 });
  const episodes = [...script, "crash" as const].map((change) =>
    fc
      .tuple(anyEpisode, draws)
      .map(([{ runs }, drawn]) => ({ draws: drawn, runs, change, choice: 0, insists: true })),
  );
  const plain = { trunk: [], follower: [], firstBranches: 1, hasLateRecords: false };
  return fc
    .tuple(anyHistory, fc.tuple(...episodes))
    .map(([history, drawn]) => ({ ...history, ...plain, ...fixed, episodes: drawn }));
}
