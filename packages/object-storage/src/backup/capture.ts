// Group offsets are captured before records, so a restored consumer skips nothing (docs/adr/0111).

import { isFailure, type Offset, quoted, sleep } from "@sordini/base";
import { internalTimeoutMs, offsetsTopic } from "@sordini/broker/feature";
import {
  isRestoring,
  partitionOf,
  partitionsOf,
  remotePointerOf,
  scheduledRecordsTopic,
  topicByName,
  type TopicImage,
  topicsOf,
} from "@sordini/metadata";
import { schemasTopic } from "@sordini/model/schemas";
import type { Backup, BackupGroup, BackupPartition, BackupTopic } from "../format/index.ts";
import { isUploadedTopic } from "../remote-storage.ts";
import { cutStartOf, isAppTopic, type LogHistory, type Uploaded } from "./app-topics.ts";
import { type BackupContext, BackupError } from "./context.ts";
import { exportCluster, exportTopic } from "./export-metadata.ts";
import {
  copyOf,
  requestGroups,
  requestUploads,
  type ShardExport,
  uploadsPerCallMax,
} from "./peer-calls.ts";

export type Captured = Omit<Backup, "id" | "clusterId" | "createdAtMs">;

/**
 * The order in which topics are captured. A scheduled job or a closed window leaves its topic only
 * after its result has been written, so capturing that topic first cannot miss both. Schemas come
 * last, so that every captured record has its schema.
 */
const stages: readonly ((topic: string) => boolean)[] = [
  (topic) => topic === scheduledRecordsTopic || topic.endsWith("-changelog"),
  (topic) => topic !== schemasTopic,
  (topic) => topic === schemasTopic,
];

const retryPauseMs = 250;

/**
 * Captures the cluster once. `races` are the problems that another capture may not have. Throws a
 * BackupError if it cannot get current metadata.
 */
export async function capture(context: BackupContext): Promise<Captured & { races: string[] }> {
  const { view } = context;
  const problems: string[] = [];
  // If a restore ends during the capture, an earlier step may have missed its positions or jobs.
  const restoring = new Set<string>();
  const beginStep = async (): Promise<void> => {
    await refreshMetadata(context);
    for (const { name } of topicsOf(view.image)) {
      if (isRestoring(view.image, name)) restoring.add(name);
    }
  };
  await beginStep();
  const appTopics = topicsOf(view.image).filter(
    ({ name }) => isAppTopic(name) && !isRestoring(view.image, name),
  );
  const earlier = await captureTopics(context, appTopics, problems);
  const { groups, producers } = await captureGroups(context, problems);
  const topics = new Map<string, UploadedTopic>();
  for (const isInStage of stages) {
    await beginStep();
    const wanted = topicsOf(view.image)
      .filter(({ name }) => isUploadedTopic(name) && isInStage(name) && !topics.has(name))
      .filter(({ name }) => !restoring.has(name));
    for (const each of await captureTopics(context, wanted, problems)) topics.set(each.name, each);
  }
  for (const name of restoring) problems.push(`Topic ${name} is still being restored`);
  const cut = cutAppTopics(earlier, [...topics.values()]);
  const isCut = cut.topics.some(({ partitions }) => partitions.some((each) => "cutStart" in each));
  return {
    problems: [...new Set(problems)],
    groups,
    ...(isCut && { producers }),
    ...cut,
    ...exportCluster(view.image),
  };
}

type UploadedTopic = Omit<BackupTopic, "partitions"> & { readonly partitions: Uploaded[] };

function cutAppTopics(earlier: readonly UploadedTopic[], all: readonly UploadedTopic[]) {
  const before = new Map(earlier.map((each) => [each.topicId, each.partitions]));
  const races: string[] = [];
  const topics = all.map((topic): BackupTopic => {
    const { name, topicId } = topic;
    const partitions = topic.partitions.map((each, index) => {
      const start = isAppTopic(name) ? cutStartOf(before.get(topicId)?.[index], each) : null;
      if (typeof start === "string") {
        races.push(`${name}-${index} may be ahead of its app's offsets: ${start} meanwhile`);
      }
      return typeof start === "number" ? { ...each.copy, cutStart: start } : each.copy;
    });
    return { ...topic, partitions };
  });
  return { topics, races };
}

/**
 * Describes the positions whose next records were consumed and deleted during the capture. If a
 * position below the log start has not moved since, the live group has lost those records too.
 */
export async function findDeletedPositions(
  context: BackupContext,
  captured: Captured,
): Promise<string[]> {
  const topics = new Map(captured.topics.map((each) => [each.topicId, each]));
  const below = (groups: readonly BackupGroup[]) =>
    groups.flatMap(({ groupId, offsets, shares }) => {
      const starts = shares.map((each) => ({ ...each, offset: each.progress.start }));
      return [...offsets, ...starts].flatMap(({ topicId, partition, offset }) => {
        const topic = topics.get(topicId);
        if (offset >= (topic?.partitions[partition]?.logStart ?? 0)) return [];
        const position = `Offset ${offset} of ${topic?.name}-${partition}`;
        return [`${position}, where group ${quoted(groupId)} resumes, was deleted meanwhile`];
      });
    });
  const suspects = below(captured.groups);
  if (suspects.length === 0) return [];
  await refreshMetadata(context);
  const unmoved = new Set(below((await captureGroups(context, [])).groups));
  return suspects.filter((each) => !unmoved.has(each));
}

/** Waits until the metadata is current. Throws a BackupError if that takes too long. */
export async function refreshMetadata(context: BackupContext): Promise<void> {
  if (await retryForAWhile(context, () => context.sync.barrier(internalTimeoutMs))) return;
  throw new BackupError("The active controller is unreachable");
}

async function captureGroups(context: BackupContext, problems: string[]) {
  const { view } = context;
  const shards = topicByName(view.image, offsetsTopic)?.partitions.values() ?? [];
  const reads = shards.map(async (shard) => {
    const found = { shard: null as ShardExport | null, problem: "" };
    await retryForAWhile(context, async () => {
      const leader = partitionOf(view.image, shard)?.leader ?? -1;
      const reply = await requestGroups(context, leader, shard.partition);
      if (isFailure<ShardExport>(reply)) found.problem = reply.message;
      else found.shard = reply;
      return found.shard?.openGroups.length === 0;
    });
    const name = `${offsetsTopic}-${shard.partition}`;
    if (found.shard === null) problems.push(`The groups of ${name} are missing: ${found.problem}`);
    for (const groupId of found.shard?.openGroups ?? []) {
      problems.push(
        `App ${quoted(groupId)} may not match its offsets: a transaction is still open`,
      );
    }
    return found.shard ?? [];
  });
  const all = (await Promise.all(reads)).flat();
  return {
    groups: all.flatMap((each) => each.groups),
    producers: all.flatMap((each) => each.producers),
  };
}

interface PartitionCapture {
  readonly topicId: string;
  readonly partition: number;
  end: Offset | null;
  problem: string;
  copy?: BackupPartition;
  history?: LogHistory;
}

async function captureTopics(
  context: BackupContext,
  topics: readonly TopicImage[],
  problems: string[],
): Promise<UploadedTopic[]> {
  const { view } = context;
  const exists = ({ topicId }: { readonly topicId: string }) => view.image.topics.has(topicId);
  const all = topics.flatMap(partitionsOf).map(({ topicId, partition }): PartitionCapture => {
    return { topicId, partition, end: null, problem: "" };
  });
  let open = all;
  await retryForAWhile(context, async () => {
    await uploadOnce(context, open);
    open = open.filter((each) => each.copy === undefined && exists(each));
    return open.length === 0;
  });
  const byTopic = Map.groupBy(all, ({ topicId }) => topicId);
  return topics.filter(exists).map((topic) => {
    const partitions = (byTopic.get(topic.topicId) ?? []).map((each) => {
      if (each.copy !== undefined) return { copy: each.copy, history: each.history };
      const copy = copyOf(remotePointerOf(view.image, each));
      problems.push(`${topic.name}-${each.partition} ends at offset ${copy.end}: ${each.problem}`);
      return { copy };
    });
    return { ...exportTopic(view, topic), partitions };
  });
}

async function uploadOnce(context: BackupContext, open: readonly PartitionCapture[]) {
  const { image } = context.view;
  const send = async (leader: number, chunk: readonly PartitionCapture[]): Promise<void> => {
    const uploads = chunk.map(({ topicId, partition, end }) => {
      const leaderEpoch = partitionOf(image, { topicId, partition })?.leaderEpoch ?? 0;
      return { topicId, partition, leaderEpoch, end };
    });
    const reply = await requestUploads(context, leader, uploads);
    for (const [index, each] of chunk.entries()) {
      Object.assign(each, Array.isArray(reply) ? reply[index] : { problem: reply.message });
    }
  };
  const calls: Promise<void>[] = [];
  for (const [leader, own] of Map.groupBy(open, (each) => partitionOf(image, each)?.leader ?? -1)) {
    while (own.length > 0) calls.push(send(leader, own.splice(0, uploadsPerCallMax)));
  }
  await Promise.all(calls);
}

/** Repeats `attempt` until it returns true. Returns false after the time limit of a backup step. */
export async function retryForAWhile(
  { clock, timers, limits }: BackupContext,
  attempt: () => Promise<boolean>,
): Promise<boolean> {
  const deadlineMs =
    clock.monotonicMs() + Math.min(limits.backupWaitMs, limits.collectGraceMs / 12);
  while (!(await attempt())) {
    if (clock.monotonicMs() >= deadlineMs) return false;
    await sleep(timers, retryPauseMs);
  }
  return true;
}
