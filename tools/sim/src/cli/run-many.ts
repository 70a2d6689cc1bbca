import { UsageError } from "@sordini/toolkit/flags";
import { drawProfileScenario } from "../run/profiles.ts";
import type { SeedResult } from "../run/run-seed.ts";
import { type PoolOptions, runSeeds } from "../threads/seed-pool.ts";
import type { SeedThreadOptions } from "../threads/seed-thread.ts";
import { BranchTally } from "./branches.ts";
import type { ManyOptions } from "./options.ts";
import { type SimReport, Tally } from "./tally.ts";

export interface ManyContext extends SeedThreadOptions {
  /** Receives an occasional line of progress. */
  readonly onProgress: (line: string) => void;
}

const progressEveryMs = 10_000;

/** Runs many seeds on worker threads and returns a summary. */
export async function runMany(options: ManyOptions, context: ManyContext): Promise<SimReport> {
  const startCpu = process.cpuUsage();
  const tally = new Tally(options.from);
  const { branches } = options;
  const branchTally = new BranchTally();
  const hashes = new Map<number, string>();
  const progress = new Progress(options, context);
  const draw = (seed: number) => drawProfileScenario(seed, options.profile);
  const pool = { ...context, jobs: options.jobs, draw };
  await runSeeds(seedsOf(options), {
    ...pool,
    branches,
    onResult: (result) => {
      tally.add(result);
      if (result.blocks !== undefined) {
        branchTally.add(result.blocks);
        if (branchTally.isEmpty) {
          throw new UsageError(`--branches ${branches?.source}: the simulator loads no such file`);
        }
      }
      if (options.twice) hashes.set(result.seed, result.hash);
      progress.add(result);
    },
  });
  if (options.twice) {
    await runAgain(hashes, { ...pool, tally, progress });
  }
  const { user, system } = process.cpuUsage(startCpu);
  const report = tally.report((user + system) / 1_000);
  return branches ? { ...report, rareBranches: branchTally.rareBranches() } : report;
}

interface RepeatOptions extends Omit<PoolOptions, "onResult"> {
  readonly tally: Tally;
  readonly progress: Progress;
}

/** Repeats the seeds on new threads in reverse order, to detect state that leaks between runs. */
async function runAgain(
  hashes: ReadonlyMap<number, string>,
  options: RepeatOptions,
): Promise<void> {
  await runSeeds([...hashes.keys()].toReversed(), {
    ...options,
    onResult: (result) => {
      options.progress.add(result);
      options.tally.addRepeated(result, hashes.get(result.seed) ?? "");
    },
  });
}

function* seedsOf({ from, to, minutes }: ManyOptions): Generator<number> {
  const endMs = minutes === null ? Infinity : performance.now() + minutes * 60_000;
  for (let seed = from; seed <= (to ?? Infinity); seed++) {
    if (performance.now() >= endMs) return;
    yield seed;
  }
}

class Progress {
  readonly #total: number | null;
  readonly #onProgress: (line: string) => void;
  #runs = 0;
  #violations = 0;
  #lastMs = performance.now();

  constructor({ from, to, twice }: ManyOptions, { onProgress }: ManyContext) {
    this.#total = to === null ? null : (to - from + 1) * (twice ? 2 : 1);
    this.#onProgress = onProgress;
  }

  add({ seed, violation }: SeedResult): void {
    this.#runs += 1;
    if (violation !== null) {
      this.#violations += 1;
      this.#onProgress(`seed ${seed}: ${violation.invariant}`);
    }
    if (performance.now() - this.#lastMs < progressEveryMs) return;
    this.#lastMs = performance.now();
    const of = this.#total === null ? "" : ` of ${this.#total}`;
    this.#onProgress(`${this.#runs}${of} runs, ${this.#violations} violations`);
  }
}
