// Gathers the facts for `assess.ts` from both clusters.

import { eachInParallel } from "@sordini/base";
import { counted } from "@sordini/base/counted";
import { SordiniError } from "@sordini/client";
import { reportTopic } from "./advice.ts";
import { assessGroup, assessTopic, type PartitionFacts, type Returned } from "./assess.ts";
import { Comparison } from "./comparison.ts";
import {
  denialsAmong,
  type Group,
  type GroupScope,
  offsetOf,
  readersAmong,
  readGroups,
} from "./groups.ts";
import { isReturned, PartitionReturn } from "./partition-return.ts";
import { readBatches } from "./read.ts";
import { type Clusters, nameOf, offsetIn, type Offsets, type Side } from "./side.ts";
import { cutOf, type Pair, partitionOf, partitionsOf, surveyOthers } from "./survey.ts";

/** How long a topic must have had no write before its producers count as stopped. */
export const stillMs = 2_000;

export const queueNote = "A queue that has unfinished jobs may repeat some finished ones.";

/** Assesses topics. The mirrors' `ends` should have reached `goals`, or the source's ends. */
export async function checkTopics(
  clusters: Clusters,
  pairs: readonly Pair[],
  { ends = new Map(), goals }: { readonly ends?: Offsets; readonly goals?: Offsets } = {},
) {
  const all = pairs.flatMap(({ original }) => partitionsOf(original));
  const starts = await clusters.source.offsets(all, "start");
  const sourceEnds = await clusters.source.offsets(all, "end");
  const stableEnds = await clusters.source.offsets(all, "stable");
  const facts = pairs.flatMap((pair) =>
    partitionsOf(pair.original).map((each) => ({
      ...each,
      pair,
      start: Math.max(offsetIn(starts, each), pair.mark.starts?.[each.partition] ?? 0),
      end: pair.copy.isMirror ? offsetIn(ends, each) : cutOf(pair, each.partition),
      goal: offsetIn(goals ?? sourceEnds, each),
      sourceEnd: offsetIn(sourceEnds, each),
      stableEnd: offsetIn(stableEnds, each),
      differs: false,
    })),
  );
  await eachInParallel(facts, async (each) => {
    each.differs = each.pair.copy.isMirror
      ? each.end <= each.stableEnd && (await new Comparison(clusters, each).hasDiverged(each))
      : await hasForeignWrites(clusters.source, each.pair, each);
  });
  const topics = [];
  let groups: Promise<Groups> | undefined;
  for (const [pair, partitions] of Map.groupBy(facts, (each) => each.pair)) {
    const { name, isMirror } = pair.copy;
    const isNeeded = !isMirror && partitions.some(({ differs }) => differs);
    const returns = isNeeded
      ? await checkReturned(clusters, pair, await (groups ??= readBoth(clusters, { ends: starts })))
      : { returned: "unknown" as const, groupsToReturn: [], matchedEnds: [] };
    for (const each of partitions) each.end = returns.matchedEnds[each.partition] ?? each.end;
    topics.push(reportTopic(name, assessTopic({ isMirror, partitions, ...returns })));
  }
  return topics;
}

async function hasForeignWrites(source: Side, pair: Pair, facts: PartitionFacts) {
  const { partition, sourceEnd: to } = facts;
  if (to <= facts.end) return false;
  if (facts.stableEnd < to) return true;
  const range = { ...partitionOf(pair.original, partition), from: to - 1, to };
  const last = await readBatches(source, range).next();
  // There is no batch if retention has emptied the log.
  return !last.done && !isReturned(pair, partition, last.value.header);
}

type Groups = Record<"copies" | "originals", ReadonlyMap<string, Group>>;

/** Sordini comes first, so that an offset which `run` copies in between does not look ahead. */
export async function readBoth(clusters: Clusters, scope: GroupScope): Promise<Groups> {
  const copies = await readGroups(clusters, "target", scope);
  return { copies, originals: await readGroups(clusters, "source", scope) };
}

async function checkReturned(clusters: Clusters, pair: Pair, { copies, originals }: Groups) {
  const [results, groups] = [new Set<Returned>(), new Set<string>()];
  const matchedEnds: number[] = [];
  await eachInParallel(partitionsOf(pair.copy), async (at) => {
    const readers = [...copies.values()].filter((each) => offsetOf(each, at) >= 0);
    const offsets = readers.map((each) => offsetOf(each, at));
    const partition = new PartitionReturn(clusters, pair, at.partition);
    const result = await partition.checkReturned(offsets);
    matchedEnds[at.partition] = partition.matched.sourceOffset;
    if (typeof result === "string") return void results.add(result);
    for (const each of readers) {
      const offset = result.get(offsetOf(each, at)) ?? 0;
      if (each.hasMembers || offset > offsetOf(originals.get(each.group), at))
        groups.add(each.group);
    }
  });
  const returned: Returned = (["no", "unknown"] as const).find((it) => results.has(it)) ?? "yes";
  return { returned, groupsToReturn: [...groups].sort(), matchedEnds };
}

/** Assesses the source's groups that read these topics, or `only` one, in all their mirrors. */
export async function checkGroups(clusters: Clusters, pairs: readonly Pair[], only?: string) {
  const narrow = await checkGroupsIn(clusters, pairs, only);
  const originals = narrow.groups.map(({ original }) => original);
  const { mirrors, promoted } = await surveyOthers(clusters, originals);
  if (mirrors.length + promoted.length === 0) return narrow;
  const names = new Set(originals.map(({ group }) => group));
  const { groups } = await checkGroupsIn(clusters, [...pairs, ...mirrors, ...promoted], only);
  return { ...narrow, groups: groups.filter(({ original }) => names.has(original.group)) };
}

async function checkGroupsIn(clusters: Clusters, pairs: readonly Pair[], only?: string) {
  const { source, target } = clusters;
  const all = pairs.flatMap((pair) => partitionsOf(pair.original).map((at) => ({ ...at, pair })));
  const copied = all.filter(({ pair, partition }) => partition < pair.copy.partitions);
  const ours = await target.offsets(copied, "start");
  const theirs = await source.offsets(all, "start");
  const starts = [];
  const cuts = new Map<string, number>();
  const warnings = new Set<string>();
  for (const { pair, ...each } of all) {
    if (!pair.copy.isMirror) cuts.set(nameOf(each), cutOf(pair, each.partition));
    const start = Math.max(offsetIn(ours, each), pair.mark.starts?.[each.partition] ?? 0);
    if (start <= offsetIn(theirs, each)) continue;
    starts.push({ ...each, offset: start });
    if (!pair.copy.isMirror) continue;
    warnings.add(
      `${pair.name} starts later than on the source. For a whole copy, run the mirror without ` +
        "--since, and delete the topic on Sordini. Groups that have moved then lose their offsets.",
    );
  }
  const { copies, originals } = await readBoth(clusters, { ends: theirs, only });
  // The ends come last, so that they cover every commit that was read.
  const bounds = { starts, cuts, ends: await source.offsets(all, "end") };
  const readers = only === undefined ? readersAmong(originals) : [...originals.values()];
  const groups = readers.map((each) => assessGroup(each, copies.get(each.group), bounds));
  return { groups, warnings: [...warnings, ...denialsAmong(originals)] };
}

/** Warns of delayed jobs and schedules, which are not in their topic yet. */
export async function checkScheduled(side: Side, pairs: readonly Pair[]): Promise<string[]> {
  const counts = await side.call((calls) => calls.countScheduled(pairs.map(({ name }) => name)));
  return [...counts].flatMap(([name, count]) => {
    if (count instanceof SordiniError) {
      return `${name} may have delayed jobs. ${side.explain(count).message}`;
    }
    if (count === 0) return [];
    const jobs = counted(count, "delayed job or schedule", "delayed jobs or schedules");
    return `${name} has ${jobs}, which will stay behind on ${side.name}.`;
  });
}
