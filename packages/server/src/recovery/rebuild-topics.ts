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
  parseSegmentName,
  repairDirectoryName,
} from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";
import { openLogsOffline } from "../offline-logs.ts";
import { ServerError } from "../server-error.ts";
import { backUpReplicas, type RecordsAtRisk } from "./back-up-replicas.ts";
import { type Candidate, chooseLeader, firstOffsetAtRisk } from "./choose-leader.ts";
import type { ExaminedDirectory } from "./examined-directory.ts";
import { type FoundBroker, type FoundLog, type LostTopic, lostTopicsOf } from "./found-logs.ts";

/** A log after recovery. */
interface Replica extends FoundLog, Candidate {
  /** Why the log is corrupt or missing. It is absent if the log is readable. */
  readonly reason?: string;
  /** False if neither the checkpoint nor the journal records where a corrupt log ends. */
  readonly isEndKnown: boolean;
}

/**
 * Finds the partitions that the metadata lacks, and chooses a leader for each. The segment files
 * are not enough for that: acknowledged records, and even whole logs, may be only in the journal,
 * and a broker may discard an unsynced tail at startup. This function therefore runs each broker's
 * own log recovery first, and reports its warnings to `log`. Finally, it backs up the records that
 * the chosen leaders may lack.
 *
 * The caller must hold the directories' locks. Throws ServerError if a directory cannot be opened,
 * if a name matches no rebuilt topic, or if a corrupt replica may have records that the intact ones
 * lack. Throws FileError if a backup cannot be written.
 */
export async function rebuildTopics(
  { directories, metadata, names }: RebuildSources,
  log: LogSink,
): Promise<FoundTopic[]> {
  let replicas: readonly Replica[] = [];
  for (const broker of directories.flatMap(({ brokers }) => brokers)) {
    replicas = replicas.concat(await recoverReplicas(broker, log));
  }
  const lostTopics = lostTopicsOf(replicas, metadata, names);
  checkNamesAreUsed(names, lostTopics);
  const rebuilt = lostTopics.map((topic) => rebuildTopic(topic, log));
  const atRisk = rebuilt.flatMap((each) => each.atRisk);
  await backUpReplicas(atRisk, log);
  return rebuilt.map(({ topic }) => topic);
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
  const names = (await files.list(directory)).map(({ name }) => name);
  const suffixedNames = names.filter((name) => name.includes("."));
  const hasCopy = (id: LogId) => suffixedNames.some((name) => isQuarantinedCopyOf(id, name));
  const replicas = Array.from(opened.logs(), (each): Replica => {
    const { id, logStart, logEnd, epochs, sizeBytes } = each;
    const condition = hasCopy(id) ? "suspect" : "intact";
    return {
      ...id,
      directory,
      nodeId,
      logStart,
      logEnd,
      epochs,
      sizeBytes,
      condition,
      isEndKnown: true,
    };
  });
  const corruptLogs = opened.corruptLogs();
  await opened.close();

  for (const { id, reason, recorded } of corruptLogs) {
    const entries = await files.list(join(directory, logDirectoryName(id)));
    const hasSegments = entries.some(({ name }) => parseSegmentName(name)?.kind === "log");
    // An interrupted repair leaves the records only in the quarantined copy.
    const isBeingRepaired = hasCopy(id) && suffixedNames.includes(repairDirectoryName(id));
    replicas.push({
      ...id,
      directory,
      nodeId,
      logStart: 0,
      logEnd: recorded?.logEnd ?? 0,
      epochs: recorded?.epochs ?? EpochHistory.empty,
      sizeBytes: 0,
      condition: hasSegments || isBeingRepaired ? "corrupt" : "missing",
      reason,
      isEndKnown: recorded !== undefined,
    });
  }
  return replicas;
}

function isPartOfLogs({ name }: DirectoryEntry): boolean {
  return isJournalFileName(name) || parseLogDirectoryName(name) !== undefined;
}

/** A topic cannot be renamed later, so a mistyped topic id must stop the recovery. */
function checkNamesAreUsed(names: RebuildSources["names"], topics: readonly LostTopic[]): void {
  for (const [topicId, name] of names) {
    if (topics.some((topic) => topic.topicId === topicId && topic.name === name)) continue;
    throw new ServerError(
      `Cannot name topic ${topicId} "${name}": no topic with that id is being rebuilt. ` +
        "Run the command without --yes to list the ids.",
    );
  }
}

function rebuildTopic(
  topic: LostTopic<Replica>,
  log: LogSink,
): { topic: FoundTopic; atRisk: RecordsAtRisk[] } {
  const { topicId, name, firstPartition, partitionCount, logs } = topic;
  const byPartition = Map.groupBy(logs, ({ partition }) => partition);
  const partitions: FoundPartition[] = [];
  const atRisk: RecordsAtRisk[] = [];
  for (let partition = firstPartition; partition < partitionCount; partition++) {
    const found = byPartition.get(partition) ?? [];
    const leader = chooseReadableLeader(found, log);
    if (leader !== undefined) atRisk.push(...rangesToBackUp(found, leader, log));
    // A partition that has no log starts empty on a broker that has another one of the topic.
    const fallback = (found[0] ?? logs[0]) as Replica;
    const best = (leader ?? fallback).nodeId;
    const others = found.map(({ nodeId }) => nodeId).toSorted((a, b) => a - b);
    partitions.push({
      partition,
      replicas: [...new Set([best, ...others])],
      best,
      leaderEpoch: Math.max(0, ...found.map(({ epochs }) => epochs.lastEpoch)),
    });
  }
  return { topic: { topicId, name, partitions }, atRisk };
}

/** A corrupt replica needs only a warning, because its broker quarantines the files. */
function rangesToBackUp(
  replicas: readonly Replica[],
  leader: Replica,
  log: LogSink,
): RecordsAtRisk[] {
  return replicas.flatMap((replica) => {
    const fromOffset = firstOffsetAtRisk(replica, leader);
    if (fromOffset === undefined) return [];
    const path = join(replica.directory, logDirectoryName(replica));
    const range = { path, leader: leader.nodeId, fromOffset, toOffset: replica.logEnd };
    if (replica.condition !== "corrupt") return [range];
    log.warn("A corrupt replica may have records that the leader lacks", range);
    return [];
  });
}

/**
 * Chooses a leader that is not corrupt, or returns undefined if there is none. Corrupt replicas
 * become followers, and their brokers replace them with copies from the leader. Throws ServerError
 * if a repair could save records that the leader would lack.
 */
function chooseReadableLeader(replicas: readonly Replica[], log: LogSink): Replica | undefined {
  const unmeasured = replicas.find((each) => each.condition === "corrupt" && !each.isEndKnown);
  if (unmeasured !== undefined) throw repairRequiredError(unmeasured);
  const choice = chooseLeader(replicas);
  if (choice === undefined) return undefined;
  const { leader, latest, commonEnd } = choice;
  if (leader?.condition === "corrupt") throw repairRequiredError(leader);
  if (commonEnd < latest.logEnd) {
    log.warn("The files of the most advanced replica are missing", {
      path: join(latest.directory, logDirectoryName(latest)),
      lostFrom: commonEnd,
      lostTo: latest.logEnd,
    });
  }
  return leader;
}

function repairRequiredError(replica: Replica): ServerError {
  const { directory, reason } = replica;
  const name = logDirectoryName(replica);
  return new ServerError(
    `${join(directory, name)} is corrupt, and may have records that no intact replica has: ` +
      `${reason}. Run \`sordini log repair ${directory} ${name} --yes\` and recover again. The ` +
      "repaired log may then become the leader, although it lacks the records that were corrupt.",
  );
}
