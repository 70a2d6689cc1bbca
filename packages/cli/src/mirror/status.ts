import { setTimeout as sleep } from "node:timers/promises";
import { eachConcurrently } from "@sordini/object-storage/restore";
import { inTime } from "../output/amounts.ts";
import { describeLateStart, findForeignWrites, findLateStarts } from "./checks.ts";
import {
  denialsAmong,
  groupStates,
  isBehind,
  isTooOld,
  readersAmong,
  readGroups,
  stateOf,
} from "./groups.ts";
import type { CheckOptions, Invocation } from "./invocation.ts";
import { DivergedError } from "./partition-copy.ts";
import { type Clusters, offsetIn, type Offsets } from "./side.ts";
import { type Pair, partitionsOf, surveySome, unpaired } from "./survey.ts";

interface TopicStatus {
  readonly name: string;
  readonly state: "current" | "behind" | "promoted" | "stopped";
  /** The committed offsets that the mirror lacks. Null if the topic is not being copied. */
  readonly lag: number | null;
  /** The offsets that cannot be copied until an open transaction on the source ends. */
  readonly undecided?: number;
  readonly problem: string | null;
}

const pollMs = 500;

/** Prints the state of each topic and group. `maxLag` is in milliseconds. */
export async function status(
  invocation: Invocation,
  { from, topics: pattern, output, maxLag }: CheckOptions & { readonly maxLag: number },
): Promise<void> {
  const clusters = await invocation.connect(from);
  const found = await surveySome(clusters, pattern);
  const { topics, groups } = await checkMirrors(clusters, found.mirrors, maxLag);
  for (const each of unpaired(found)) topics.push({ ...each, state: "stopped", lag: null });
  await eachConcurrently(found.promoted, async (pair) => {
    const problem = await findForeignWrites(clusters, pair);
    topics.push({ name: pair.name, state: "promoted", lag: null, problem });
  });
  topics.sort((a, b) => (a.name < b.name ? -1 : 1));
  if (output === "table") {
    await invocation.printTable(topics, [
      { title: "TOPIC", value: ({ name }) => name },
      { title: "STATE", value: ({ state }) => state },
      { title: "LAG", value: ({ lag }) => lag, align: "right" },
      { title: "UNDECIDED", value: ({ undecided = null }) => undecided, align: "right" },
    ]);
    await invocation.printTable(groups, [
      { title: "GROUP", value: ({ name }) => name },
      { title: "STATE", value: ({ state }) => state },
      { title: "ADVICE", value: ({ advice }) => advice },
    ]);
  }
  await invocation.finishCheck(output, { topics, groups });
}

/**
 * Notes where the source is, and gives the mirror `maxLagMs` to get there. Timestamps could not
 * tell the delay, because producers choose them.
 */
async function checkMirrors(clusters: Clusters, mirrors: readonly Pair[], maxLagMs: number) {
  const { source, target } = clusters;
  const originals = mirrors.flatMap(({ original }) => partitionsOf(original));
  const copies = mirrors.flatMap(({ copy }) => partitionsOf(copy));
  const goals = await source.offsets(originals, "stable");
  const scope = { ends: goals };
  const groupGoals = readersAmong(await readGroups(clusters, "source", scope));
  const measure = async () => {
    const ends = await target.offsets(copies, "end");
    const groups = await readGroups(clusters, "target", scope);
    const late = groupGoals.filter((each) => {
      const copy = groups.get(each.group);
      return !each.isQueue && !copy?.hasMembers && isBehind(each, copy, goals);
    });
    const hasRecords = copies.every((each) => offsetIn(ends, each) >= offsetIn(goals, each));
    return { ends, groups, late, isCurrent: hasRecords && late.length === 0 };
  };
  const deadlineMs = performance.now() + maxLagMs;
  let ours = await measure();
  while (!ours.isCurrent && performance.now() < deadlineMs)
    ours = await sleep(pollMs).then(measure);

  const current = await readGroups(clusters, "source", scope);
  for (const denial of denialsAmong(current)) clusters.warn(denial);
  const starts = await source.offsets(originals, "start");
  const sourceEnds = await source.offsets(originals, "end");
  const stableEnds = await source.offsets(originals, "stable");
  const lateStarts = await findLateStarts(clusters, mirrors);
  for (const { topic } of lateStarts) clusters.warn(describeLateStart(topic));
  const lateText = `It is more than ${inTime(maxLagMs)} behind. See what \`mirror run\` prints.`;
  const offsets = { starts, goals, sourceEnds, stableEnds, ends: ours.ends };
  const groups = readersAmong(current).map((each) => {
    const { group: name, otherTopics } = each;
    const copied = stateOf(each, ours.groups.get(name), sourceEnds);
    const state = copied === "ready" && isTooOld(each, lateStarts) ? "too-old" : copied;
    if (state === "ahead") clusters.warn(`Group "${name}": ${groupStates.ahead}`);
    const others = otherTopics.length === 0 ? "" : ` It also reads ${otherTopics.join(", ")}.`;
    const delay = ours.late.some(({ group }) => group === name) ? lateText : null;
    const problem = state === "split" ? groupStates.split : delay;
    return { name, state, advice: groupStates[state] + others, otherTopics, problem };
  });
  return { topics: mirrors.map((pair) => statusOf(pair, offsets, lateText)), groups };
}

function statusOf(
  { name, original, mark }: Pair,
  offsets: Record<"starts" | "goals" | "sourceEnds" | "stableEnds" | "ends", Offsets>,
  lateText: string,
): TopicStatus {
  let lag = 0;
  let undecided = 0;
  for (const each of partitionsOf(original)) {
    const end = offsetIn(offsets.ends, each);
    if (end > offsetIn(offsets.sourceEnds, each)) {
      return { name, state: "stopped", lag: null, problem: new DivergedError(each, end).message };
    }
    const next = Math.max(end, offsetIn(offsets.starts, each), mark.starts?.[each.partition] ?? 0);
    lag += Math.max(0, offsetIn(offsets.goals, each) - next);
    undecided += Math.max(
      0,
      offsetIn(offsets.sourceEnds, each) - offsetIn(offsets.stableEnds, each),
    );
  }
  if (lag === 0) return { name, state: "current", lag, undecided, problem: null };
  return { name, state: "behind", lag, undecided, problem: lateText };
}
