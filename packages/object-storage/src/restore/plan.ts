import { counted, eachInParallel, type TopicId } from "@sordini/base";
import { cliFlags } from "@sordini/base/commands";
import {
  isMirrorMark,
  restorePendingKey,
  restoreSourceKey,
  scheduledRecordsTopic,
} from "@sordini/model";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { Backup, BackupGap, BackupTopic } from "../format/backup.ts";
import { type BackupChoice, checkNewest, chooseBackup, findPredecessor } from "./choose.ts";
import { chunksOf, hasCode, type NewTopic, RestoreError, type RestorePorts } from "./ports.ts";
import { getLossReport, withLosses } from "../format/loss-report.ts";
import { withRetries } from "../format/retries.ts";
import { type AcceptedGaps, acceptsGaps } from "./problems.ts";

export interface RestoreRequest extends BackupChoice {
  /** The new name of `topic`. */
  readonly as?: string | undefined;
  /** Restores users, quotas and ACLs even if an earlier run has done so. */
  readonly repeatAccess?: boolean | undefined;
  /** The topics, by their restored names, that may open without what the backup has lost. */
  readonly acceptGaps?: AcceptedGaps | undefined;
}

export interface PlannedTopic {
  readonly source: BackupTopic;
  readonly definition: NewTopic;
  /** The topic that an earlier run of this restore has created. */
  readonly existing: ExistingTopic | undefined;
}

export interface RestorePlan {
  readonly backup: Backup;
  /** Whether the settings of the cluster and its groups are restored. */
  readonly hasConfigs: boolean;
  /** Whether users, quotas and ACLs are restored. */
  readonly hasAccess: boolean;
  /** Whether a single topic returns under its name, by which running clients may know it. */
  readonly replacesDeleted: boolean;
  /** What the backup is known to lack, each with the planned topics that it keeps closed. */
  readonly gaps: readonly Pick<BackupGap, "problem" | "topics">[];
  readonly acceptGaps: AcceptedGaps | undefined;
  readonly brokerCount: number;
  readonly topics: readonly PlannedTopic[];
  /** How the result will differ from the source, as sentences. */
  readonly notes: readonly string[];
}

export interface ExistingTopic {
  readonly topicId: TopicId;
  /** `<backup id>/<topic id>`, or empty if the topic was not restored. */
  readonly origin: string;
  /** Whether a restore of only this topic has created it. */
  readonly isSingle: boolean;
  readonly isPending: boolean;
}

/** Chooses the backup and checks that it can be restored, without changing anything. */
export async function planRestore(
  ports: RestorePorts,
  request: RestoreRequest,
): Promise<RestorePlan> {
  const { clusterId, brokers } = await ports.target.admin.describeCluster();
  const brokerCount = brokers.filter(({ fenced, mode }) => !fenced && mode === "active").length;
  const listed = await ports.target.admin.listTopics();
  const relevant = listed.filter(({ name }) => name === (request.as ?? request.topic ?? name));
  const present = await describeExisting(ports, relevant);
  const backupId = request.backupId ?? resumedIdOf([...present.values()], request);
  const backup = await chooseBackup(ports, { ...request, backupId }, clusterId);
  if (request.topic === undefined) checkWhole(backup);
  const report = await withRetries(ports, () => getLossReport(ports, backup.clusterId));
  const { problems } = withLosses(backup, report);
  const notes = problems.map((problem) => `The backup is incomplete: ${problem}`);
  const isInUse = request.topic === undefined && hasOpenTopic(backup, [...present.values()]);
  if (isInUse) notes.push(inUseNote);
  const sources = backup.topics
    .filter(({ name }) => name !== scheduledRecordsTopic && name === (request.topic ?? name))
    .filter(({ name }) => !isInUse || isFromWholeRestore(backup, present.get(name)));
  const topics: PlannedTopic[] = [];
  await eachInParallel([...sources.entries()], async ([index, source]) => {
    const name = request.as ?? source.name;
    const existing = present.get(name);
    const origin = `${backup.id}/${source.topicId}`;
    const isNewest = request.topic !== undefined && backupId === undefined;
    const earlierId = isNewest ? await findPredecessor(ports, backup, source) : null;
    const recreated =
      earlierId &&
      `An earlier topic "${source.name}" was deleted. For its records, use ` +
        `--backup ${earlierId} --as NAME`;
    if (recreated !== null) notes.push(recreated);
    if (existing !== undefined && existing.origin !== origin) {
      const advice =
        request.topic === undefined
          ? "Restore into an empty cluster, or choose one topic with --topic"
          : (recreated ?? "Choose another name with --as NAME, and an earlier state with --at");
      throw new RestoreError(
        `Topic "${name}" already exists, and was not restored from backup ${backup.id}. ` +
          `${advice}. Delete the existing topic only if you do not need its records.`,
      );
    }
    if (existing?.isPending === false) await checkFinished(ports, name, source);
    const note = (text: string) => existing === undefined && notes.push(`${name}: ${text}`);
    const mark = request.topic === undefined ? origin : `${origin}/single`;
    const wanted = { name, ...adapt(source, { brokerCount, origin: mark }, note) };
    let definition: NewTopic = wanted;
    if (existing === undefined) {
      definition = await withoutDerivedFactor(ports, await validate(ports, wanted, note), source);
      definition = await withoutInheritedRetention(ports, definition, source);
    }
    topics[index] = { source, definition, existing };
  });
  if (request.topic === undefined) checkUnused([...present.keys()], topics);
  const hasConfigs = request.topic === undefined && !isInUse;
  const hasAccess = isInUse ? request.repeatAccess === true : hasConfigs;
  const { topic, as = topic, acceptGaps } = request;
  const acceptsAll = as === undefined ? acceptGaps === true : acceptsGaps(acceptGaps, as);
  if (backupId === undefined && !acceptsAll) await checkNewest(ports, backup, { report, topic });
  const replacesDeleted = topic !== undefined && as === topic;
  if (replacesDeleted && topics[0]?.existing?.isPending !== false) notes.push(restartNote);
  if (replacesDeleted && backupId === undefined && backup.isPartial !== true) notes.push(olderNote);
  if (topics.some(startsRetentionAgain)) notes.push(retentionNote);
  const gaps = gapsOf(backup, topics, request);
  const steps = { hasConfigs, hasAccess, replacesDeleted };
  return { ...steps, backup, gaps, acceptGaps, brokerCount, topics, notes };
}

function checkWhole({ id, isPartial, topics }: Backup): void {
  if (isPartial !== true) return;
  const names = topics.map(({ name }) => name).filter((name) => !isInternalTopic(name));
  throw new RestoreError(
    `Backup ${id} has only topics that were about to be deleted (${names.join(", ")}). ` +
      "Choose one of them with --topic, or another backup for the whole cluster.",
  );
}

const inUseNote =
  "This restore has already opened topics. A topic that was deleted since returns only with " +
  "--topic, and users, quotas and ACLs only with --repeat-access.";

const retentionNote =
  "Restored records stay for a whole retention.ms from now, so a busy topic can grow to twice " +
  "its usual size. To free the space earlier, delete its oldest records or set retention.bytes.";

function startsRetentionAgain({ source, existing }: PlannedTopic): boolean {
  const configs = { ...source.inheritedConfigs, ...source.configs };
  const deletes = configs["cleanup.policy"]?.includes("delete") === true;
  return deletes && Number(configs["retention.ms"]) >= 0 && existing?.isPending !== false;
}

const olderNote =
  "This backup was not made by the topic's deletion, so it lacks any records that came later.";

const restartNote =
  "Restart any Kafka client that had assigned itself partitions of the deleted topic. It would " +
  "keep its old position, and could skip new records. The members of groups need no restart.";

/**
 * Returns the gaps that concern this restore. Throws a RestoreError if the request accepts gaps in
 * an unknown topic, or if its only topic could not open.
 */
function gapsOf(backup: Backup, planned: readonly PlannedTopic[], request: RestoreRequest) {
  const { acceptGaps = [] } = request;
  for (const name of acceptGaps === true ? [] : acceptGaps) {
    if (planned.some(({ definition }) => definition.name === name)) continue;
    const advice =
      request.as === undefined
        ? ""
        : `. Use the new name: ${cliFlags({ "accept-gaps": request.as })}`;
    throw new RestoreError(
      `--accept-gaps takes topics of this restore, and "${name}" is not one${advice}`,
    );
  }
  const unopened = planned.filter(({ existing }) => existing?.isPending !== false);
  const names = new Map(unopened.map(({ source, definition }) => [source.name, definition.name]));
  const opened = new Set(planned.map(({ source }) => source.name).filter((it) => !names.has(it)));
  const consumed = planned.flatMap(({ source: { name } }) => (isInternalTopic(name) ? [] : name));
  const gaps = (backup.gaps ?? []).flatMap(({ kind, problem, topics }) => {
    // A missing group may have read any topic, and would skip records if it started at the end.
    const affected = kind === "groups" ? consumed : topics;
    if (affected.every((name) => opened.has(name) || name === scheduledRecordsTopic)) return [];
    return { problem, topics: affected.flatMap((name) => names.get(name) ?? []) };
  });
  if (request.topic === undefined) return gaps;
  const own = gaps.filter(({ topics }) => topics.length > 0);
  if (own[0] === undefined || acceptsGaps(acceptGaps, request.as ?? request.topic)) return own;
  throw new RestoreError(
    `Topic "${request.topic}" is incomplete in backup ${backup.id} (${own[0].problem}). Choose ` +
      "another backup with --backup or --at, or restore it as it is with --accept-gaps.",
  );
}

/**
 * Returns true if an earlier run of the whole restore has opened a topic. It had created all
 * topics, users and ACLs by then, so whichever is missing now was deleted on purpose.
 */
function hasOpenTopic(backup: Backup, present: readonly ExistingTopic[]): boolean {
  return present.some((each) => isFromWholeRestore(backup, each) && !each.isPending);
}

function isFromWholeRestore({ id }: Backup, topic: ExistingTopic | undefined): boolean {
  return topic?.isSingle === false && topic.origin.startsWith(`${id}/`);
}

/**
 * Throws a RestoreError if the target has other topics. The backup's retention defaults, users and
 * ACLs would also apply to the cluster's own topics.
 */
function checkUnused(present: readonly string[], topics: readonly PlannedTopic[]): void {
  const isResumed = topics.length > 0 && topics.every(({ existing }) => existing !== undefined);
  const planned = new Set(topics.map(({ definition }) => definition.name));
  const other = present.find((name) => !isInternalTopic(name) && !planned.has(name));
  if (isResumed || other === undefined) return;
  throw new RestoreError(
    "A whole restore changes settings, users and ACLs, so it needs an empty cluster. This one " +
      `has the topic "${other}". Use another cluster, or restore single topics with --topic.`,
  );
}

/**
 * Throws a RestoreError if a topic is incomplete although it is no longer pending. An operator may
 * have removed the setting by hand.
 */
async function checkFinished({ target }: RestorePorts, name: string, source: BackupTopic) {
  for (const { partition, offset } of await target.admin.listOffsets([name], "latest")) {
    const end = source.partitions[partition]?.end ?? 0;
    if ((offset ?? 0) >= end) continue;
    throw new RestoreError(
      `${name}-${partition} ends at offset ${offset} instead of ${end}, but the topic no longer ` +
        `has ${restorePendingKey}. Delete the topic, and restore it again.`,
    );
  }
}

async function describeExisting(
  { target: { admin } }: RestorePorts,
  listed: readonly { readonly name: string; readonly topicId: TopicId }[],
) {
  const topics = new Map<string, ExistingTopic>();
  for (const chunk of chunksOf(listed, 100)) {
    const configs = await admin.describeConfigs(chunk.map(({ name }) => ({ type: "topic", name })));
    for (const [index, { name, topicId }] of chunk.entries()) {
      const values = new Map(configs[index]?.entries.map(({ key, value }) => [key, value]));
      const isPending = values.get(restorePendingKey) === "true";
      const source = values.get(restoreSourceKey) ?? "";
      const mark = isMirrorMark(source) ? "" : source;
      const origin = mark.replace(/\/single$/, "");
      topics.set(name, { topicId, origin, isSingle: origin !== mark, isPending });
    }
  }
  return topics;
}

/** Returns the id of the backup that an earlier run used, since a newer one may exist by now. */
function resumedIdOf(topics: readonly ExistingTopic[], { atMs, topic }: RestoreRequest) {
  const restored = topics.filter(
    ({ origin, isSingle }) => origin !== "" && isSingle === (topic !== undefined),
  );
  const finished = atMs === undefined ? restored[0] : undefined;
  return (restored.find(({ isPending }) => isPending) ?? finished)?.origin.split("/")[0];
}

function adapt(
  source: BackupTopic,
  { brokerCount, origin }: { brokerCount: number; origin: string },
  note: (text: string) => void,
): Omit<NewTopic, "name"> {
  const config = without(source.configs, /\.throttled\.replicas$/);
  if (isMirrorMark(config[restoreSourceKey])) {
    note("it was mirrored, and becomes an ordinary topic that can neither resume nor go back");
  }
  config[restorePendingKey] = "true";
  config[restoreSourceKey] = origin;
  const replicationFactor = Math.min(source.replicationFactor, brokerCount);
  if (replicationFactor < source.replicationFactor) {
    note(
      `the replication factor is ${replicationFactor} instead of ${source.replicationFactor}, ` +
        `because the cluster has ${counted(brokerCount, "active broker")}`,
    );
    if (Number(config["min.insync.replicas"]) > replicationFactor) {
      // A minimum of 1 is left unset, so that it rises again when the topic gets more replicas.
      if (replicationFactor === 1) delete config["min.insync.replicas"];
      else config["min.insync.replicas"] = String(replicationFactor);
      note(`min.insync.replicas is lowered to ${replicationFactor}`);
    }
  }
  const effective = { ...source.inheritedConfigs, ...config };
  if (config["remote.storage.enable"] === "true") {
    // The target would check the tiering settings against its own defaults, and might refuse them.
    Object.assign(config, without(effective, /message\./));
  }
  if (config["remote.storage.enable"] === "true" && config["remote.log.copy.disable"] === "true") {
    note("remote.log.copy.disable is set, so all records must fit on the disks");
  }
  const retentionBytes = Number(effective["retention.bytes"]);
  const bytes = source.partitions.reduce((max, each) => Math.max(max, each.bytes), 0);
  const hasBothPolicies = ["compact", "delete"].every((each) =>
    effective["cleanup.policy"]?.includes(each),
  );
  if (hasBothPolicies && retentionBytes >= 0 && bytes > retentionBytes) {
    config["retention.bytes"] = String(retentionBytes + bytes);
    note(
      `retention.bytes is raised from ${retentionBytes} to ${retentionBytes + bytes}, because a ` +
        "backup also has overwritten values. Lower it when the topic has been compacted.",
    );
  }
  return { partitions: source.partitions.length, replicationFactor, config };
}

async function validate(
  ports: RestorePorts,
  topic: NewTopic,
  note: (text: string) => void,
): Promise<NewTopic> {
  try {
    await ports.target.admin.createTopics([topic], { validateOnly: true });
    return topic;
  } catch (error) {
    const isTiered = topic.config["remote.storage.enable"] === "true";
    if (!isTiered || !hasCode(error, "INVALID_CONFIG")) throw error;
    note(`tiered storage is turned off, so all records must fit on the disks: ${error.message}`);
    return validate(ports, { ...topic, config: without(topic.config, /^(remote|local)\./) }, note);
  }
}

/**
 * Leaves the factor to the target if it was derived and the target's default is as large. The
 * topic then gets more replicas when the cluster grows.
 */
async function withoutDerivedFactor(
  { target }: RestorePorts,
  topic: NewTopic,
  source: BackupTopic,
): Promise<NewTopic> {
  const { replicationFactor = 1, ...withDefault } = topic;
  const isChosen =
    source.isFactorAutomatic !== true && replicationFactor === source.replicationFactor;
  if (isChosen) return topic;
  try {
    const [trial] = await target.admin.createTopics([withDefault], { validateOnly: true });
    return (trial?.replicationFactor ?? 0) >= replicationFactor ? withDefault : topic;
  } catch (error) {
    // The target may have a default that needs more brokers than it has.
    if (hasCode(error, "INVALID_REPLICATION_FACTOR")) return topic;
    throw error;
  }
}

/**
 * Leaves an inherited retention to the target if it accepts that, because a topic's own waits for
 * no group. The restore sets it after the creation if the target's default differs.
 */
async function withoutInheritedRetention(
  { target }: RestorePorts,
  topic: NewTopic,
  source: BackupTopic,
): Promise<NewTopic> {
  if (!("retention.ms" in topic.config) || "retention.ms" in source.configs) return topic;
  const withDefault = { ...topic, config: without(topic.config, /^retention\.ms$/) };
  try {
    await target.admin.createTopics([withDefault], { validateOnly: true });
    return withDefault;
  } catch (error) {
    // The target's default may be shorter than the topic's local retention.
    if (hasCode(error, "INVALID_CONFIG")) return topic;
    throw error;
  }
}

function without(config: NewTopic["config"], keys: RegExp): Record<string, string> {
  return Object.fromEntries(Object.entries(config).filter(([key]) => !keys.test(key)));
}
