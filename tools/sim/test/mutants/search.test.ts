import { describe, expect, test } from "vitest";
import type { Mutant } from "../../src/mutants/mutant.ts";
import { search, type SearchResult } from "../../src/mutants/search.ts";
import type { Finding } from "../../src/mutants/seed-slice.ts";

function mutantNamed(name: string): Mutant {
  return { name, what: "Something is wrong.", breaks: ["I6"], edits: [] };
}

function findingAt(seed: number | undefined): Promise<Finding | null> {
  return Promise.resolve(seed === undefined ? null : { seed, caughtBy: "I6", text: "lost" });
}

/** The failing seeds by mutant name. Those under "baseline" also fail without a bug. */
type Failing = Readonly<Record<string, readonly number[]>>;

async function searchIn(
  { baseline = [], ...failing }: Failing,
  options: { seedsMax: number; jobs?: number; last?: Record<string, number> },
): Promise<{ result: SearchResult; runs: string[] }> {
  const runs: string[] = [];
  const result = await search({
    mutants: Object.keys(failing).map(mutantNamed),
    seedsMax: options.seedsMax,
    jobs: options.jobs ?? 1,
    runWithMutant: ({ name }, seeds) => {
      runs.push(`${name} ${seeds[0]}..${seeds.at(-1)}`);
      if (name === "stale") return Promise.reject(new Error("the fragment is gone"));
      const all = new Set([...baseline, ...(failing[name] ?? [])]);
      return findingAt(seeds.find((seed) => all.has(seed)));
    },
    runBaseline: (_, seed) => {
      runs.push(`baseline ${seed}`);
      return findingAt(baseline.find((each) => each === seed));
    },
    lastSeeds: new Map(Object.entries(options.last ?? {})),
    nowMs: () => 0,
    onProgress: () => undefined,
  });
  return { result, runs };
}

function outcome({ results }: SearchResult): Record<string, string> {
  return Object.fromEntries(
    results.map(({ mutant, finding, error, seedCount }) => [
      mutant.name,
      error ?? (finding === null ? `survived ${seedCount}` : `seed ${finding.seed}`),
    ]),
  );
}

describe("search", () => {
  test("gives every mutant a short slice before any gets a long one", async () => {
    const { result, runs } = await searchIn({ rare: [140], common: [2] }, { seedsMax: 1_000 });
    expect(outcome(result)).toEqual({ rare: "seed 140", common: "seed 2" });
    expect(runs.join()).toBe("rare 1..100,common 1..100,baseline 2,rare 101..300,baseline 140");
  });

  test("tries the remembered seed first, and continues in the same slice", async () => {
    const options = { seedsMax: 1_000, last: { same: 900, moved: 800 } };
    const { result, runs } = await searchIn({ same: [5, 900], moved: [3] }, options);
    expect(outcome(result)).toEqual({ same: "seed 900", moved: "seed 3" });
    expect(runs).toEqual(["same 900..99", "baseline 900", "moved 800..99", "baseline 3"]);
  });

  test("runs a survivor up to the highest seed and no further", async () => {
    const options = { seedsMax: 350, last: { survivor: 999 } };
    const { result, runs } = await searchIn({ survivor: [999] }, options);
    expect(outcome(result)).toEqual({ survivor: "survived 350" });
    expect(runs).toEqual(["survivor 1..100", "survivor 101..300", "survivor 301..350"]);
    expect(result.baselineFailures).toEqual([]);
  });

  test("does not count a seed that also fails without the bug, and reports it once", async () => {
    const { result } = await searchIn({ baseline: [4], a: [7], b: [9] }, { seedsMax: 10 });
    expect(outcome(result)).toEqual({ a: "seed 7", b: "seed 9" });
    expect(result.baselineFailures).toEqual([
      { seed: 4, caughtBy: "I6", text: "lost", focusOf: null },
    ]);
  });

  test("reports a mutant that cannot run, and continues with the others", async () => {
    const { result, runs } = await searchIn({ stale: [], rare: [120] }, { seedsMax: 130 });
    expect(outcome(result)).toEqual({ stale: "the fragment is gone", rare: "seed 120" });
    expect(runs).toEqual(["stale 1..100", "rare 1..100", "rare 101..130", "baseline 120"]);
  });

  test("finds the same seeds with several jobs", async () => {
    const { result } = await searchIn({ a: [12], b: [3], c: [] }, { seedsMax: 20, jobs: 3 });
    expect(outcome(result)).toEqual({ a: "seed 12", b: "seed 3", c: "survived 20" });
  });
});
