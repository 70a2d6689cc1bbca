export interface Outcome {
  /** The number of different jobs whose handler has returned. */
  readonly succeeded: number;
  readonly dead: number;
  readonly starts: number;
}

/**
 * Compares two outcomes by their distance from the ideal one: first in jobs that have succeeded,
 * then in dead jobs, and then in starts. For example, starting a healthy job once more is better
 * than declaring it dead.
 */
export function verdictOf(outcomes: Readonly<Record<"ours" | "theirs" | "ideal", Outcome>>) {
  const { ours, theirs, ideal } = outcomes;
  for (const count of ["succeeded", "dead", "starts"] as const) {
    const excess = Math.abs(ours[count] - ideal[count]) - Math.abs(theirs[count] - ideal[count]);
    if (excess !== 0) return excess > 0 ? "WORSE" : "better";
  }
  return "equal";
}
