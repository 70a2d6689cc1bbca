// This file warms up a cluster, so that the JIT has compiled its hot paths before it is measured.

import type { Load } from "./workloads.ts";

export interface WarmUpOptions {
  readonly loads: readonly Load[];
  /** No load starts after this time, which includes creating and deleting the topics. */
  readonly secondsMax: number;
  /** Runs a load for the given seconds, and resolves with its records per second. */
  readonly rateOf: (load: Load, seconds: number) => Promise<number>;
  readonly nowMs: () => number;
}

export interface WarmUpResult {
  readonly seconds: number;
  /** False if the time ran out before the rates had stopped rising. */
  readonly hasSettled: boolean;
}

const loadSeconds = 3;
/** A rate counts as rising if it exceeds the best earlier rate of its load by this factor. */
const risingFactor = 1.05;
/** One round without a rise may be noise, so the warm-up needs this many in a row. */
const flatRoundsMin = 2;

/** Repeats the loads until none of their rates rises any more, or until the time has run out. */
export async function warmUp(options: WarmUpOptions): Promise<WarmUpResult> {
  const { loads, secondsMax, rateOf, nowMs } = options;
  const startedMs = nowMs();
  const elapsedSeconds = (): number => (nowMs() - startedMs) / 1000;
  const bestRates = new Map<Load, number>();
  let flatRounds = 0;
  while (flatRounds < flatRoundsMin) {
    flatRounds++;
    for (const load of loads) {
      if (elapsedSeconds() >= secondsMax) {
        return { seconds: Math.round(elapsedSeconds()), hasSettled: false };
      }
      const rate = await rateOf(load, loadSeconds);
      const best = bestRates.get(load) ?? 0;
      if (rate > best * risingFactor) flatRounds = 0;
      bestRates.set(load, Math.max(best, rate));
    }
  }
  return { seconds: Math.round(elapsedSeconds()), hasSettled: true };
}
