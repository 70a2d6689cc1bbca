import type { SeedResult } from "../run/run-seed.ts";
import { drawScenario, type Scenario } from "../run/scenario.ts";
import { SeedThread, type SeedThreadOptions } from "./seed-thread.ts";

export interface PoolOptions extends SeedThreadOptions {
  /** The number of threads. Each runs one seed at a time. */
  readonly jobs: number;
  /** Returns the scenario of a seed. Default: `drawScenario`. */
  readonly draw?: (seed: number) => Scenario;
  /** Called in the order in which runs finish. */
  readonly onResult: (result: SeedResult) => void;
}

/** Runs the seeds on a pool of threads. The iterable is consumed lazily. */
export async function runSeeds(seeds: Iterable<number>, options: PoolOptions): Promise<void> {
  const { jobs, draw = drawScenario, onResult } = options;
  const queue = seeds[Symbol.iterator]();
  const lanes = Array.from({ length: jobs }, async () => {
    const thread = new SeedThread(options);
    try {
      for (let next = queue.next(); next.done !== true; next = queue.next()) {
        onResult(await thread.run(draw(next.value)));
      }
    } finally {
      await thread.close();
    }
  });
  await Promise.all(lanes);
}
