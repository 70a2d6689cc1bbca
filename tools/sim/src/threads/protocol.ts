import type { SourcePatch } from "./source-patch.ts";
import type { SeedResult } from "../run/run-seed.ts";
import type { Scenario } from "../run/scenario.ts";
import type { RunOptions } from "../run/simulation.ts";

// The messages between a worker thread that runs scenarios and its parent.

/** The function that a runner module exports. */
export type RunScenario = (scenario: Scenario, options: RunOptions) => Promise<SeedResult>;

export interface ThreadOptions {
  /** A module that exports `runScenario`. */
  readonly runnerUrl: string;
  /** The bug to plant before the runner is loaded. */
  readonly mutant: SourcePatch | null;
  /** The files whose branches are counted. */
  readonly branches: RegExp | undefined;
  /** One shared number: the whole seconds of virtual time that the current run has reached. */
  readonly progress: Int32Array;
}

export interface RunRequest {
  readonly scenario: Scenario;
}

export type ThreadMessage =
  { readonly kind: "ready" } | { readonly kind: "ran"; readonly result: SeedResult };
