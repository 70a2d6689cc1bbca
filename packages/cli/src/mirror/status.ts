import { setTimeout as sleep } from "node:timers/promises";
import { eachConcurrently } from "@sordini/object-storage/restore";
import { Exit, exitCodes } from "../errors.ts";
import { counted, inTime } from "../output/amounts.ts";
import { type OutputFormat, printObject } from "../output/listing.ts";
import { groupStates, isBehind, readersAmong, readGroups, stateOf } from "./groups.ts";
import type { Invocation } from "./invocation.ts";
import { DivergedError } from "./partition-copy.ts";
import { isReturned } from "./partition-return.ts";
import { readBatches } from "./read.ts";
import { type Clusters, nameOf, offsetIn, type Offsets } from "./side.ts";
import { cutOf, describeProblem, type Pair, partitionsOf, surveySome, unpaired } from "./survey.ts";

export interface CheckOptions {
  readonly from: string;
  readonly topics?: RegExp;
  readonly output: OutputFormat;
}

interface TopicStatus {
  readonly name: string;
  readonly state: "current" | "behind" | "promoted" | "stopped";
  /** The committed offsets that the mirror lacks. Null if the topic is not being copied. */
  readonly lag: number | null;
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
    ]);
    await invocation.printTable(groups, [
      { title: "GROUP", value: ({ name }) => name },
      { title: "STATE", value: ({ state }) => state },
      { title: "ADVICE", value: ({ advice }) => advice },
    ]);
  }
  await finishCheck(invocation, output, { topics, groups });
}

/** Prints the result of a check, and ends the command as `cluster health` would. */
export async function finishCheck(
  invocation: Invocation,
  output: OutputFormat,
  lists: Record<string, readonly { readonly name: string; readonly problem: string | null }[]>,
): Promise<void> {
  const problems = Object.values(lists)
    .flat()
    .flatMap(({ name, problem }) => (problem === null ? [] : describeProblem({ name, problem })));
  const ok = problems.length === 0;
  if (output === "table") await invocation.print(ok ? ["No problem was found."] : problems);
  else await printObject(invocation.context, output, { object: { ok, ...lists }, text: String });
  if (!ok) throw new Exit(exitCodes.checkFailed);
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

  const readers = readersAmong(await readGroups(clusters, "source", scope));
  const starts = await source.offsets(originals, "start");
  const sourceEnds = await source.offsets(originals, "end");
  const lateText = `It is more than ${inTime(maxLagMs)} behind. See what \`mirror run\` prints.`;
  const offsets = { starts, goals, sourceEnds, ends: ours.ends };
  const groups = readers.map((each) => {
    const { group: name, otherTopics } = each;
    const state = stateOf(each, ours.groups.get(name), sourceEnds);
    const others = otherTopics.length === 0 ? "" : ` It also reads ${otherTopics.join(", ")}.`;
    const delay = ours.late.some(({ group }) => group === name) ? lateText : null;
    const problem = state === "split" ? groupStates.split : delay;
    return { name, state, advice: groupStates[state] + others, otherTopics, problem };
  });
  return { topics: mirrors.map((pair) => statusOf(pair, offsets, lateText)), groups };
}

function statusOf(
  { name, original, mark }: Pair,
  offsets: Record<"starts" | "goals" | "sourceEnds" | "ends", Offsets>,
  lateText: string,
): TopicStatus {
  let lag = 0;
  for (const each of partitionsOf(original)) {
    const end = offsetIn(offsets.ends, each);
    if (end > offsetIn(offsets.sourceEnds, each)) {
      return { name, state: "stopped", lag: null, problem: new DivergedError(each, end).message };
    }
    const next = Math.max(end, offsetIn(offsets.starts, each), mark.starts?.[each.partition] ?? 0);
    lag += Math.max(0, offsetIn(offsets.goals, each) - next);
  }
  if (lag === 0) return { name, state: "current", lag, problem: null };
  return { name, state: "behind", lag, problem: lateText };
}

/** Reports the records after the cut that `back` did not write. */
export async function findForeignWrites({ source }: Clusters, pair: Pair): Promise<string | null> {
  const partitions = partitionsOf(pair.original);
  const ends = await source.offsets(partitions, "end");
  const stableEnds = await source.offsets(partitions, "stable");
  const written: string[] = [];
  for (const each of partitions) {
    const [cut, to] = [cutOf(pair, each.partition), offsetIn(ends, each)];
    if (to <= cut) continue;
    const isOpen = offsetIn(stableEnds, each) < to;
    const last = isOpen ? null : await readBatches(source, { ...each, from: to - 1, to }).next();
    if (last?.value && isReturned(pair, each.partition, last.value.header)) continue;
    written.push(`${nameOf(each)} (${counted(to - cut, "offset")} from ${cut})`);
  }
  if (written.length === 0) return null;
  return (
    `The source has records after the promotion that Sordini lacks, in ${written.join(", ")}. ` +
    "Unless you have gone back, stop their producer, and copy them with `consume` and `produce`."
  );
}
