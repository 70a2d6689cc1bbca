import type { Millis } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import type { Delivery, SentAcknowledgement, ShareHistory, ShareTruth } from "./history.ts";

/**
 * How far off the cluster's time may be on a broker that uses it instead of its own wrong clock.
 * The time arrives in heartbeats, which faults can delay.
 */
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
    if (delivery.isDuringPause) throw violation("I140", "although the queue was paused");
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

/**
 * Returns the least time that must pass between a release and the next delivery. One leader waits
 * on its monotonic clock, but a new leader computes the remaining delay from wall clocks.
 */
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
