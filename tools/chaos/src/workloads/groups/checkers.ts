// Checks the guarantees of a consumer group against what its members reported and what its
// coordinators stored. Each checker yields one message per violation.

import { violationsMax } from "@sordini/toolkit/history";
import type { Row } from "../../runner/report-text.ts";
import type { GroupHistory, MemberEvent } from "./events.ts";
import { memberTimes } from "./members/options.ts";
import { Owners } from "./owners.ts";

export interface GroupVerdict {
  /** The number of distinct records that were processed. */
  readonly processed: number;
  /** The number of redeliveries, which at-least-once delivery allows. */
  readonly repeated: number;
  readonly skipped: number;
  readonly commits: number;
  /** The number of commits with a lower offset than the previous commit. */
  readonly regressions: number;
  /** One message per violation. Empty if all checks passed. */
  readonly violations: readonly string[];
}

type Checker = (history: GroupHistory) => Generator<string>;

const checkers: Readonly<Record<string, readonly Checker[]>> = {
  GroupOwnsPartitionOnce: [oneOwnerPerEpoch, revokedBeforeAssigned, onlyOwnersProcess],
  NoRecordSkipped: [noGaps, onlyProcessedIsCommitted],
  OffsetsNeverRegress: [commitsAscend, acknowledgedCommitsAreStored, ownersResumeAtCommits],
};

/** No session expires this soon after a fault begins, even if one heartbeat was already late. */
const expiryMsMin = memberTimes.sessionTimeoutMs - 2 * memberTimes.heartbeatIntervalMs;

/** Runs every checker on the history of a group that has read its whole topic (I39, I41). */
export function checkGroup(history: GroupHistory): GroupVerdict {
  const violations = Object.entries(checkers).flatMap(([guarantee, ofGuarantee]) =>
    ofGuarantee
      .flatMap((checker) => [...checker(history)].slice(0, violationsMax))
      .map((text) => `${guarantee}: ${text}`),
  );
  const processed = sum(firstProcessed(history).map(({ size }) => size));
  const deliveries = sum(ofKind(history, "processed").map(({ offsets }) => offsets.length));
  return {
    processed,
    repeated: deliveries - processed,
    skipped: sum(history.ends) - processed,
    commits: history.commits.length,
    regressions: [...commitsAscend(history)].length,
    violations,
  };
}

/** Returns the report rows that every run with a consumer group prints. */
export function rowsOfVerdict(verdict: GroupVerdict): readonly Row[] {
  const { processed, skipped, repeated, commits, regressions } = verdict;
  const details = `${skipped} skipped, ${repeated} redelivered`;
  return [
    ["processed", `${processed} by the consumer group (${details})`],
    ["commits", `${commits} (${regressions} moved an offset backwards)`],
  ];
}

function* oneOwnerPerEpoch(history: GroupHistory): Generator<string> {
  const owners = new Map<string, string>();
  for (const { member, partitions, epoch } of ofKind(history, "assigned")) {
    for (const partition of partitions) {
      const key = `partition ${partition} in epoch ${epoch}`;
      const first = owners.get(key) ?? member;
      owners.set(key, first);
      if (first !== member) yield `${first} and ${member} both own ${key}`;
    }
  }
}

/**
 * A partition must be revoked before it is reassigned. The exception is an owner whose session may
 * have expired, because it was paused or lost its coordinator in a fault of the cluster.
 */
function* revokedBeforeAssigned({ events, steps }: GroupHistory): Generator<string> {
  const owners = new Owners();
  const mayHaveExpired = (member: string, atMs: number): boolean =>
    steps.some(({ kind, victim, fromMs, toMs }) => {
      if (atMs < fromMs || toMs < atMs) return false;
      if (victim === member && kind === "resume") return true;
      const isCutOff = kind === "broker" || (victim === member && kind === "pause");
      return isCutOff && atMs >= fromMs + expiryMsMin;
    });
  for (const event of events) {
    owners.observe(event);
    if (event.kind !== "assigned") continue;
    const { member, partitions, atMs } = event;
    for (const partition of partitions) {
      for (const other of owners.membersOf(partition)) {
        if (other === member || mayHaveExpired(other, atMs)) continue;
        yield `${member} was assigned partition ${partition} at ${atMs} while ${other} owned it`;
      }
    }
  }
}

function* onlyOwnersProcess({ events }: GroupHistory): Generator<string> {
  const owners = new Owners();
  for (const event of events) {
    // A signal is not instantaneous, so a member still counts as the owner after `killed`.
    if (event.kind !== "killed") owners.observe(event);
    if (event.kind !== "processed") continue;
    const { member, partition, atMs } = event;
    if (owners.partitionsOf(member).includes(partition)) continue;
    yield `${member} processed partition ${partition} at ${atMs} without owning it`;
  }
}

/** A gap is a violation even if a later owner happens to fill it. */
function* noGaps(history: GroupHistory): Generator<string> {
  const next = history.ends.map(() => 0);
  for (const { member, partition, offsets } of ofKind(history, "processed")) {
    for (const offset of offsets) {
      const due = next[partition] ?? 0;
      if (offset > due) yield `${member} skipped ${due} to ${offset - 1} of partition ${partition}`;
      next[partition] = Math.max(due, offset + 1);
    }
  }
  for (const [partition, end] of history.ends.entries()) {
    if (next[partition] === end) continue;
    yield `partition ${partition} ends at ${end} but was processed up to ${next[partition]}`;
  }
}

/** A premature commit is a violation, although it skips records only if the member then dies. */
function* onlyProcessedIsCommitted(history: GroupHistory): Generator<string> {
  const times = firstProcessed(history);
  for (const { partition, offset, atMs } of history.commits) {
    if (offset === 0 || (times[partition]?.get(offset - 1) ?? Infinity) <= atMs) continue;
    yield `${offset} of partition ${partition} was committed before ${offset - 1} was processed`;
  }
}

function* commitsAscend({ commits }: GroupHistory): Generator<string> {
  const last = new Map<number, number>();
  for (const { partition, offset, atMs } of commits) {
    const before = last.get(partition) ?? 0;
    if (offset < before) yield `partition ${partition} went from ${before} to ${offset} at ${atMs}`;
    last.set(partition, offset);
  }
}

function* acknowledgedCommitsAreStored(history: GroupHistory): Generator<string> {
  const stored = new Set(history.commits.map(({ partition, offset }) => `${partition} ${offset}`));
  for (const { member, partition, offset } of ofKind(history, "committed")) {
    if (stored.has(`${partition} ${offset}`)) continue;
    yield `commit ${offset} of partition ${partition}, acknowledged to ${member}, is lost`;
  }
}

/** Detects a new coordinator that returns a stale offset although the log is correct. */
function* ownersResumeAtCommits({ events }: GroupHistory): Generator<string> {
  const committed = new Map<number, number>();
  const minimumOffsets = new Map<string, number>();
  for (const event of events) {
    const { member } = event;
    if (event.kind === "committed") {
      committed.set(event.partition, Math.max(event.offset, committed.get(event.partition) ?? 0));
    } else if (event.kind === "assigned") {
      for (const each of event.partitions)
        minimumOffsets.set(`${member} ${each}`, committed.get(each) ?? 0);
    } else if (event.kind === "processed") {
      const key = `${member} ${event.partition}`;
      const [expected = 0, first = 0] = [minimumOffsets.get(key), event.offsets[0]];
      minimumOffsets.delete(key);
      if (first >= expected) continue;
      yield `${member} began partition ${event.partition} at ${first}, below commit ${expected}`;
    }
  }
}

/** Returns the time at which each record was first processed, by partition and offset. */
function firstProcessed(history: GroupHistory): readonly ReadonlyMap<number, number>[] {
  const times = history.ends.map(() => new Map<number, number>());
  for (const { partition, offsets, atMs } of ofKind(history, "processed").toReversed()) {
    for (const offset of offsets) times[partition]?.set(offset, atMs);
  }
  return times;
}

function ofKind<Kind extends MemberEvent["kind"]>({ events }: GroupHistory, kind: Kind) {
  return events.filter((event): event is MemberEvent & { kind: Kind } => event.kind === kind);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
