/** An error that the user can fix. The message says what is wrong and what to do. */
export class MirrorError extends Error {
  override readonly name = "MirrorError";
}

/** Returns an error that is meant for the user, and throws any other, which is a bug. */
export function asMirrorError(error: unknown): MirrorError {
  if (error instanceof MirrorError) return error;
  throw error;
}

/** Throws an AggregateError with one MirrorError for each problem, unless there is none. */
export function refuseIfAny(problems: readonly string[]): void {
  if (problems.length > 0) throw new AggregateError(problems.map((text) => new MirrorError(text)));
}
