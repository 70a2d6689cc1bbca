import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import {
  type Case,
  type Disturbance,
  type Fate,
  type Outcome,
  runDisturbed,
  runUndisturbed,
} from "./runs.ts";

/**
 * Runs a case once for each move and each of that move's fates, with a crash at that move, and
 * expects every run to commit what the undisturbed run commits. Returns that outcome.
 */
export async function expectLawAtEveryMove(
  subject: Case,
  timing: Omit<Disturbance, "crashes">,
  fatesAt: (move: number) => readonly Fate[],
): Promise<Outcome> {
  const expected = await runUndisturbed(subject);
  const moveCount = await expectOutcome(subject, { ...timing, crashes: new Map() }, expected);
  for (let move = 0; move < moveCount; move++) {
    for (const fate of fatesAt(move)) {
      await expectOutcome(subject, { ...timing, crashes: new Map([[move, fate]]) }, expected);
    }
  }
  return expected;
}

/** Returns the number of moves that the run took. */
export async function expectOutcome(
  subject: Case,
  disturbance: Disturbance,
  expected: Outcome,
): Promise<number> {
  const { outcome, moveCount } = await runDisturbed(subject, disturbance);
  try {
    // Node's comparison is much faster than vitest's.
    deepStrictEqual(outcome, expected);
  } catch (cause) {
    throw new Error(`The results differ with ${inspect(disturbance)}`, { cause });
  }
  return moveCount;
}
