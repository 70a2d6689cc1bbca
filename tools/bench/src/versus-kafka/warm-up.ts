// This file warms up a cluster, so that the JIT has compiled its hot paths before it is measured.

import { rounded } from "../latency.ts";

/** On two cores, Kafka's rates kept rising for this long, with pauses that looked like the end. */
export const kafkaWarmUpSecondsMin = 300;

export interface WarmUpOptions {
  readonly secondsMin: number;
  /** No round starts after this time, which includes creating and deleting the topics. */
  readonly secondsMax: number;
  /** Runs each load once. Resolves with their rates in a fixed order, and null for a failure. */
  readonly runRound: () => Promise<Rates>;
  readonly nowMs: () => number;
}

type Rates = readonly (number | null)[];

export interface WarmUpResult {
  readonly seconds: number;
  /** False if the time ran out before the rates had stopped rising. */
  readonly hasSettled: boolean;
  /** The speed of each round, as a multiple of the first round's. */
  readonly speeds: readonly number[];
}

const risingFactor = 1.05;

/**
 * Repeats the loads until the last two rounds were at most 5 % faster than the best two consecutive
 * rounds before them. Single rates vary too much for that test, so the speed of a round is the
 * geometric mean of its rates. Throws once every load has failed.
 */
export async function warmUp(options: WarmUpOptions): Promise<WarmUpResult> {
  const { secondsMin, secondsMax, runRound, nowMs } = options;
  const startedMs = nowMs();
  const rounds: Rates[] = [];
  for (;;) {
    const seconds = Math.floor((nowMs() - startedMs) / 1000);
    const speeds = speedsOf(rounds);
    const pairs = speeds.slice(1).map((speed, index) => speed + (speeds[index] as number));
    const hasSettled = (pairs.at(-1) ?? 0) <= risingFactor * Math.max(...pairs.slice(0, -2));
    if (seconds >= (hasSettled ? secondsMin : secondsMax)) return { seconds, hasSettled, speeds };
    rounds.push(await runRound());
  }
}

/** A load that has failed in any round is left out of all rounds, so that they stay comparable. */
function speedsOf(rounds: readonly Rates[]): readonly number[] {
  const means = rounds.map((all) => {
    const rates = all.filter((_, load) => rounds.every((round) => round[load] !== null));
    if (rates.length === 0) throw new Error("Every load of the warm-up has failed");
    return (rates as number[]).reduce((mean, rate) => mean * rate ** (1 / rates.length), 1);
  });
  return means.map((mean) => rounded(mean / (means[0] as number)));
}
