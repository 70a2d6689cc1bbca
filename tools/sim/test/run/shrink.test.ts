import { assert, property, boolean, func, integer, nat, uniqueArray } from "fast-check";
import { describe, expect, test } from "vitest";
import type { Action } from "../../src/faults/fault.ts";
import { drawScenario, type Scenario } from "../../src/run/scenario.ts";
import { shrink, type ShrinkOptions } from "../../src/run/shrink.ts";

const plenty = { runsMax: 10_000, eventsMax: Infinity };

/** Returns a scenario whose actions have the seeds 0 to count - 1. */
function scenarioWith(count: number): Scenario {
  const actions = Array.from({ length: count }, (_, i): Action => {
    return { atMs: 10 * i, fault: "kill", seed: i };
  });
  return { ...drawScenario(1), faultsMs: 10_000, actions };
}

/** Returns an attempt that fails exactly if the actions with all these seeds are present. */
function failsWith(needed: readonly number[]): ShrinkOptions["attempt"] {
  return async ({ actions }) => {
    const seeds = new Set(actions.map((action) => action.seed));
    return { isSame: needed.every((each) => seeds.has(each)), events: 100 };
  };
}

function seedsOf({ actions }: Scenario): number[] {
  return actions.map(({ seed }) => seed);
}

describe("shrink", () => {
  test("finds exactly the necessary actions", async () => {
    const needed = uniqueArray(nat(79), { maxLength: 5 });
    await assert(
      property(needed, integer({ min: 80, max: 120 }), async (seeds, count) => {
        const attempt = failsWith(seeds);
        const shrunk = await shrink(scenarioWith(count), { attempt, ...plenty });
        expect(seedsOf(shrunk.scenario)).toEqual(seeds.toSorted((a, b) => a - b));
        expect(shrunk.isMinimal).toBe(true);
      }),
    );
  });

  test("finds two actions among a thousand in far fewer runs", async () => {
    const attempt = failsWith([17, 940]);
    const shrunk = await shrink(scenarioWith(1_000), { attempt, ...plenty });
    expect(seedsOf(shrunk.scenario)).toEqual([17, 940]);
    expect(shrunk.runs).toBeLessThan(150);
  });

  test("leaves no action that could be removed, for any failure condition", async () => {
    const rule = func(boolean());
    await assert(
      property(rule, async (isFailing) => {
        const attempt = async (candidate: Scenario) => {
          const seeds = seedsOf(candidate);
          return { isSame: seeds.length > 3 || isFailing(seeds), events: 1 };
        };
        const { scenario } = await shrink(scenarioWith(12), { attempt, ...plenty });
        for (const [i] of scenario.actions.entries()) {
          const trial = await attempt({ ...scenario, actions: scenario.actions.toSpliced(i, 1) });
          expect(trial.isSame).toBe(false);
        }
      }),
    );
  });

  test("minimizes the cluster and the workload, and keeps them consistent", async () => {
    const attempt = async ({ shape, actions }: Scenario) => ({
      isSame: shape.brokers >= 2 && shape.readers >= 1 && actions.length >= 1,
      events: 1,
    });
    const { scenario } = await shrink(scenarioWith(30), { attempt, ...plenty });
    expect(scenario.shape).toMatchObject({
      controllers: 1,
      brokers: 2,
      partitions: 1,
      replicationFactor: 1,
      minInsync: 1,
      producers: 0,
      readers: 1,
      recordsPerBatchMax: 1,
      raftLoss: 0,
    });
    expect(scenario.faultsMs).toBe(1);
  });

  test("returns its best result so far when it reaches a limit", async () => {
    const attempt = failsWith([3, 50]);
    const byRuns = await shrink(scenarioWith(100), { ...plenty, attempt, runsMax: 12 });
    expect(byRuns).toMatchObject({ runs: 12, isMinimal: false });
    expect(seedsOf(byRuns.scenario)).toEqual(expect.arrayContaining([3, 50]));
    const byEvents = await shrink(scenarioWith(100), { ...plenty, attempt, eventsMax: 450 });
    expect(byEvents).toMatchObject({ runs: 5, isMinimal: false });
  });
});
