import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import {
  type Case,
  type FaultPlan,
  type DiskState,
  type Outcome,
  runWithFaults,
  runWithoutFaults,
} from "./runs.ts";

/**
 * Runs a case with a crash in place of each action in turn, once for each of that action's disk
 * states. It expects every run to commit what the run without faults commits. Returns that outcome.
 */
export async function expectSameResultsAfterEachCrash(
  subject: Case,
  timing: Omit<FaultPlan, "crashes">,
  diskStatesAt: (action: number) => readonly DiskState[],
): Promise<Outcome> {
  const expected = await runWithoutFaults(subject);
  const actionCount = await expectOutcome(subject, { ...timing, crashes: new Map() }, expected);
  for (let action = 0; action < actionCount; action++) {
    for (const diskState of diskStatesAt(action)) {
      await expectOutcome(
        subject,
        { ...timing, crashes: new Map([[action, diskState]]) },
        expected,
      );
    }
  }
  return expected;
}

/** Returns the number of actions that the run took. */
export async function expectOutcome(
  subject: Case,
  faultPlan: FaultPlan,
  expected: Outcome,
): Promise<number> {
  const { outcome, actionCount } = await runWithFaults(subject, faultPlan);
  try {
    // Node's comparison is much faster than vitest's.
    deepStrictEqual(outcome, expected);
  } catch (cause) {
    throw new Error(`The results differ with ${inspect(faultPlan)}`, { cause });
  }
  return actionCount;
}
