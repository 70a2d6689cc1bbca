import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { anyHistory, type Change, type Episode, historiesOf, type History } from "./histories.ts";
import { expectHistoryResults } from "./history-run.ts";
import type { StepName } from "./steps.ts";

const runsFactor = inject("runsFactor");

const app = (trunk: StepName[], chain: StepName[]) => ({
  trunk,
  branches: [{ depth: trunk.length, chain }],
});

interface Script {
  readonly fixed: Partial<History>;
  readonly changes: readonly Change[];
  /** These must happen with every input, so that refusing everything would fail. */
  readonly outcomes: readonly string[];
}

const addedAndRolledBack = (trunk: StepName[], chain: StepName[]): Script => ({
  fixed: { ...app(trunk, chain), firstBranches: 0 },
  changes: ["add or remove", "roll back", "roll back"],
  outcomes: ["add or remove: fill", "roll back: retire", "roll back: catch up"],
});

const scripts: Record<string, Script> = {
  "windows are added and rolled back": addedAndRolledBack([], ["tumbling"]),
  "the same behind a keyBy": addedAndRolledBack(["keyBy"], ["hopping"]),
  "the same with a keyBy of their own": addedAndRolledBack([], ["keyBy", "sessions"]),
  "the same for two windows in a row": addedAndRolledBack([], ["hopping", "tumbling"]),
  "the same behind a latest join": addedAndRolledBack(["latestTable"], ["tumbling"]),
  "the same for timers behind mapAsync": addedAndRolledBack(["mapAsync"], ["timers"]),
  "the same for a join with a new stream": addedAndRolledBack([], ["leftJoin"]),
  "the same for a join with a new table": addedAndRolledBack([], ["latestTable"]),
  "the same for an as-of join behind a new keyBy": addedAndRolledBack(
    [],
    ["keyBy", "changingTable"],
  ),
  "the same for a join of two new keyBys": addedAndRolledBack([], ["keyBy", "rekeyedTable"]),
  "windows behind running windows need a branch of their own": {
    fixed: { ...app(["hopping"], ["tumbling"]), firstBranches: 0 },
    changes: ["expire", "add or remove"],
    outcomes: ["add or remove: refused", "repartition: fill"],
  },
  "a schema gains a field": {
    fixed: app([], []),
    changes: ["change the schema", "roll back", "roll back"],
    outcomes: ["change the schema: keep", "roll back: keep"],
  },
  "windows get another size": {
    fixed: app(["keyBy"], ["tumbling"]),
    changes: ["change an option", "roll back"],
    outcomes: ["change an option: refused", "insist with a reset: fill"],
  },
  "windows are renamed and rebuilt": {
    fixed: app(["keyBy"], ["tumbling"]),
    changes: ["rename", "roll back", "rebuild a store", "rebuild a branch"],
    outcomes: ["rename: fill", "roll back: catch up", "rebuild a branch: fill"],
  },
  "a join is rebuilt together with the keyBy of its table": {
    fixed: app([], ["tumbling", "loopedTable"]),
    changes: ["rebuild a branch", "rename"],
    outcomes: ["rebuild a branch: refused"],
  },
  "a store comes and goes behind windows whose grace period changes": {
    fixed: { ...app(["tumbling"], []), firstBranches: 0 },
    changes: [
      "change the grace period",
      "add or remove",
      "add or remove",
      "change the grace period",
      "add or remove",
    ],
    outcomes: ["change the grace period: keep"],
  },
  "a join comes back after its table has got another grace period": {
    fixed: app([], ["sessionTable"]),
    changes: ["add or remove", "change the grace period", "add or remove"],
    outcomes: ["add or remove: refused", "insisted with success"],
  },
  "the grace period changes while records are late": {
    fixed: { ...app(["keyBy"], ["tumbling"]), hasLateRecords: true },
    changes: [
      "change the grace period",
      "rebuild a branch",
      "roll back",
      "change the grace period",
      "rename",
    ],
    outcomes: ["change the grace period: keep"],
  },
  "the records that a store has missed expire": {
    fixed: app(["keyBy"], ["tumbling"]),
    changes: ["expire", "add or remove", "expire", "roll back"],
    outcomes: ["roll back: refused", "filled after expiry"],
  },
  "a source gains partitions before a keyBy": {
    fixed: app(["keyBy"], ["tumbling"]),
    changes: ["add a partition", "rebuild a branch", "add a partition"],
    outcomes: ["add a partition: keep", "rebuild a branch: fill"],
  },
  "a source gains partitions before a store": {
    fixed: app([], ["tumbling"]),
    changes: ["add a partition", "rename", "add a partition"],
    outcomes: ["add a partition: refused", "repartition: fill", "add a partition: keep"],
  },
  "windows are added and rolled back after the records of open windows have expired": {
    fixed: { trunk: ["tumbling"], branches: [{ depth: 0, chain: ["hopping"] }], firstBranches: 0 },
    changes: ["expire with open windows", "add or remove", "roll back", "roll back"],
    outcomes: ["filled after expiry", "roll back: retire", "roll back: catch up"],
  },
  "a join is replayed after compaction": {
    fixed: app(["latestTable"], ["latestTable", "tumbling"]),
    changes: ["compact", "compact"],
    outcomes: ["compact: fill"],
  },
  "windows move to a second app": {
    fixed: { ...app(["keyBy"], ["tumbling"]), follower: ["tumbling"] },
    changes: ["add or remove", "split", "roll back"],
    outcomes: ["add or remove: retire", "split"],
  },
};

/** The second change of each of these comes before the replay for the first one has begun. */
const overlapping: Record<string, Partial<History> & { steps: [Change, choice: number][] }> = {
  "a new branch changes the watermark of the windows before a store that is filling": {
    branches: [
      { depth: 0, chain: ["timerTable", "tumbling"] },
      { depth: 0, chain: ["mergedTable"] },
    ],
    steps: [
      ["rebuild a store", 5],
      ["add or remove", 1],
    ],
  },
  "an as-of join is replayed together with a sink that reads only its stream": {
    trunk: ["timerTable"],
    branches: [
      { depth: 0, chain: [] },
      { depth: 1, chain: ["keyBy"] },
    ],
    firstBranches: 0,
    steps: [
      ["add or remove", 1],
      ["add or remove", 0],
    ],
  },
};

describe("I139: the results equal a batch computation across deployments", () => {
  test.each(Object.entries(scripts))("%s", async (_, { fixed, changes, outcomes }) => {
    const property = fc.property(historiesOf(fixed, changes), async (history) => {
      expect(await expectHistoryResults(history)).toEqual(expect.arrayContaining([...outcomes]));
    });
    await fc.assert(property, { numRuns: 8 * runsFactor });
  });

  test.each(Object.entries(overlapping))("%s", async (_, { steps, ...fixed }) => {
    const draws = [1, 0, 1, 0, 0, 0].map(
      (source) => ({ source, key: "a", advanceMs: "pause", delayMs: 0 }) as const,
    );
    const episodes = steps.map(
      ([change, choice], index): Episode => ({
        draws,
        change,
        choice,
        runs: index === 0 ? "all" : 0,
        insists: false,
      }),
    );
    const property = fc.property(historiesOf(fixed, []), async (history) => {
      await expectHistoryResults({ ...history, episodes });
    });
    await fc.assert(property, { numRuns: 4 * runsFactor });
  });

  test("any history", async () => {
    const story: string[] = [];
    const property = fc.property(anyHistory, async (history) => {
      story.push(...(await expectHistoryResults(history)));
    });
    const numRuns = 200 * runsFactor;
    await fc.assert(property, { numRuns });
    const countOf = (ending: string) => story.filter((line) => line.endsWith(ending)).length;
    const endings = [": fill", ": catch up", ": retire", ": refused", "in flight", "after expiry"];
    expect(endings.filter((ending) => countOf(ending) < numRuns / 40)).toEqual([]);
    expect(countOf(": accepted")).toBeGreaterThan(3 * countOf(": refused"));
  });
});
