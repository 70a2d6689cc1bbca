import { join } from "node:path";
import { EpochHistory, isFailure, type LogSink, type TopicId } from "@sordini/base";
import type { FoundPartition, FoundTopic, ReadMetadata } from "@sordini/controller";
import {
  type DirectoryEntry,
  isJournalFileName,
  isQuarantinedCopyOf,
  type LogDirectory,
  type LogId,
  logDirectoryName,
  parseLogDirectoryName,
} from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";
import { openLogsOffline } from "../offline-logs.ts";
import { ServerError } from "../server-error.ts";
import { type Candidate, chooseLeader } from "./choose-leader.ts";
import type { ExaminedDirectory } from "./examined-directory.ts";
import { type FoundBroker, type FoundLog, type LostTopic, lostTopicsOf } from "./found-logs.ts";

/** A log after recovery. */
interface Replica extends FoundLog, Candidate {
  /** Describes a corrupt log, and is null for any other. */
  readonly corruption: Corruption | null;
}

interface Corruption {
  readonly reason: string;
  /** False if neither the checkpoint nor the journal records where the log ends. */
  readonly isEndKnown: boolean;
  /** False if the log has neither files nor a quarantined copy. */
  readonly isRepairable: boolean;
}

/**
 * Finds the partitions that the metadata lacks, and chooses a leader for each. The segment files
 * are not enough for that: acknowledged records, and even whole logs, may be only in the journal,
 * and a broker may discard an unsynced tail at startup. This function therefore runs each broker's
 * own log recovery first, and reports its warnings to `log`.
 *
 * The caller must hold the directories' locks. Throws ServerError if a directory cannot be opened,
 * or if a corrupt replica may have records that the intact ones lack.
 */
export async function rebuildTopics(
  { directories, metadata, names }: RebuildSources,
  log: LogSink,
): Promise<FoundTopic[]> {
  let replicas: readonly Replica[] = [];
  for (const broker of directories.flatMap(({ brokers }) => brokers)) {
    replicas = replicas.concat(await recoverReplicas(broker, log));
  }
  return lostTopicsOf(replicas, metadata, names).map((topic) => rebuildTopic(topic, log));
}

interface RebuildSources {
  readonly directories: readonly ExaminedDirectory[];
  readonly metadata: ReadMetadata;
  /** The names for the topics that the metadata lacks. */
  readonly names: ReadonlyMap<TopicId, string>;
}

async function recoverReplicas(
  { directory, nodeId }: FoundBroker,
  log: LogSink,
): Promise<Replica[]> {
  const files = new NodeFiles();
  // A controller's directory has a meta.properties too, and must not become a log directory.
  if (!(await files.list(directory)).some(isPartOfLogs)) return [];
  const opened = await openLogsOffline(directory, log, { isLocked: true });
  if (isFailure<LogDirectory>(opened)) throw new ServerError(opened.message);
  const readable = Array.from(opened.logs(), ({ id, logEnd, epochs }) => ({ id, logEnd, epochs }));
  const corrupt = opened.corruptLogs();
  await opened.close();

  const names = (await files.list(directory)).map(({ name }) => name);
  const suffixedNames = names.filter((name) => name.includes("."));
  const hasCopy = (id: LogId) => suffixedNames.some((name) => isQuarantinedCopyOf(id, name));
  const replicas = readable.map(({ id, logEnd, epochs }): Replica => {
    const condition = hasCopy(id) ? "repaired" : "intact";
    return { ...id, directory, nodeId, logEnd, epochs, condition, corruption: null };
  });
  for (const { id, reason, recorded } of corrupt) {
    const hasFiles = (await files.list(join(directory, logDirectoryName(id)))).length > 0;
    // An interrupted repair leaves the records only in the quarantined copy.
    const isRepairable = hasFiles || hasCopy(id);
    const corruption = { reason, isEndKnown: recorded !== undefined, isRepairable };
    const { logEnd, epochs } = recorded ?? { logEnd: 0, epochs: EpochHistory.empty };
    replicas.push({ ...id, directory, nodeId, logEnd, epochs, condition: "corrupt", corruption });
  }
  return replicas;
}

function isPartOfLogs({ name }: DirectoryEntry): boolean {
  return isJournalFileName(name) || parseLogDirectoryName(name) !== undefined;
}

function rebuildTopic(topic: LostTopic<Replica>, log: LogSink): FoundTopic {
  const { topicId, name, firstPartition, partitionCount, logs } = topic;
  const byPartition = Map.groupBy(logs, ({ partition }) => partition);
  const partitions: FoundPartition[] = [];
  for (let partition = firstPartition; partition < partitionCount; partition++) {
    const found = byPartition.get(partition) ?? [];
    // A partition that has no log starts empty on a broker that has another one of the topic.
    const fallback = (found[0] ?? logs[0]) as Replica;
    const best = (chooseReadableLeader(found, log) ?? fallback).nodeId;
    const others = found.map(({ nodeId }) => nodeId).toSorted((a, b) => a - b);
    partitions.push({
      partition,
      replicas: [...new Set([best, ...others])],
      best,
      leaderEpoch: Math.max(0, ...found.map(({ epochs }) => epochs.lastEpoch)),
    });
  }
  return { topicId, name, partitions };
}

/**
 * Chooses a leader that is not corrupt, or returns undefined if there is none. Corrupt replicas
 * become followers, and their brokers replace them with copies from the leader. Throws ServerError
 * if a repair could save records that the leader would lack.
 */
function chooseReadableLeader(replicas: readonly Replica[], log: LogSink): Replica | undefined {
  const best = replicas.find(mayHaveAnyLength) ?? chooseLeader(replicas);
  if (best === undefined || best.corruption === null) return best;
  const name = logDirectoryName(best);
  const path = join(best.directory, name);
  if (best.corruption.isRepairable) {
    throw new ServerError(
      `${path} is corrupt, and may have records that no intact replica has: ` +
        `${best.corruption.reason}. Run \`sordini log repair ${best.directory} ${name} --yes\` ` +
        "and recover again. The repaired log may then become the leader, although it lacks the " +
        "records that were corrupt.",
    );
  }
  log.warn("The files of the most advanced replica are missing", { path, logEnd: best.logEnd });
  const others = replicas.filter((replica) => replica !== best);
  return chooseReadableLeader(others, log);
}

function mayHaveAnyLength({ corruption }: Replica): boolean {
  return corruption !== null && corruption.isRepairable && !corruption.isEndKnown;
}
