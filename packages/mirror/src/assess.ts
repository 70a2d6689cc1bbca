// Turns the facts about a topic or a group into findings. It is pure, and the commands share it.
// `advice.ts` puts the findings into words.

import type { GroupOffset, TopicPartition } from "@sordini/client";
import { type Group, offsetOf } from "./groups.ts";
import { nameOf, offsetIn, type Offsets } from "./side.ts";

export interface PartitionFacts extends TopicPartition {
  /** The first offset that can still be copied. */
  readonly start: number;
  /** The end of the copy. For an outdated topic, it lies after what `back` has returned. */
  readonly end: number;
  /** The offset that a mirror should have reached. */
  readonly goal: number;
  readonly sourceEnd: number;
  readonly stableEnd: number;
  /** True if a mirror's last record differs, or a client wrote to the source after the cut. */
  readonly differs: boolean;
}

/** Whether the source has every record that was written on Sordini after the promotion. */
export type Returned = "yes" | "no" | "unknown";

export interface TopicFacts {
  readonly isMirror: boolean;
  readonly partitions: readonly PartitionFacts[];
  readonly returned: Returned;
  /** The groups that still run on Sordini, or have come further there than on the source. */
  readonly groupsToReturn: readonly string[];
}

/** The offsets of one partition from `from` up to `to`. It is never empty. */
export interface OffsetRange extends TopicPartition {
  readonly from: number;
  readonly to: number;
}

interface Backlog {
  /** The offsets that the mirror lacks. */
  readonly lag: number;
  /** The offsets that cannot be copied until an open transaction on the source ends. */
  readonly undecided: number;
}

export type TopicFinding =
  | (Backlog & { readonly state: "current" | "behind" })
  /** The copy has reached a transaction that is open in this partition. */
  | (Backlog & { readonly state: "blocked"; readonly at: PartitionFacts })
  /** The source's log of this partition does not continue the copy. */
  | { readonly state: "stopped"; readonly at: PartitionFacts }
  | { readonly state: "promoted" }
  | OutdatedFinding;

/** A client has written to the source since the promotion. */
export interface OutdatedFinding extends Pick<TopicFacts, "returned" | "groupsToReturn"> {
  readonly state: "outdated";
  readonly written: readonly PartitionFacts[];
}

export function assessTopic(facts: TopicFacts): TopicFinding {
  const { partitions, returned, groupsToReturn } = facts;
  const different = partitions.filter(({ differs }) => differs);
  if (!facts.isMirror) {
    if (different.length === 0) return { state: "promoted" };
    return { state: "outdated", written: different, returned, groupsToReturn };
  }
  const lost = different[0] ?? partitions.find(({ end, stableEnd }) => end > stableEnd);
  if (lost !== undefined) return { state: "stopped", at: lost };
  const sum = (count: (each: PartitionFacts) => number) =>
    partitions.reduce((total, each) => total + Math.max(0, count(each)), 0);
  const lag = sum(({ goal, start, end }) => goal - Math.max(start, end));
  const undecided = sum(({ sourceEnd, stableEnd }) => sourceEnd - stableEnd);
  const late = partitions.filter(({ end, goal }) => end < goal);
  if (late.length === 0) return { state: "current", lag, undecided };
  const open = late.find(
    (at) => at.stableEnd < at.sourceEnd && at.stableEnd <= Math.max(at.start, at.end),
  );
  if (open === undefined) return { state: "behind", lag, undecided };
  return { state: "blocked", lag, undecided, at: open };
}

type PartitionOffset = TopicPartition & { readonly offset: number };

export interface Bounds {
  /** The source's ends. */
  readonly ends: Offsets;
  readonly cuts: Offsets;
  /** The starts of the copies that start later than the source. */
  readonly starts: readonly PartitionOffset[];
}

export type GroupFinding =
  /** It has members on both clusters. */
  | { readonly state: "split" }
  /** It has members on Sordini, which lacks its last offsets. */
  | { readonly state: "early" }
  /** It has higher offsets on Sordini, without a sign that it has moved. */
  | { readonly state: "ahead"; readonly skipped: readonly OffsetRange[] }
  /** It has members on the source. */
  | { readonly state: "running" }
  /** It has members only on Sordini, or has committed there beyond a cut. */
  | { readonly state: "moved"; readonly hasMembers: boolean }
  /** It has lower offsets on Sordini in a promoted topic, where nothing copies them any more. */
  | { readonly state: "stale"; readonly repeated: readonly OffsetRange[] }
  /** Its offsets lie before the start of the copy. */
  | { readonly state: "too-old"; readonly missed: readonly OffsetRange[] }
  /** It also has offsets in topics without a copy. */
  | { readonly state: "partial" }
  /** It is a queue, whose offsets only the promotion copies. */
  | { readonly state: "queue" }
  /** It has lower offsets in a mirror, which `run` will raise. */
  | { readonly state: "behind" };

export interface GroupAssessment {
  readonly original: Group;
  readonly hasMoved: boolean;
  /** The first one is the group's state. A group without any is ready to move. */
  readonly findings: readonly GroupFinding[];
}

/** Compares a group on the source with the same one on Sordini, which must have been read first. */
export function assessGroup(
  original: Group,
  copy: Group | undefined,
  { ends, cuts, starts }: Bounds,
): GroupAssessment {
  const [theirs, ours] = [[...original.offsets.values()], [...(copy?.offsets.values() ?? [])]];
  const isHere = copy?.hasMembers === true;
  const hasMoved = isHere || ours.some((at) => at.offset > (cuts.get(nameOf(at)) ?? Infinity));
  const behind = findBehind(original, copy, ends);
  const stale = behind.filter((at) => cuts.has(nameOf(at)));
  const skipped = rangesUpTo(ours, (at) => offsetOf(original, at));
  const topics = new Set(theirs.map(({ topic }) => topic));
  const shortened = starts.filter(({ topic }) => topics.has(topic));
  const nextOf = (at: TopicPartition) => Math.max(offsetOf(original, at), offsetOf(copy, at));
  const missed = rangesUpTo(shortened, nextOf);
  const waits = original.isQueue && theirs.some((at) => !cuts.has(nameOf(at)));

  const findings: GroupFinding[] = [];
  if (isHere && original.hasMembers) findings.push({ state: "split" });
  if (isHere && behind.length > 0) findings.push({ state: "early" });
  if (!hasMoved && skipped.length > 0) findings.push({ state: "ahead", skipped });
  if (original.hasMembers) findings.push({ state: "running" });
  if (isHere && !original.hasMembers) findings.push({ state: "moved", hasMembers: true });
  if (stale.length > 0) {
    findings.push({ state: "stale", repeated: rangesUpTo(stale, (at) => offsetOf(copy, at)) });
  }
  if (!isHere && missed.length > 0) findings.push({ state: "too-old", missed });
  if (original.otherTopics.length > 0) findings.push({ state: "partial" });
  if (waits) findings.push({ state: "queue" });
  if (!isHere && !waits && behind.length > stale.length) findings.push({ state: "behind" });
  if (hasMoved && !isHere) findings.push({ state: "moved", hasMembers: false });
  return { original, hasMoved, findings };
}

export function hasFinding({ findings }: GroupAssessment, state: GroupFinding["state"]): boolean {
  return findings.some((finding) => finding.state === state);
}

/** Returns the source's offsets that the group has not reached on Sordini. */
export function findBehind(original: Group, copy: Group | undefined, ends: Offsets): GroupOffset[] {
  return [...original.offsets.values()].filter(
    (each) => offsetOf(copy, each) < Math.min(each.offset, offsetIn(ends, each)),
  );
}

/** One of Sordini's groups, with its offsets translated to the source's. */
export type ReturningGroup = Group & { readonly translated: readonly GroupOffset[] };

export interface ReturnFinding {
  readonly state: "early" | "running" | "ready" | "returned";
  /** The offsets that the source lacks. */
  readonly offsets: GroupOffset[];
}

/** Returns a group's state on the way back. */
export function assessReturn(copy: ReturningGroup, original: Group | undefined): ReturnFinding {
  const offsets = copy.translated.filter((each) => each.offset > offsetOf(original, each));
  if (offsets.length > 0 && original?.hasMembers) return { state: "early", offsets };
  if (copy.hasMembers) return { state: "running", offsets };
  return { state: offsets.length > 0 ? "ready" : "returned", offsets };
}

/** Returns the range from `startOf` a partition up to its offset, wherever that is not empty. */
export function rangesUpTo(
  ends: readonly PartitionOffset[],
  startOf: (at: TopicPartition) => number,
): OffsetRange[] {
  return ends.flatMap(({ topic, partition, offset: to }) => {
    const from = Math.max(0, startOf({ topic, partition }));
    return to > from ? { topic, partition, from, to } : [];
  });
}
