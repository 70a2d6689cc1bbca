import { expect, inject, test } from "vitest";
import { CrashScenario } from "./durability-model.ts";

const seeds = Array.from({ length: 30 * inject("runsFactor") }, (_, i) => inject("seed") + i);
/** In these runs, a checkpoint's sync is in flight during a truncation that it does not cover. */
const seedsOfRareRaces = [4128];

test("after any crash, each log is a prefix that contains all durable records", async () => {
  const seen = new Set<string>();
  for (const seed of [...seeds, ...seedsOfRareRaces]) {
    const scenario = new CrashScenario(seed, {
      hasGaps: seed % 2 === 1,
      isCleaned: seed % 3 === 2,
      syncsDirectly: seed % 5 < 2,
      expiresOften: seed % 7 < 3,
    });
    try {
      await scenario.run(3);
    } catch (error) {
      throw new Error(`seed ${seed}: ${error instanceof Error ? error.stack : String(error)}`, {
        cause: error,
      });
    }
    for (const each of scenario.seen) seen.add(each);
  }
  expect([...seen].toSorted()).toEqual([
    "all expired",
    "append too large for the journal",
    "cleaned",
    "crash during recovery",
    "deletion",
    "durability switched",
    "epoch",
    "gap",
    "kill",
    "power loss",
    "reset",
    "truncation",
  ]);
});
