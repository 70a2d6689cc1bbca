// Fresh seeds of deployments.full.test.ts have found these histories.

import { expect, test } from "vitest";
import type { Episode } from "./histories.ts";
import { expectHistoryResults } from "./history-run.ts";

const app = { follower: [], graceMs: 0, firstBranches: 1, hasLateRecords: false } as const;
const draw = { source: 0, key: "a", advanceMs: 0, delayMs: 0 } as const;

function episode(
  draws: Episode["draws"],
  runs: Episode["runs"],
  change: Episode["change"],
): Episode {
  return { draws, runs, change, choice: 0, insists: change !== "compact" };
}

test("a table that is compacted during its load still has every row", async () => {
  const draws = [
    { ...draw, key: "e" },
    { ...draw, advanceMs: "pause" },
    { ...draw, key: "d" },
  ] as const;
  await expectHistoryResults({
    ...app,
    trunk: ["tumbling"],
    branches: [{ depth: 1, chain: ["latestTable"] }],
    partitions: 2,
    seed: 2,
    episodes: [episode(draws, 18, "compact")],
  });
});

test("the replay of an as-of join survives a crash after its table has caught up", async () => {
  const [later, row] = [
    { ...draw, advanceMs: 1 },
    { ...draw, source: 1 },
  ];
  const story = await expectHistoryResults({
    ...app,
    trunk: [],
    branches: [{ depth: 0, chain: ["sessionTable"] }],
    partitions: 1,
    seed: 1225207294,
    episodes: [
      episode([draw, later, draw, later, row], "all", "add or remove"),
      episode(
        Array.from({ length: 9 }, () => draw),
        0,
        "change the grace period",
      ),
      episode([row, draw, row, draw], 3, "add or remove"),
      episode([draw, draw, draw, draw], 13, "crash"),
    ],
  });
  expect(story).toContain("insist with a new sink: fill");
});
