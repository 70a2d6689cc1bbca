import { setTimeout as sleep } from "node:timers/promises";
import { reportGroup } from "./advice.ts";
import { findBehind, hasFinding } from "./assess.ts";
import { checkGroups, checkTopics } from "./checks.ts";
import { MirrorError } from "./errors.ts";
import { type GroupScope, readersAmong, readGroups, unrelatedPerPoll } from "./groups.ts";
import { type Clusters, offsetIn } from "./side.ts";
import { type Pair, partitionsOf, surveyOthers, surveySome, unpaired } from "./survey.ts";

const pollMs = 500;
const lateGroupText =
  "Its offsets were not copied within --max-lag. If `mirror run` prints no problem, try again: " +
  `it checks only ${unrelatedPerPoll} groups for a first offset every two seconds.`;

export interface StatusOptions {
  /** By default, all mirrors of the source are selected. */
  readonly topics?: RegExp;
  /** Selects one group and its topics instead. */
  readonly group?: string;
  /** In milliseconds. */
  readonly maxLag: number;
}

/** Returns the state of each topic and group, or of one group. */
export async function status(clusters: Clusters, options: StatusOptions) {
  const { topics: pattern, group: only, maxLag: maxLagMs } = options;
  const isPlain = only === undefined;
  const found = isPlain ? await surveySome(clusters, pattern) : await surveyGroup(clusters, only);
  const pairs = [...found.mirrors, ...found.promoted];
  const { late, ...reached } = await awaitMirrors(clusters, found.mirrors, { only, maxLagMs });
  const checked = await checkGroups(clusters, pairs, only);
  for (const warning of checked.warnings) clusters.warn(warning);
  const groups = checked.groups.map((each) => {
    const report = reportGroup(each, clusters.sourceOption);
    const { name, state, findings, advice } = report;
    if (isPlain && state === "ahead") clusters.warn(`Group "${name}": ${advice}`);
    const fails = isPlain ? state === "split" : findings.some((finding) => finding !== "moved");
    const delay = late.includes(name) && hasFinding(each, "behind") ? lateGroupText : null;
    return { ...report, problem: delay ?? (fails ? advice : null) };
  });
  const topics = await checkTopics(clusters, pairs, reached);
  for (const each of unpaired(found)) topics.push({ ...each, state: "stopped", lag: null });
  topics.sort((a, b) => (a.name < b.name ? -1 : 1));
  return { topics, groups };
}

/** Selects a group's topics. Those without a mirror are left to the group's assessment. */
async function surveyGroup(clusters: Clusters, only: string) {
  const group = (await readGroups(clusters, "source", { ends: new Map(), only })).get(only);
  if (group === undefined || group.otherTopics.length === 0) {
    const text = `The source has no offsets of group "${only}". Check its name and its ACLs.`;
    throw new MirrorError(group?.denial ?? text);
  }
  return surveyOthers(clusters, [group]);
}

/**
 * Notes where the source ends, and gives the mirror and any open transaction `maxLagMs` to get
 * there. Timestamps could not tell the delay, because producers choose them.
 */
async function awaitMirrors(
  clusters: Clusters,
  mirrors: readonly Pair[],
  { only, maxLagMs }: Pick<GroupScope, "only"> & { readonly maxLagMs: number },
) {
  const originals = mirrors.flatMap(({ original }) => partitionsOf(original));
  const ids = new Set(mirrors.map(({ copy }) => copy.topicId));
  const goals = await clusters.source.offsets(originals, "end");
  const all = await readGroups(clusters, "source", { ends: goals, only });
  for (const deadlineMs = performance.now() + maxLagMs; ; await sleep(pollMs)) {
    // The mirror may still have to add a partition.
    const listed = await clusters.target.call((calls) => calls.listTopics());
    const copies = listed.filter(({ topicId }) => ids.has(topicId)).flatMap(partitionsOf);
    const ends = await clusters.target.offsets(copies, "end");
    const groups = await readGroups(clusters, "target", { ends: goals, only });
    const late = readersAmong(all).flatMap((each) => {
      const copy = groups.get(each.group);
      // Among many groups, `run` needs several polls to notice that one has begun to read a mirror.
      const isNew = !copy?.offsets.size;
      if (each.isQueue || copy?.hasMembers || (isNew && all.size > unrelatedPerPoll)) return [];
      return findBehind(each, copy, goals).length > 0 ? each.group : [];
    });
    const hasRecords = originals.every((each) => offsetIn(ends, each) >= offsetIn(goals, each));
    const isCurrent = hasRecords && late.length === 0;
    if (isCurrent || performance.now() >= deadlineMs) return { ends, goals, late };
  }
}
