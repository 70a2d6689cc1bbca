import { join } from "node:path";
import { isFailure, type LogSink, type NodeId, type TopicId } from "@sordini/base";
import type { FoundPartition, FoundTopic } from "@sordini/controller";
import { type CorruptLog, type LogDirectory, type LogId, logDirectoryName } from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";
import { openLogsOffline } from "../offline-logs.ts";
import { ServerError } from "../server-error.ts";
import type { FoundLog, LostTopic } from "./found-logs.ts";

/** The last batch of a log. Both fields are -1 if it is unknown. */
interface LogEnd {
  readonly leaderEpoch: number;
  readonly endOffset: number;
}

/** A log after recovery. */
interface Replica extends FoundLog, LogEnd {
  /** The reason why the log is corrupt, or null if it is intact. */
  readonly corruption: string | null;
}

const unknownEnd: LogEnd = { leaderEpoch: -1, endOffset: -1 };

/**
 * Chooses the most advanced replica of each partition as its leader. The segment files do not show
 * which one that is: acknowledged records may be only in the journal, and a broker may discard an
 * unsynced tail at startup. This function therefore runs each broker's own log recovery first, and
 * reports its warnings to `log`.
 *
 * The caller must hold the directories' locks. Throws ServerError if a directory cannot be opened,
 * or if a corrupt replica may have records that the intact ones lack.
 */
export async function rebuildTopics(
  topics: readonly LostTopic[],
  log: LogSink,
): Promise<FoundTopic[]> {
  const topicIds = new Set(topics.map(({ topicId }) => topicId));
  const owners = new Map(topics.flatMap(({ logs }) => logs).map((each) => [each.directory, each]));
  let replicas: readonly Replica[] = [];
  for (const owner of owners.values()) {
    replicas = replicas.concat(await recoverReplicas(owner, { topicIds, log }));
  }
  const byTopic = Map.groupBy(replicas, ({ topicId }) => topicId);
  const rebuilt: FoundTopic[] = [];
  for (const topic of topics) {
    rebuilt.push(await rebuildTopic(topic, byTopic.get(topic.topicId) ?? []));
  }
  return rebuilt;
}

async function recoverReplicas(
  { directory, nodeId }: Pick<FoundLog, "directory" | "nodeId">,
  { topicIds, log }: { readonly topicIds: ReadonlySet<TopicId>; readonly log: LogSink },
): Promise<Replica[]> {
  const opened = await openLogsOffline(directory, log, { isLocked: true });
  if (isFailure<LogDirectory>(opened)) throw new ServerError(opened.message);
  const describe = ({ topicId, partition }: LogId, end: LogEnd, corruption: string | null) => {
    return { directory, nodeId, topicId, partition, ...end, corruption };
  };
  const replicas = [
    ...Array.from(opened.logs(), (each) => describe(each.id, endOf(each), null)),
    ...opened
      .corruptLogs()
      .map(({ id, recorded, reason }) => describe(id, endOf(recorded), reason)),
  ];
  await opened.close();
  return replicas.filter(({ topicId }) => topicIds.has(topicId));
}

function endOf(log: CorruptLog["recorded"]): LogEnd {
  if (log === undefined) return unknownEnd;
  const { logStart, logEnd, epochs } = log;
  // A log whose records have all expired knows only the epoch at its start.
  const lastOffset = logEnd === 0 ? -1 : Math.max(logEnd - 1, logStart);
  return { leaderEpoch: epochs.epochOf(lastOffset), endOffset: logEnd };
}

async function rebuildTopic(topic: LostTopic, replicas: readonly Replica[]): Promise<FoundTopic> {
  const { topicId, name, partitionCount, logs } = topic;
  const byPartition = Map.groupBy(replicas, ({ partition }) => partition);
  const count = Math.max(partitionCount - 1, ...byPartition.keys()) + 1;
  const partitions: FoundPartition[] = [];
  for (let partition = 0; partition < count; partition++) {
    const ranked = await rank(byPartition.get(partition) ?? []);
    // A partition that has no log starts empty on a broker that has another one of the topic.
    const best: NodeId = (ranked[0] ?? (logs[0] as FoundLog)).nodeId;
    partitions.push({
      partition,
      replicas: [...new Set([best, ...ranked.map(({ nodeId }) => nodeId)])],
      best,
      leaderEpoch: Math.max(0, ...ranked.map(({ leaderEpoch }) => leaderEpoch)),
    });
  }
  return { topicId, name, partitions };
}

/**
 * Sorts the intact replicas from the most to the least advanced. The corrupt ones follow, and their
 * brokers will replace them with copies from the leader.
 */
async function rank(replicas: readonly Replica[]): Promise<Replica[]> {
  const sorted = replicas.toSorted((a, b) => compareEnds(b, a) || a.nodeId - b.nodeId);
  const intact = sorted.filter(({ corruption }) => corruption === null);
  const corrupt = sorted.filter(({ corruption }) => corruption !== null);
  for (const replica of corrupt) await refuseIfAhead(replica, intact[0] ?? unknownEnd);
  return [...intact, ...corrupt];
}

function compareEnds(a: LogEnd, b: LogEnd): number {
  return a.leaderEpoch - b.leaderEpoch || a.endOffset - b.endOffset;
}

/** Throws ServerError if a repair of the corrupt replica could save records beyond `bestEnd`. */
async function refuseIfAhead(corrupt: Replica, bestEnd: LogEnd): Promise<void> {
  const isKnown = corrupt.endOffset !== unknownEnd.endOffset;
  if (isKnown && compareEnds(corrupt, bestEnd) <= 0) return;
  const name = logDirectoryName(corrupt);
  const path = join(corrupt.directory, name);
  if ((await new NodeFiles().list(path)).length === 0) return;
  throw new ServerError(
    `${path} is corrupt, and may have records that no intact replica has: ${corrupt.corruption}. ` +
      `Run \`sordini log repair ${corrupt.directory} ${name} --yes\` and recover again. The ` +
      "repaired log may then become the leader, although it lacks the records that were corrupt.",
  );
}
