// Every command starts by pairing the topics of both clusters. The marks are the only state.

import { SordiniError, type TopicListing, type TopicPartition } from "@sordini/client";
import type { PartitionWithId, TopicSetting } from "@sordini/client/internal";
import {
  type MirrorMark,
  parseMirrorMark,
  restorePendingKey,
  restoreSourceKey,
} from "@sordini/model";
import { describeDivergence, freshCopyAdvice } from "./advice.ts";
import { MirrorError } from "./errors.ts";
import type { Group } from "./groups.ts";
import { type Clusters, type Side } from "./side.ts";

/** The settings that decide how long records exist. No topic is copied without them. */
export const retentionKeys = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "delete.retention.ms",
  "min.compaction.lag.ms",
  "max.compaction.lag.ms",
];

/** The settings that a mirror takes from its source. */
export const copiedKeys = [
  ...retentionKeys,
  "min.cleanable.dirty.ratio",
  "max.message.bytes",
  "compression.type",
  "message.timestamp.type",
  "message.timestamp.before.max.ms",
  "message.timestamp.after.max.ms",
];
const describedKeys = [...copiedKeys, "min.insync.replicas", restorePendingKey, restoreSourceKey];

/** Maps the `key=value` that only Redpanda reports to the value that has the same effect here. */
const translations: ReadonlyMap<string, string> = new Map([
  // Tombstones stay forever.
  ["delete.retention.ms=-1", `${100 * 365 * 86_400_000}`],
  ["cleanup.policy=none", ""],
  // Redpanda has long ignored this setting, so the copy keeps the codec of each batch.
  ["compression.type=none", "producer"],
]);

/** The source's log no longer continues the copy, so waiting cannot help. */
export class DivergedError extends MirrorError {
  constructor(partition: TopicPartition, end: number) {
    super(describeDivergence(partition, end));
  }
}

export interface Topic extends TopicListing {
  /** The effective values. It is empty if `problem` says why they could not be read. */
  readonly settings: Readonly<Record<string, string>>;
  /** Where each of the `settings` comes from. */
  readonly origins: Readonly<Record<string, TopicSetting>>;
  readonly problem: string | null;
  readonly mark: MirrorMark | null;
  readonly isMirror: boolean;
}

/** A topic of the source, and its copy on Sordini. */
export interface Pair {
  readonly name: string;
  readonly original: Topic;
  readonly copy: Topic;
  readonly mark: MirrorMark;
}

export interface TopicProblem {
  readonly name: string;
  readonly problem: string;
  /** True if the topic could not be checked, for example for lack of a permission. */
  readonly isUnknown?: boolean;
}

export interface Survey {
  readonly clusterId: string;
  readonly mirrors: Pair[];
  readonly promoted: Pair[];
  /** The source's topics that have no copy yet. */
  readonly missing: Topic[];
  readonly stopped: TopicProblem[];
}

/** Pairs the topics that match, or without a pattern, those from this source among `names`. */
export async function survey(
  { source, target }: Clusters,
  pattern?: RegExp,
  names?: ReadonlySet<string>,
): Promise<Survey> {
  // The source is read last, so that it has every partition that another process has copied.
  const copies = await describeTopics(
    target,
    (name) => pattern?.test(name) ?? names?.has(name) ?? true,
  );
  const originals = await describeTopics(source, (name) => pattern?.test(name) ?? copies.has(name));
  const clusterId = await source.call(async ({ metadata }) => {
    if (metadata.clusterId === "") await metadata.refresh();
    return metadata.clusterId;
  });
  const found: Survey = { clusterId, mirrors: [], promoted: [], missing: [], stopped: [] };
  for (const name of [...new Set([...copies.keys(), ...originals.keys()])].sort()) {
    const [original, copy] = [originals.get(name), copies.get(name)];
    const mark = copy?.mark?.clusterId === clusterId ? copy.mark : null;
    // Only a mirror needs its original. That of a promoted topic is deleted sooner or later.
    if (original === undefined && !(mark !== null && copy?.isMirror)) continue;
    if (pattern === undefined && mark === null && copy?.problem === null) continue;
    const unreadable = original?.problem ?? copy?.problem ?? null;
    const problem = unreadable ?? checkPair(original, copy, mark);
    if (problem !== null) found.stopped.push({ name, problem, isUnknown: unreadable !== null });
    else if (original && copy && mark) {
      (copy.isMirror ? found.mirrors : found.promoted).push({ name, original, copy, mark });
    } else if (original) found.missing.push(original);
  }
  return found;
}

/** Pairs the groups' other topics, as far as they came from this source. */
export function surveyOthers(clusters: Clusters, groups: readonly Pick<Group, "otherTopics">[]) {
  return survey(clusters, undefined, new Set(groups.flatMap(({ otherTopics }) => otherTopics)));
}

/** Like `survey`, but throws a MirrorError if it finds no topic, and names those it skips. */
export async function surveySome(clusters: Clusters, pattern?: RegExp): Promise<Survey> {
  const found = await survey(clusters, pattern);
  const { mirrors, promoted, missing, stopped } = found;
  const { source, target, warn } = clusters;
  const names = new Set([...mirrors, ...promoted, ...missing, ...stopped].map(({ name }) => name));
  // One misspelled name in 'orders|paymnts' would otherwise go unnoticed.
  const listed = /^\^\(\?:([^([]*)\)\$$/.exec(pattern?.source ?? "")?.[1]?.split("|") ?? [];
  for (const name of listed.filter((each) => /^[\w.-]+$/.test(each))) {
    const own = new RegExp(`^${name}$`);
    if (names.size === 0 || [...names].some((each) => own.test(each))) continue;
    warn(`The source has no topic "${name}", or does not grant Read on it.`);
  }
  const [ours, theirs] = [await listNames(target), await listNames(source)];
  const isSelected = (name: string) => pattern?.test(name) ?? (ours.has(name) && theirs.has(name));
  const skipped = [...new Set([...ours, ...theirs])].filter((n) => isSelected(n) && !names.has(n));
  if (skipped.length > 0) warn(`These are not mirrored, and are skipped: ${skipped.join(", ")}.`);
  if (names.size > 0) return found;
  throw new MirrorError(
    pattern === undefined
      ? `No topic on ${target.name} is a mirror of ${source.name}. Start \`sordini mirror run\`.`
      : `No topic on ${source.name} matches --topics. The pattern must match a whole name, as ` +
          "'orders|pay.*' does, and the login needs Read and DescribeConfigs on the topics.",
  );
}

async function listNames(side: Side): Promise<Set<string>> {
  const topics = await side.call((calls) => calls.listTopics());
  return new Set(topics.flatMap(({ name, isInternal }) => (isInternal ? [] : name)));
}

function checkPair(original: Topic | undefined, copy: Topic | undefined, mark: MirrorMark | null) {
  if (copy === undefined) return null;
  if (original === undefined) {
    return (
      "The source has deleted it, or no longer grants Read. Delete it on Sordini too, or keep " +
      "it with `sordini mirror promote --force --topics TOPIC`."
    );
  }
  if (original.topicId === copy.topicId) {
    return "Both addresses lead to the same cluster. Name the Sordini cluster with -b.";
  }
  if (mark === null) {
    return (
      "It exists on Sordini, but was not mirrored from this source. Leave it out of --topics, " +
      "or delete it on Sordini if you do not need its records."
    );
  }
  if (mark.topicId !== original.topicId) {
    const advice = copy.isMirror ? freshCopyAdvice : "Leave it out of --topics.";
    return `The source has deleted it and created it again. ${advice}`;
  }
  if (!copy.isMirror && mark.cuts === undefined) {
    return "It was opened without `sordini mirror promote`. Leave it out of --topics.";
  }
  if (copy.isMirror && copy.partitions > original.partitions) {
    return `It has more partitions on Sordini than on the source. ${freshCopyAdvice}`;
  }
  return null;
}

/** Describes the wanted topics by name, apart from the cluster's own. */
export async function describeTopics(side: Side, isWanted: (name: string) => boolean) {
  const all = await side.call((calls) => calls.listTopics());
  const listed = all.filter(({ name }) => !name.startsWith("__") && isWanted(name));
  const names = listed.map(({ name }) => name);
  const described = await side.call((calls) => calls.describeSettings(names, describedKeys));
  const topics = new Map<string, Topic>();
  for (const listing of listed) {
    const result = described.get(listing.name) ?? {};
    const hasFailed = result instanceof SordiniError;
    const problem = hasFailed ? side.explain(result).message : null;
    const origins = hasFailed ? {} : result;
    const settings = translate(origins);
    const mark = parseMirrorMark(settings[restoreSourceKey]);
    const isMirror = mark !== null && settings[restorePendingKey] === "true";
    topics.set(listing.name, { ...listing, settings, origins, problem, mark, isMirror });
  }
  return topics;
}

function translate(origins: Topic["origins"]): Topic["settings"] {
  return Object.fromEntries(
    Object.entries(origins).map(([key, { value }]) => [
      key,
      translations.get(`${key}=${value}`) ?? value,
    ]),
  );
}

/** Returns the topics that have no usable copy, each with the reason. */
export function unpaired({ missing, stopped }: Survey): TopicProblem[] {
  const problem = "It has no mirror. Start `sordini mirror run`, or leave it out of --topics.";
  return [...stopped, ...missing.map(({ name }) => ({ name, problem }))];
}

/** Returns a line for each topic or group that has a problem. */
export function problemsOf(all: readonly { name: string; problem: string | null }[]): string[] {
  return all.flatMap(({ name, problem }) => (problem === null ? [] : `${name}: ${problem}`));
}

export function partitionsOf(topic: TopicListing): PartitionWithId[] {
  return Array.from({ length: topic.partitions }, (_, index) => partitionOf(topic, index));
}

export function partitionOf({ name, topicId }: TopicListing, partition: number): PartitionWithId {
  return { topic: name, topicId, partition };
}

export function hasPolicy({ settings }: Topic, policy: "compact" | "delete"): boolean {
  return settings["cleanup.policy"]?.includes(policy) === true;
}

/** Returns where a partition ended at the promotion. One that was added later was empty. */
export function cutOf({ mark }: Pair, partition: number): number {
  return mark.cuts?.[partition] ?? 0;
}
