/** When a broker sampled its counters. They restart at zero whenever the broker starts. */
interface SampleTime {
  readonly startTimeMs: number;
  readonly uptimeMs: number;
}

/** Two samples of one broker, from which a rate can be computed. */
export interface Interval<Sample> {
  readonly before: Sample;
  readonly after: Sample;
  readonly seconds: number;
}

/** Returns null if a sample is missing, the broker restarted in between, or no time has passed. */
export function intervalBetween<Sample extends SampleTime>(
  before: Sample | null | undefined,
  after: Sample | null,
): Interval<Sample> | null {
  if (!before || !after || before.startTimeMs !== after.startTimeMs) return null;
  const seconds = (after.uptimeMs - before.uptimeMs) / 1000;
  return seconds > 0 ? { before, after, seconds } : null;
}
