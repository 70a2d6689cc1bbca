import { expect, inject, test } from "vitest";
import { workerSituations } from "../../src/checkers/workers/coverage.ts";
import { drawProfileScenario } from "../../src/run/profiles.ts";
import { SeedThread } from "../../src/threads/seed-thread.ts";

const seedsMax = 100;
const options = { timeout: 600_000, retry: 0 };

test(
  "queue workers keep their rules in seeds that cover every situation",
  options,
  async (context) => {
    const thread = new SeedThread();
    context.onTestFinished(() => thread.close());
    let missing: readonly string[] = workerSituations;
    for (let index = 0; index < seedsMax && missing.length > 0; index++) {
      const seed = inject("seed") + index;
      const { violation, counts } = await thread.run(drawProfileScenario(seed, "workers"));
      expect(violation, `--profile workers --seed ${seed}`).toBeNull();
      missing = missing.filter((name) => !(name in counts));
    }
    expect(missing).toEqual([]);
  },
);
