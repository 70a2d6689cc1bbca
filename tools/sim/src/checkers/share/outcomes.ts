import type { Offset } from "@sordini/base";
import type { ShareProgress } from "@sordini/model";
import { InvariantViolation } from "../cluster-view.ts";
import type { ShareHistory, ShareTruth } from "./history.ts";

/** A record that is released for this long does not return within a run. */
export const longDelayMs = 600_000;

/**
 * Checks that the stored progress has finished no record without a reason (I86), and that dead
 * letters are correct and unique (I89). Returns why the group has not drained (L17), or null.
 */
export function checkOutcomes(
  history: ShareHistory,
  truth: ShareTruth,
  { start, next, counts }: ShareProgress,
): string | null {
  const { name, rules } = history;
  const { accepted, rejected, postponed, mayHaveFailed } = summarize(history);
  const dead = new Set<Offset>();
  for (const { offset, value } of truth.deadLetters) {
    const what = `${name} has a dead letter for ${offset}`;
    const job = truth.jobs.get(offset);
    const isRemoved = offset < truth.firstOffset || job?.isSuperseded || job?.isCommitted === false;
    if (job?.value !== value && !(isRemoved && value === "")) {
      throw new InvariantViolation("I89", `${what} with the wrong value ${value}`);
    }
    if (!mayHaveFailed(offset)) throw new InvariantViolation("I86", `${what}, which never failed`);
    if (dead.has(offset)) throw new InvariantViolation("I89", `${what} twice`);
    dead.add(offset);
  }
  const open = [...truth.jobs]
    .filter(([offset, job]) => offset >= truth.firstOffset && job.isCommitted && !job.isSuperseded)
    .map(([offset]) => offset)
    .filter((offset) => !accepted.has(offset) && !dead.has(offset));
  const lost = open.find((each) => each < start && (rules.hasDeadLetters || !mayHaveFailed(each)));
  if (lost !== undefined) {
    throw rejected.has(lost)
      ? new InvariantViolation("I89", `${name} has dropped the dead letter of ${lost}`)
      : new InvariantViolation("I86", `${name} starts at ${start}, but never finished ${lost}`);
  }
  const busyCount = counts.ready + counts.active + counts.deadLettering;
  const knownCount = busyCount + counts.retrying + (rules.hasDeadLetters ? 0 : counts.dead);
  const passed = open.filter((offset) => offset < next);
  const stored = `is at ${start} to ${next} with ${JSON.stringify(counts)}`;
  if (passed.length > knownCount) {
    throw new InvariantViolation("I86", `${name} ${stored}, but never finished ${passed.join()}`);
  }
  const waiting = open.filter(
    (each) =>
      each >= next || !(postponed.has(each) || (!rules.hasDeadLetters && mayHaveFailed(each))),
  );
  const isDrained = waiting.length === 0 && busyCount === 0 && counts.retrying <= postponed.size;
  return isDrained ? null : `${name} ${stored}, and waits for [${waiting.slice(0, 10).join()}]`;
}

function summarize({ acknowledgements, deliveries, rules, unansweredFetches }: ShareHistory) {
  const offsetsOf = (wanted: string, delayMsMin = 0) =>
    new Set(
      acknowledgements
        .filter(({ type, delayMs }) => type === wanted && delayMs >= delayMsMin)
        .filter(({ outcome }) => outcome !== "refused")
        .map(({ offset }) => offset),
    );
  const rejected = offsetsOf("reject");
  const delivered = Map.groupBy(deliveries, ({ offset }) => offset);
  const mayHaveFailed = (offset: Offset) =>
    rejected.has(offset) ||
    (delivered.get(offset)?.length ?? 0) + unansweredFetches >= rules.deliveryCountLimit;
  const postponed = offsetsOf("release", longDelayMs);
  return { accepted: offsetsOf("accept"), rejected, postponed, mayHaveFailed };
}
