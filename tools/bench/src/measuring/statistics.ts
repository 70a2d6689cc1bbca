import { type Metric, ownSide, type Samples } from "./row.ts";

/** A geometric mean. */
export interface Estimate {
  readonly mean: number;
  /** The standard error as a fraction of the mean, or null if there is only one value. */
  readonly error: number | null;
}

/** One metric of one side, over all rounds. */
export interface Summary {
  readonly side: string;
  readonly value: number;
  /** The first side's figure over this side's. It is null for the first side, a peak or a zero. */
  readonly ratio: Estimate | null;
}

/**
 * Summarizes a metric for each side that has it, beginning with our own. The samples of a round
 * share their clusters and so their luck. With several rounds, the error therefore comes from the
 * spread between rounds, and only with a single round from the spread between samples.
 */
export function summarize(
  rounds: readonly Samples[],
  key: string,
  { isPeak = false }: Pick<Metric, "isPeak"> = {},
): readonly Summary[] {
  const sides = Object.keys(rounds[0] ?? {}).toSorted(
    (a, b) => Number(b === ownSide) - Number(a === ownSide),
  );
  const series = sides.flatMap((side) => {
    const byRound = rounds.map((round) => (round[side] ?? []).flatMap((each) => each[key] ?? []));
    if (byRound.some(({ length }) => length === 0)) return [];
    const independent = rounds.length === 1 ? byRound.flat() : byRound.map(geometricMean);
    const value = isPeak ? Math.max(...byRound.flat()) : geometricMean(independent);
    return [{ side, value, independent }];
  });
  const [ours] = series;
  return series.map(({ side, value, independent }) => {
    if (ours === undefined || side === ours.side || isPeak || value * ours.value === 0) {
      return { side, value, ratio: null };
    }
    const ratios = ours.independent.map((own, index) => own / (independent[index] as number));
    return { side, value, ratio: estimateOf(ratios) };
  });
}

/** Returns the geometric mean of positive values, with its standard error. */
export function estimateOf(values: readonly number[]): Estimate {
  const mean = geometricMean(values);
  const { length } = values;
  if (length < 2) return { mean, error: null };
  const squares = values.reduce((sum, value) => sum + Math.log(value / mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (length - 1) / length) };
}

function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
}

/** Returns the value below which this fraction of the values lies. Throws if there are none. */
export function percentileOf(values: readonly number[], fraction: number): number {
  const sorted = Float64Array.from(values).sort();
  const value = sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))];
  if (value === undefined) throw new Error("Cannot take a percentile of no values");
  return value;
}
