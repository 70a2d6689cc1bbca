import { join } from "node:path";
import { isFailure, type LogSink, type NodeId, type TopicId } from "@sordini/base";
import type { FoundPartition, FoundTopic, ReadMetadata } from "@sordini/controller";
import { type LogDirectory, logDirectoryName, parseLogDirectoryName } from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";
import { openLogsOffline } from "../offline-logs.ts";
import { ServerError } from "../server-error.ts";

/** A partition log in a broker's log directory. */
export interface FoundLog {
  readonly nodeId: NodeId;
  /** The broker's log directory. */
  readonly directory: string;
  readonly topicId: TopicId;
  readonly partition: number;
}

/**
 * A topic that has logs on disk but is not in the metadata. It was either lost with the metadata or
 * deleted while one of its brokers was down.
 */
export interface LostTopic {
  readonly topicId: TopicId;
  readonly name: string;
  readonly partitionCount: number;
  readonly logs: readonly FoundLog[];
}

/** A log as its broker will have it after a start. */
interface RecoveredLog extends FoundLog {
  /** The leader epoch of the last batch, or -1 if there is none. */
  readonly leaderEpoch: number;
  /** The offset after the last batch. */
  readonly endOffset: number;
}

/** Lists the partition logs in a broker's log directory. */
export async function findLogs(directory: string, nodeId: NodeId): Promise<FoundLog[]> {
  return (await new NodeFiles().list(directory)).flatMap(({ name, isDirectory }) => {
    const id = isDirectory ? parseLogDirectoryName(name) : undefined;
    return id === undefined ? [] : [{ nodeId, directory, ...id }];
  });
}

/** Topic names are not stored with the logs, so they come from `names` or are generated. */
export function lostTopicsOf(
  logs: readonly FoundLog[],
  { image }: ReadMetadata,
  names: ReadonlyMap<TopicId, string>,
): LostTopic[] {
  const unnamed = logs.filter(({ topicId }) => image.topics.get(topicId) === undefined);
  return [...Map.groupBy(unnamed, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    topicId,
    name: names.get(topicId) ?? `recovered-${topicId}`,
    partitionCount: Math.max(...ofTopic.map(({ partition }) => partition)) + 1,
    logs: ofTopic,
  }));
}

/**
 * Chooses the most advanced replica of each partition as its leader. The segment files do not show
 * which one that is: acknowledged records may be only in the journal, and a start may discard an
 * unsynced tail. This function therefore runs each broker's own log recovery first.
 *
 * The caller must hold the directories' locks. Throws ServerError if a directory cannot be opened
 * or one of the logs is corrupt.
 */
export async function rebuildTopics(topics: readonly LostTopic[]): Promise<FoundTopic[]> {
  const all = topics.flatMap(({ logs }) => logs);
  let recovered: readonly RecoveredLog[] = [];
  for (const [directory, logs] of Map.groupBy(all, (log) => log.directory)) {
    recovered = recovered.concat(await recoverLogs(directory, logs));
  }
  const byTopic = Map.groupBy(recovered, ({ topicId }) => topicId);
  return topics.map(({ topicId, name, partitionCount, logs }) => {
    const byPartition = Map.groupBy(byTopic.get(topicId) ?? [], ({ partition }) => partition);
    const partitions = Array.from({ length: partitionCount }, (_, partition) =>
      partitionOf(partition, byPartition.get(partition) ?? [], logs[0] as FoundLog),
    );
    return { topicId, name, partitions };
  });
}

const ignore = (): void => undefined;
/** The errors of a log recovery reach the operator through its result. */
const silent: LogSink = { debug: ignore, info: ignore, warn: ignore, error: ignore };

async function recoverLogs(directory: string, logs: readonly FoundLog[]): Promise<RecoveredLog[]> {
  const opened = await openLogsOffline(directory, silent, { isLocked: true });
  if (isFailure<LogDirectory>(opened)) throw new ServerError(opened.message);
  try {
    refuseCorruptLogs(opened, logs);
    return logs.flatMap((found) => {
      const log = opened.get(found);
      if (log === undefined) return []; // The log recovery has finished its removal.
      return [{ ...found, leaderEpoch: log.epochs.epochOf(log.logEnd - 1), endOffset: log.logEnd }];
    });
  } finally {
    await opened.close();
  }
}

/** A corrupt log cannot be compared with the others, but it may have records that they lack. */
function refuseCorruptLogs(opened: LogDirectory, logs: readonly FoundLog[]): void {
  const names = new Set(logs.map(logDirectoryName));
  const corrupt = opened.corruptLogs().find(({ id }) => names.has(logDirectoryName(id)));
  if (corrupt === undefined) return;
  throw new ServerError(
    `${join(opened.path, logDirectoryName(corrupt.id))} is corrupt: ${corrupt.reason}. Run ` +
      `\`sordini log repair ${opened.path}\`, and then run the recovery again.`,
  );
}

/** A partition that has no log starts empty on a broker that has another partition of the topic. */
function partitionOf(
  partition: number,
  logs: readonly RecoveredLog[],
  other: FoundLog,
): FoundPartition {
  const longest = logs.toSorted(
    (a, b) => b.leaderEpoch - a.leaderEpoch || b.endOffset - a.endOffset || a.nodeId - b.nodeId,
  );
  const best = (longest[0] ?? other).nodeId;
  const replicas = longest.length === 0 ? [best] : longest.map(({ nodeId }) => nodeId);
  return { partition, replicas, best, leaderEpoch: Math.max(longest[0]?.leaderEpoch ?? 0, 0) };
}
