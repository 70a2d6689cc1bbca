import { rounded } from "../latency.ts";
import type { Step } from "./plan.ts";
import type { Failure, Metrics, Run } from "./results.ts";
import type { Variant } from "./workloads.ts";

/** Measures one workload on one variant, repeatedly. Disposing of it removes what it has kept. */
export interface Runner extends AsyncDisposable {
  run(): Promise<Metrics>;
}

export interface TurnOptions {
  readonly runs: number;
  readonly onProgress: (message: string) => void;
  readonly onFailure: (failure: Failure) => void;
}

const failuresMax = 2;

/**
 * Runs each variant once per round, so that changes in machine speed affect them all equally. A
 * failed run is reported and repeated. A variant that fails twice is left out of the result.
 */
export async function takeTurns(
  step: Step,
  options: TurnOptions,
  runnerOf: (variant: Variant) => Runner,
): Promise<readonly Run[]> {
  const workload = step.workload.name;
  const all = step.variants.map((variant) => {
    return { variant: variant.name, runner: runnerOf(variant), runs: [] as Run[], failures: 0 };
  });
  for (let round = 1; round <= options.runs; round++) {
    for (const series of all) {
      const { variant, runner, runs } = series;
      while (runs.length < round && series.failures < failuresMax) {
        try {
          const exact = Object.entries(await runner.run()) as [string, number][];
          const figures = exact.map(([name, value]) => [name, rounded(value)] as const);
          runs.push({ workload, variant, metrics: Object.fromEntries(figures) });
          const text = figures.map((figure) => figure.join("=")).join(" ");
          options.onProgress(`${workload}, ${variant}: ${text}`);
        } catch (error) {
          series.failures++;
          options.onFailure({ workload, variant, message: messageOf(error) });
        }
      }
    }
  }
  for (const { variant, runner } of all) {
    try {
      await runner[Symbol.asyncDispose]();
    } catch (error) {
      options.onFailure({ workload, variant, message: messageOf(error) });
    }
  }
  return all.flatMap(({ runs }) => (runs.length === options.runs ? runs : []));
}

/** Returns an error's message. If cleaning up failed too, it returns both messages. */
export function messageOf(error: unknown): string {
  if (!(error instanceof SuppressedError)) return (error as Error).message;
  return `${messageOf(error.suppressed)}\n${messageOf(error.error)}`;
}
