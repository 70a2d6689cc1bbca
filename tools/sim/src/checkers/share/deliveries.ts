import type { Millis } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import type { Delivery, SentAcknowledgement, ShareHistory, ShareTruth } from "./history.ts";

/** The error of the time that replaces a wrong clock. Faults delay the heartbeats that carry it. */
const correctedClockErrorMs = 30_000;

/** Checks each delivery against the log (I89) and the confirmations before it (I87, I88). */
export function checkDeliveries(history: ShareHistory, { jobs }: ShareTruth): void {
  const acknowledgements = Map.groupBy(history.acknowledgements, ({ offset }) => offset);
  for (const delivery of history.deliveries) {
    const { offset, value, sentAtMs, receivedAtMs } = delivery;
    const violation = (invariant: string, text: string) =>
      new InvariantViolation(
        invariant,
        `${history.name} got ${offset} at ${receivedAtMs}, ${text}`,
      );
    const job = jobs.get(offset);
    if (job === undefined) throw violation("I89", "which is not a replicated record");
    if (value === null ? job.isCommitted && !job.isSuperseded : value !== job.value) {
      throw violation("I89", `with the value ${value} instead of ${job.value}`);
    }
    if (value !== null && history.rules.readsCommitted && !job.isCommitted) {
      throw violation("I89", "whose transaction has not committed");
    }
    for (const earlier of acknowledgements.get(offset) ?? []) {
      const { type, outcome, delayMs } = earlier;
      if (typeof outcome !== "number" || outcome > sentAtMs) continue;
      if (type === "accept" || type === "reject") {
        throw violation("I87", `although its ${type} was confirmed at ${outcome}`);
      }
      if (type === "release" && receivedAtMs - earlier.sentAtMs < waitMsMin(earlier, delivery)) {
        throw violation("I88", `although it was released at ${earlier.sentAtMs} for ${delayMs} ms`);
      }
    }
  }
}

/** A leader waits on its monotonic clock. Only a stored due time depends on wall clocks. */
function waitMsMin({ delayMs, stateEpoch }: SentAcknowledgement, delivery: Delivery): Millis {
  const { clockFault, clockRateMax } = delivery;
  if (stateEpoch === delivery.stateEpoch) {
    return clockFault === "undetectable" ? delayMs / clockRateMax : delayMs;
  }
  // Wall clocks count whole milliseconds.
  return (
    delayMs - { none: 1, detectable: correctedClockErrorMs, undetectable: delayMs }[clockFault]
  );
}
