// The library does not yet equal a batch computation in these cases. All of them need an operator
// that depends on the exact order of its input. `batch.test.ts` keeps an example of each, and fails
// once the library gets it right, so that its entry here is then removed.

import type { Case } from "./property.ts";
import { type StepName, steps } from "./steps.ts";

export type KnownGap =
  | "a result is emitted after its own time"
  | "a producer lags behind a join with a table"
  | "an unconfirmed jump precedes earlier timers"
  | "only some inputs of a processor are repartitioned";

const delayingSteps: readonly StepName[] = [
  "tumbling",
  "hopping",
  "sessions",
  "timers",
  "silence",
  "leftJoin",
  "leftJoinRekeyed",
];
const maxJumpMs = 15 * 60_000;

export function knownGapOf({
  chain,
  lags,
  pauseMs,
}: Pick<Case, "chain" | "lags" | "pauseMs">): KnownGap | null {
  for (const [index, step] of chain.entries()) {
    if (!steps[step].needsOrder) continue;
    const earlier = chain.slice(0, index);
    if (earlier.some((each) => delayingSteps.includes(each))) {
      return "a result is emitted after its own time";
    }
    if (step === "changingTable") {
      if (lags !== null) return "a producer lags behind a join with a table";
      continue;
    }
    if (pauseMs > maxJumpMs) return "an unconfirmed jump precedes earlier timers";
    const sinceKeyBy = earlier.includes("keyBy") ? earlier.slice(earlier.lastIndexOf("keyBy")) : [];
    if (sinceKeyBy.some((each) => steps[each].reads === "stream")) {
      return "only some inputs of a processor are repartitioned";
    }
  }
  return null;
}
