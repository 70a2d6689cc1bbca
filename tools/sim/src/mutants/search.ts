import pLimit from "p-limit";
import type { Mutant } from "./mutant.ts";
import type { Finding } from "./seed-slice.ts";

export interface MutantResult {
  readonly mutant: Mutant;
  /** The violation of a seed that passes without the bug, or null if the mutant has survived. */
  readonly finding: Finding | null;
  /** Why the mutant cannot be run, for example a stale fragment. Null if it can. */
  readonly error: string | null;
  /** The number of seeds that were run with the bug. */
  readonly seedCount: number;
  /** The real time of those runs, including thread starts. */
  readonly elapsedMs: number;
}

export interface SearchResult {
  /** The results, in the order of the mutants. */
  readonly results: readonly MutantResult[];
  /** The violations that also occur without a planted bug, and therefore indicate a real one. */
  readonly baselineFailures: readonly BaselineFailure[];
}

export interface BaselineFailure extends Finding {
  /** The mutant whose focus selected the scenario, or null for an ordinary scenario. */
  readonly focusOf: string | null;
}

export interface SearchOptions {
  readonly mutants: readonly Mutant[];
  /** The highest seed to try. */
  readonly seedsMax: number;
  /** The seed that last caught each mutant, by name. It is tried first. */
  readonly lastSeeds: ReadonlyMap<string, number>;
  /** The number of mutants that run in parallel. */
  readonly jobs: number;
  /** Runs the seeds with the bug, up to the first violation. Rejects if the mutant cannot run. */
  readonly runWithMutant: (mutant: Mutant, seeds: readonly number[]) => Promise<Finding | null>;
  /** Runs the mutant's scenario for a seed without the bug. */
  readonly runBaseline: (mutant: Mutant, seed: number) => Promise<Finding | null>;
  readonly nowMs: () => number;
  /** Called after each slice of seeds. */
  readonly onProgress: (result: MutantResult) => void;
}

/** Each slice costs a thread start, so the first one is large enough for nearly all bugs. */
const firstSliceSeeds = 100;

/**
 * Searches for a seed that catches each mutant, which means that it fails with the bug and passes
 * without it. The seeds are run in rounds of doubling size, so that a bug that is hard to find does
 * not delay the others.
 */
export async function search(options: SearchOptions): Promise<SearchResult> {
  const failures = new Map<string, BaselineFailure>();
  const onBaselineFailure = (failure: BaselineFailure) =>
    failures.set(`${failure.focusOf} ${failure.seed}`, failure);
  const searches = options.mutants.map(
    (mutant) => new MutantSearch(mutant, options, onBaselineFailure),
  );
  const limit = pLimit(options.jobs);
  for (let count = firstSliceSeeds; searches.some(({ isOver }) => !isOver); count *= 2) {
    await limit.map(searches, (each) => each.runNext(count));
  }
  return {
    results: searches.map(({ result }) => result),
    baselineFailures: [...failures.values()],
  };
}

class MutantSearch {
  result: MutantResult;
  readonly #options: SearchOptions;
  readonly #onBaselineFailure: (failure: BaselineFailure) => void;
  /** All seeds, in the order in which they are tried. */
  readonly #seeds: readonly number[];

  constructor(
    mutant: Mutant,
    options: SearchOptions,
    onBaselineFailure: (failure: BaselineFailure) => void,
  ) {
    this.result = { mutant, finding: null, error: null, seedCount: 0, elapsedMs: 0 };
    this.#options = options;
    this.#onBaselineFailure = onBaselineFailure;
    const all = Array.from({ length: options.seedsMax }, (_, i) => i + 1);
    const last = options.lastSeeds.get(mutant.name) ?? 1;
    this.#seeds = last > options.seedsMax ? all : [...new Set([last, ...all])];
  }

  get isOver(): boolean {
    const { finding, error, seedCount } = this.result;
    return finding !== null || error !== null || seedCount === this.#seeds.length;
  }

  /** Runs the next `count` seeds, or stops at the first one that catches the mutant. */
  async runNext(count: number): Promise<void> {
    const end = this.result.seedCount + count;
    while (!this.isOver && this.result.seedCount < end) {
      try {
        await this.#runSlice(this.#seeds.slice(this.result.seedCount, end));
      } catch (error) {
        this.result = { ...this.result, error: (error as Error).message };
      }
      this.#options.onProgress(this.result);
    }
  }

  async #runSlice(seeds: readonly number[]): Promise<void> {
    const { runWithMutant, runBaseline, nowMs } = this.#options;
    const { mutant, seedCount, elapsedMs } = this.result;
    const startedMs = nowMs();
    const finding = await runWithMutant(mutant, seeds);
    const spentMs = nowMs() - startedMs;
    const baseline = finding === null ? null : await runBaseline(mutant, finding.seed);
    if (baseline !== null) {
      const focusOf = (mutant.focus ?? mutant.profile) === undefined ? null : mutant.name;
      this.#onBaselineFailure({ ...baseline, focusOf });
    }
    this.result = {
      ...this.result,
      finding: baseline === null ? finding : null,
      seedCount: seedCount + (finding === null ? seeds.length : seeds.indexOf(finding.seed) + 1),
      elapsedMs: elapsedMs + spentMs,
    };
  }
}
