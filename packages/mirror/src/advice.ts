// Puts the findings of `assess.ts` into words. The reports are also the JSON output of `status`.

import { unreachable } from "@sordini/base";
import { cli, type CliFlags, pipe } from "@sordini/base/commands";
import { counted } from "@sordini/base/counted";
import type { TopicPartition } from "@sordini/client";
import { restoreSourceKey } from "@sordini/model";
import { schemasTopic } from "@sordini/model/schemas";
import {
  type GroupAssessment,
  type GroupFinding,
  type OffsetRange,
  type OutdatedFinding,
  rangesUpTo,
  type ReturnFinding,
  type TopicFinding,
} from "./assess.ts";
import { type Group, offsetOf } from "./groups.ts";
import { nameOf } from "./side.ts";

export const freshCopyAdvice =
  "To keep the copy, use `sordini mirror promote --force --topics TOPIC`. For a fresh one, " +
  "delete the topic on Sordini, which also deletes the offsets of groups that have moved.";

const freshMoveAdvice =
  "delete the topic on Sordini, which also deletes its groups' offsets, and start " +
  "`sordini mirror run`.";

const streamsNote = "Set group.protocol=classic first, because Sordini has no streams groups.";

export interface TopicReport {
  readonly name: string;
  readonly state: TopicFinding["state"];
  /** The offsets that the mirror lacks. Null if the topic is not being copied. */
  readonly lag: number | null;
  /** The offsets that cannot be copied until an open transaction on the source ends. */
  readonly undecided?: number;
  /** Null only for the states `current` and `promoted`. */
  readonly problem: string | null;
}

export function reportTopic(name: string, finding: TopicFinding): TopicReport {
  const { state } = finding;
  const problem = describeTopicProblem(name, finding);
  if (!("lag" in finding)) return { name, state, lag: null, problem };
  return { name, state, lag: finding.lag, undecided: finding.undecided, problem };
}

function describeTopicProblem(name: string, finding: TopicFinding): string | null {
  switch (finding.state) {
    case "current":
    case "promoted":
      return null;
    case "behind":
      return "It has not caught up within --max-lag. See what `mirror run` prints.";
    case "blocked":
      return (
        `${nameOf(finding.at)} has an open transaction on the source, which holds back every ` +
        `record from offset ${finding.at.stableEnd}. Wait until it ends or times out, and run ` +
        "the command again."
      );
    case "stopped":
      return describeDivergence(finding.at, finding.at.end);
    case "outdated":
      return describeOutdated(name, finding);
    default:
      return unreachable(finding);
  }
}

export function describeDivergence(partition: TopicPartition, end: number): string {
  return (
    `The source's log of ${nameOf(partition)} does not continue the copy at offset ${end}. It ` +
    `has lost records, as after an unclean leader election. ${freshCopyAdvice}`
  );
}

function describeOutdated(name: string, finding: OutdatedFinding): string {
  const written = finding.written.map(
    (at) => `${nameOf(at)} (${counted(at.sourceEnd - at.end, "offset")} from ${at.end})`,
  );
  return (
    `The source has records after the promotion, in ${written.join(", ")}. ` +
    `${describeSecondMove(finding)} To stay on Sordini instead, move the source's clients, copy ` +
    "their records once, and close the way back with " +
    `\`${cli("config delete", [{ topic: name }, restoreSourceKey])}\`. ` +
    describeManualCopy(name)
  );
}

function describeSecondMove({ returned, groupsToReturn }: OutdatedFinding): string {
  switch (returned) {
    case "yes": {
      const again =
        groupsToReturn.length === 0
          ? `To move again, stop its clients on Sordini, repeat this check, ${freshMoveAdvice}`
          : "Before you move again, stop these groups, and return their offsets with " +
            `\`sordini mirror back\`: ${groupsToReturn.join(", ")}.`;
      return `It also has every record that was written on Sordini. ${again}`;
    }
    case "no":
      return (
        "Sordini also has records that `back` has not returned. To keep the source, stop the " +
        "clients on Sordini, and run `sordini mirror back`. If it refuses, follow its advice. " +
        `Only then ${freshMoveAdvice}`
      );
    case "unknown":
      return (
        "Retention or compaction hides whether Sordini's records have returned. Continue only if " +
        "`back` has exited with 0 and no client has run on Sordini since, or if you have copied " +
        `the records and the groups' offsets by hand. Then ${freshMoveAdvice}`
      );
    default:
      return unreachable(returned);
  }
}

/** Copying the records of `_schemas` could give a schema id two meanings. */
export function describeManualCopy(topic: string): string {
  if (topic === schemasTopic) {
    return (
      "In the registry you keep, run `sordini schema mode SUBJECT --set IMPORT --force`, add " +
      "each missing schema with `sordini schema register --id`, and end the mode with --clear."
    );
  }
  const range = { b: "FROM", p: "PARTITION", from: "OFFSET", "exit-at-end": true };
  const copy = pipe(
    cli("consume", [topic], { ...range, decode: "never", o: "jsonl" }),
    cli("produce", [topic], { b: "TO", i: "jsonl", "keep-partition": true }),
  );
  return (
    `Copy missing records with \`${copy}\`. ` +
    "That repeats any which the other cluster has, so compare both logs first."
  );
}

export interface GroupReport {
  readonly name: string;
  readonly state: GroupFinding["state"] | "ready";
  readonly findings: readonly GroupFinding["state"][];
  readonly advice: string;
  readonly otherTopics: readonly string[];
}

/** `sourceOption` points the suggested commands at the source. */
export function reportGroup(assessment: GroupAssessment, sourceOption: CliFlags): GroupReport {
  const { original, hasMoved, findings } = assessment;
  const sentences = findings.map((each) => describeGroupFinding(each, assessment, sourceOption));
  if (findings.length === 0) sentences.push("It can start on Sordini.");
  if (original.isStreams && !hasMoved) sentences.push(streamsNote);
  return {
    name: original.group,
    state: findings[0]?.state ?? "ready",
    findings: findings.map(({ state }) => state),
    advice: sentences.join(" "),
    otherTopics: original.otherTopics,
  };
}

function describeGroupFinding(
  finding: GroupFinding,
  assessment: GroupAssessment,
  sourceOption: CliFlags,
): string {
  switch (finding.state) {
    case "split":
      return "It has members on both clusters.";
    case "early":
      return "Stop it on Sordini, which lacks its last offsets.";
    case "ahead":
      return (
        "It is ahead on Sordini. If it has moved, start it again, and do not reset it. Otherwise " +
        `it would skip ${describeRanges(finding.skipped)}. ` +
        `${describeReset(assessment, sourceOption)}, and use \`delete-offsets\` where the source ` +
        "has none."
      );
    case "running":
      return "It has members on the source. Stop them first.";
    case "moved":
      return finding.hasMembers
        ? "It has members on Sordini."
        : "It has run on Sordini since the promotion.";
    case "stale":
      return (
        `It may repeat ${describeRanges(finding.repeated) || "records"} on Sordini. ` +
        `${describeReset(assessment, sourceOption)}. But in an outdated topic, that skips ` +
        "records, because the same offsets hold different ones."
      );
    case "too-old":
      return (
        `It would skip ${describeRanges(finding.missed)}, which the copy lacks. Let it catch up ` +
        "on the source, or accept that with `sordini group reset` there."
      );
    case "partial": {
      const { group, otherTopics } = assessment.original;
      const command = cli("group delete-offsets", [group], { topic: otherTopics, ...sourceOption });
      return (
        `It also has offsets in ${otherTopics.join(", ")}, and may skip records there. Mirror ` +
        "those, and check with `status --group`. If it no longer reads them on the source, run " +
        `\`${command}\`.`
      );
    }
    case "queue":
      return "Its workers can start on Sordini after the promotion.";
    case "behind":
      return "It is not copied yet.";
    default:
      return unreachable(finding);
  }
}

function describeReset({ original, hasMoved }: GroupAssessment, sourceOption: CliFlags): string {
  const { group, isQueue } = original;
  // Copying all the offsets of a group that has moved would rewind it in its other partitions.
  const command =
    isQueue || hasMoved
      ? cli(isQueue ? "queue reset" : "group reset")
      : pipe(
          cli("group lag", [group], { ...sourceOption, o: "json" }),
          cli("group reset", [group], { "from-file": "-" }),
        );
  return `Give it the source's offsets with \`${command}\``;
}

/** Says what happens to a group on the way back. `original` is the group on the source. */
export function describeReturn({ state, offsets }: ReturnFinding, original?: Group): string {
  switch (state) {
    case "early":
      return "Stop it on the source.";
    case "running":
      return "Stop it on Sordini before the last pass.";
    case "ready": {
      const moves = describeRanges(rangesUpTo(offsets, (at) => offsetOf(original, at)));
      return `This moves ${moves || "its offsets"}.`;
    }
    case "returned":
      return "The source already has these offsets, or later ones.";
    default:
      return unreachable(state);
  }
}

/** Formats the first few ranges, as "orders-0 from 3 to 7". */
export function describeRanges(ranges: readonly OffsetRange[]): string {
  const shown = ranges.slice(0, 3).map((each) => `${nameOf(each)} from ${each.from} to ${each.to}`);
  const more = ranges.length - shown.length;
  return shown.join(", ") + (more > 0 ? ` and ${more} more` : "");
}
