import { InvariantViolation } from "../checkers/cluster-view.ts";

export interface FoundViolation {
  /** I1 to I71, L1 to L15, the name of a checker, or "crash". */
  readonly invariant: string;
  readonly text: string;
}

/** Converts an error that ended a run into a violation. */
export function violationOf(error: unknown): FoundViolation {
  if (error instanceof InvariantViolation) {
    const { invariant, message } = error;
    return { invariant, text: message.slice(`${invariant}: `.length) };
  }
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const named = /\b(I\d+|L\d+)\b/.exec(error instanceof Error ? error.message : text);
  return { invariant: named?.[1] ?? "crash", text };
}
