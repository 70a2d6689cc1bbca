// Turns the facts about a topic or a group into its state. It is pure, and the commands share it.

import { cli, type CliFlags, pipe } from "@sordini/base/commands";
import { counted } from "@sordini/base/counted";
import type { GroupOffset, TopicPartition } from "@sordini/client";
import { restoreSourceKey } from "@sordini/model";
import { type Group, offsetOf } from "./groups.ts";
import { nameOf, offsetIn, type Offsets } from "./side.ts";
import { describeManualCopy, DivergedError } from "./survey.ts";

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
  readonly name: string;
  readonly isMirror: boolean;
  readonly partitions: readonly PartitionFacts[];
  readonly returned: Returned;
  /** The groups that still run on Sordini, or have come further there than on the source. */
  readonly groupsToReturn: readonly string[];
}

export interface TopicAssessment {
  readonly name: string;
  readonly state: "current" | "behind" | "blocked" | "stopped" | "promoted" | "outdated";
  /** The offsets that the mirror lacks. Null if the topic is not being copied. */
  readonly lag: number | null;
  /** The offsets that cannot be copied until an open transaction on the source ends. */
  readonly undecided?: number;
  readonly problem: string | null;
}

const streamsNote = " Set group.protocol=classic first, because Sordini has no streams groups.";
const lateText = "It has not caught up within --max-lag. See what `mirror run` prints.";

/** Returns a topic's state. Only `current` and `promoted` come without a problem. */
export function assessTopic(facts: TopicFacts): TopicAssessment {
  const { name, partitions } = facts;
  const different = partitions.find(({ differs }) => differs);
  if (!facts.isMirror) {
    if (different === undefined) return { name, state: "promoted", lag: null, problem: null };
    return { name, state: "outdated", lag: null, problem: describeOutdated(facts) };
  }
  const lost = different ?? partitions.find(({ end, stableEnd }) => end > stableEnd);
  const error = lost && new DivergedError(lost, lost.end);
  if (error) return { name, state: "stopped", lag: null, problem: error.message };
  const sum = (count: (each: PartitionFacts) => number) =>
    partitions.reduce((total, each) => total + Math.max(0, count(each)), 0);
  const lag = sum(({ goal, start, end }) => goal - Math.max(start, end));
  const undecided = sum(({ sourceEnd, stableEnd }) => sourceEnd - stableEnd);
  const late = partitions.filter(({ end, goal }) => end < goal);
  if (late.length === 0) return { name, state: "current", lag, undecided, problem: null };
  const open = late.find(
    (at) => at.stableEnd < at.sourceEnd && at.stableEnd <= Math.max(at.start, at.end),
  );
  if (!open) return { name, state: "behind", lag, undecided, problem: lateText };
  const problem =
    `${nameOf(open)} has an open transaction on the source, which holds back every record from ` +
    `offset ${open.stableEnd}. Wait until it ends or times out, and run the command again.`;
  return { name, state: "blocked", lag, undecided, problem };
}

function describeOutdated({ name, partitions, returned, groupsToReturn }: TopicFacts): string {
  const written = partitions
    .filter(({ differs }) => differs)
    .map((at) => `${nameOf(at)} (${counted(at.sourceEnd - at.end, "offset")} from ${at.end})`);
  const restart =
    "delete the topic on Sordini, which also deletes its groups' offsets, and start " +
    "`sordini mirror run`.";
  const again =
    groupsToReturn.length === 0
      ? `To move again, stop its clients on Sordini, repeat this check, ${restart}`
      : "Before you move again, stop these groups, and return their offsets with " +
        `\`sordini mirror back\`: ${groupsToReturn.join(", ")}.`;
  const advice = {
    yes: `It also has every record that was written on Sordini. ${again}`,
    no:
      "Sordini also has records that `back` has not returned. To keep the source, stop the " +
      "clients on Sordini, and run `sordini mirror back`. If it refuses, follow its advice. " +
      `Only then ${restart}`,
    unknown:
      "Retention or compaction hides whether Sordini's records have returned. Continue only if " +
      "`back` has exited with 0 and no client has run on Sordini since, or if you have copied " +
      `the records and the groups' offsets by hand. Then ${restart}`,
  }[returned];
  return (
    `The source has records after the promotion, in ${written.join(", ")}. ${advice} To stay on ` +
    "Sordini instead, move the source's clients, copy their records once, and close the way back " +
    `with \`${cli("config delete", [{ topic: name }, restoreSourceKey])}\`. ` +
    describeManualCopy(name)
  );
}

export interface Bounds {
  /** The source's ends. */
  readonly ends: Offsets;
  readonly cuts: Offsets;
  /** The starts of the copies that start later than the source. */
  readonly starts: readonly (TopicPartition & { readonly offset: number })[];
  readonly sourceOption: CliFlags;
}

/**
 * Compares a group on the source with the same one on Sordini, which must have been read first.
 * Every row that applies is a finding, and the first one is the group's state.
 */
export function assessGroup(original: Group, copy: Group | undefined, bounds: Bounds) {
  const { group: name, otherTopics, isQueue } = original;
  const { cuts, starts } = bounds;
  const [theirs, ours] = [[...original.offsets.values()], [...(copy?.offsets.values() ?? [])]];
  const isHere = copy?.hasMembers === true;
  const hasMoved = isHere || ours.some((at) => at.offset > (cuts.get(nameOf(at)) ?? Infinity));
  const behind = findBehind(original, copy, bounds.ends);
  const stale = behind.filter((at) => cuts.has(nameOf(at)));
  const repeated = describeRanges(stale, (at) => [offsetOf(copy, at), at.offset]);
  const skipped = describeRanges(ours, (at) => [offsetOf(original, at), at.offset]);
  const nextOf = (at: TopicPartition) => Math.max(offsetOf(original, at), offsetOf(copy, at));
  const topics = new Set(theirs.map(({ topic }) => topic));
  const shortened = starts.filter(({ topic }) => topics.has(topic));
  const missed = describeRanges(shortened, (at) => [nextOf(at), at.offset]);
  // Copying all the offsets of a group that has moved would rewind it in its other partitions.
  const command =
    isQueue || hasMoved
      ? cli(isQueue ? "queue reset" : "group reset")
      : pipe(
          cli("group lag", [name], { ...bounds.sourceOption, o: "json" }),
          cli("group reset", [name], { "from-file": "-" }),
        );
  const reset = `Give it the source's offsets with \`${command}\``;
  const ahead =
    "It is ahead on Sordini. If it has moved, start it again, and do not reset it. Otherwise it " +
    `would skip ${skipped}. ${reset}, and use \`delete-offsets\` where the source has none.`;
  const old =
    `It would skip ${missed}, which the copy lacks. Let it catch up on the source, or accept ` +
    "that with `sordini group reset` there.";
  const partial =
    `It also has offsets in ${otherTopics.join(", ")}, and may skip records there. Mirror those, ` +
    "and check with `status --group`. If it no longer reads them on the source, run " +
    `\`${cli("group delete-offsets", [name], { topic: otherTopics, ...bounds.sourceOption })}\`.`;
  const lagging =
    `It may repeat ${repeated || "records"} on Sordini. ${reset}. But in an outdated topic, ` +
    "that skips records, because the same offsets hold different ones.";
  const waits = isQueue && theirs.some((at) => !cuts.has(nameOf(at)));
  const rows = [
    ["split", isHere && original.hasMembers, "It has members on both clusters."],
    ["early", isHere && behind.length > 0, "Stop it on Sordini, which lacks its last offsets."],
    ["ahead", !hasMoved && skipped, ahead],
    ["running", original.hasMembers, "It has members on the source. Stop them first."],
    ["moved", isHere && !original.hasMembers, "It has members on Sordini."],
    ["stale", stale.length > 0, lagging],
    ["too-old", !isHere && missed, old],
    ["partial", otherTopics.length > 0, partial],
    ["queue", waits, "Its workers can start on Sordini after the promotion."],
    ["behind", !isHere && !waits && behind.length > stale.length, "It is not copied yet."],
    ["moved", hasMoved && !isHere, "It has run on Sordini since the promotion."],
  ] as const;
  const findings = rows.flatMap(([state, applies, text]) => (applies ? { state, text } : []));
  const advice = findings.map(({ text }) => text).join(" ") || "It can start on Sordini.";
  const note = original.isStreams && !hasMoved ? streamsNote : "";
  const states = findings.map(({ state }) => state);
  return {
    name,
    state: states[0] ?? "ready",
    findings: states,
    advice: advice + note,
    otherTopics,
  };
}

/** Returns the source's offsets that the group has not reached on Sordini. */
export function findBehind(original: Group, copy: Group | undefined, ends: Offsets): GroupOffset[] {
  return [...original.offsets.values()].filter(
    (each) => offsetOf(copy, each) < Math.min(each.offset, offsetIn(ends, each)),
  );
}

/** One of Sordini's groups, with its offsets translated to the source's. */
export type ReturningGroup = Group & { readonly translated: readonly GroupOffset[] };

/** Returns a group's state on the way back, and the offsets that the source lacks. */
export function assessReturn(copy: ReturningGroup, original: Group | undefined) {
  const offsets = copy.translated.filter((each) => each.offset > offsetOf(original, each));
  if (offsets.length > 0 && original?.hasMembers) return { state: "early", offsets } as const;
  if (copy.hasMembers) return { state: "running", offsets } as const;
  return { state: offsets.length > 0 ? "ready" : "returned", offsets } as const;
}

/** Formats the first few ranges that are not empty, as "orders-0 from 3 to 7". */
export function describeRanges<T extends TopicPartition>(
  partitions: readonly T[],
  rangeOf: (each: T) => [from: number, to: number],
): string {
  const all = partitions.flatMap((each) => {
    const [from, to] = rangeOf(each);
    return to > Math.max(0, from) ? `${nameOf(each)} from ${Math.max(0, from)} to ${to}` : [];
  });
  return all.slice(0, 3).join(", ") + (all.length > 3 ? ` and ${all.length - 3} more` : "");
}
