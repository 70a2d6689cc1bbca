import { isFailure, type LogSink, type TopicId } from "@sordini/base";
import {
  findReplicas,
  type FoundPartition,
  type FoundReplica,
  type FoundTopic,
  type ReadMetadata,
  rebuildPartition,
} from "@sordini/controller";
import { NodeFiles } from "@sordini/node-ports/files";
import { ServerError } from "@sordini/server-config/server-error";
import {
  type DirectoryEntry,
  isJournalFileName,
  type LogDirectory,
  parseLogDirectoryName,
} from "@sordini/storage";
import { openLogsOffline } from "../offline-logs.ts";
import type { ExaminedDirectory } from "./examined-directory.ts";
import { type LostTopic, lostTopicsOf } from "./found-logs.ts";

/**
 * Finds the partitions that the metadata lacks, and chooses a leader for each. The segment files
 * are not enough for that: acknowledged records, and even whole logs, may be only in the journal,
 * and a broker may discard an unsynced tail at startup. This function therefore runs each broker's
 * own log recovery first, and reports its warnings to `log`.
 *
 * The caller must hold the directories' locks. Throws ServerError if a directory cannot be opened,
 * if a name matches no rebuilt topic, or if a corrupt replica may have records that the intact ones
 * lack. Throws FileError if records cannot be quarantined.
 */
export async function rebuildTopics(
  { directories, metadata, names }: RebuildSources,
  log: LogSink,
): Promise<FoundTopic[]> {
  const files = new NodeFiles();
  const brokers = directories.flatMap((each) => each.brokers);
  const directoryCount = brokers.length;
  const opened: LogDirectory[] = [];
  try {
    let replicas: readonly FoundReplica[] = [];
    for (const { nodeId, directory: path } of brokers) {
      // A controller's directory has a meta.properties too, and must not become a log directory.
      if (!(await files.list(path)).some(isPartOfLogs)) continue;
      const directory = await openLogsOffline(path, log, { isLocked: true, directoryCount });
      if (isFailure<LogDirectory>(directory)) throw new ServerError(directory.message);
      opened.push(directory);
      replicas = replicas.concat(await findReplicas(files, { brokerId: nodeId, directory }));
    }
    const lostTopics = lostTopicsOf(replicas, metadata, names);
    checkNamesAreUsed(names, lostTopics);
    const topics: FoundTopic[] = [];
    for (const topic of lostTopics) topics.push(await rebuildTopic(topic, log));
    return topics;
  } finally {
    await Promise.all(opened.map((directory) => directory.close()));
  }
}

interface RebuildSources {
  readonly directories: readonly ExaminedDirectory[];
  readonly metadata: ReadMetadata;
  /** The names for the topics that the metadata lacks. */
  readonly names: ReadonlyMap<TopicId, string>;
}

function isPartOfLogs({ name }: DirectoryEntry): boolean {
  return isJournalFileName(name) || parseLogDirectoryName(name) !== undefined;
}

/** A topic cannot be renamed later, so a mistyped topic id must stop the recovery. */
function checkNamesAreUsed(
  names: RebuildSources["names"],
  topics: readonly LostTopic<FoundReplica>[],
): void {
  for (const [topicId, name] of names) {
    if (topics.some((topic) => topic.topicId === topicId && topic.name === name)) continue;
    throw new ServerError(
      `Cannot name topic ${topicId} "${name}": no topic with that id is being rebuilt. ` +
        "Run the command without --yes to list the ids.",
    );
  }
}

async function rebuildTopic(topic: LostTopic<FoundReplica>, log: LogSink): Promise<FoundTopic> {
  const { topicId, name, firstPartition, partitionCount, logs } = topic;
  const byPartition = Map.groupBy(logs, ({ partition }) => partition);
  // A partition that has no log starts empty on a broker that has another one of the topic.
  const { brokerId } = logs[0] as FoundReplica;
  const empty = { replicas: [brokerId], best: brokerId, leaderEpoch: 0 };
  const partitions: FoundPartition[] = [];
  for (let partition = firstPartition; partition < partitionCount; partition++) {
    const found = byPartition.get(partition);
    const rebuilt = found ? await rebuildPartition(found, log) : { ...empty, partition };
    if (isFailure<FoundPartition>(rebuilt)) throw new ServerError(rebuilt.message);
    partitions.push(rebuilt);
  }
  return { topicId, name, partitions };
}
