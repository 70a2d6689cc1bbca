/** Thrown when an invariant does not hold: a bug in this program, never a user's mistake. */
export class AssertionError extends Error {
  override readonly name = "AssertionError";
}

/**
 * Throws AssertionError if an invariant is broken, which normally ends the process. Errors that a
 * correct program can encounter (bad input, a lost race, a full disk) are values or typed errors
 * instead. Only quorum recovery catches this error, so that it can use the entries of a log up to
 * the one that fails.
 *
 * On the data path, pass an interpolated message as a function, so that the string is built only if
 * the assertion fails.
 */
export function assert(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throw new AssertionError(typeof message === "string" ? message : message());
}

/** Marks the end of an exhaustive switch, so that a forgotten case fails to compile. */
export function unreachable(value: never): never {
  throw new AssertionError(`unreachable: ${JSON.stringify(value)}`);
}
