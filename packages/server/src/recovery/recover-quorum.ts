import { basename, join } from "node:path";
import { type LogSink, MalformedError, type NodeId, type TopicId } from "@sordini/base";
import { systemCrc32c } from "@sordini/compression/crc";
import {
  compareLast,
  DirectoryRaftFiles,
  readMetadata,
  type ReadMetadata,
  recoveredRecords,
  recoveryEpochGap,
  writeRecovered,
} from "@sordini/controller";
import { checkTopicName, NewerRecordError, topicByName } from "@sordini/metadata";
import { NodeFiles } from "@sordini/node-ports/files";
import { StoreDirectory } from "@sordini/node-ports/raft-store";
import { systemRng } from "@sordini/node-ports/random";
import { ServerError } from "@sordini/server-config/server-error";
import { FileError, KeyValueStoreError } from "@sordini/storage";
import type { ExaminedDirectory } from "./examined-directory.ts";
import { type LostTopic, lostTopicsOf } from "./found-logs.ts";
import { beginMoves } from "./moves.ts";
import { rebuildTopics } from "./rebuild-topics.ts";

export interface RecoveryChoices {
  /** The node id to use if the chosen directory does not record one. */
  readonly nodeId: NodeId | null;
  /** Whether to recreate topics from partition directories that are not in the metadata. */
  readonly rebuildsTopics: boolean;
  /** The names for recreated topics. */
  readonly names: ReadonlyMap<TopicId, string>;
}

/** What a recovery would do, and what it would lose. */
export interface RecoveryPlan {
  readonly directories: readonly ExaminedDirectory[];
  /** The directory whose metadata is kept. */
  readonly chosen: ExaminedDirectory;
  readonly nodeId: NodeId;
  readonly clusterId: string;
  readonly metadata: ReadMetadata;
  /** The topics that have partitions on disk that are not in the metadata. */
  readonly lostTopics: readonly LostTopic[];
  readonly rebuildsTopics: boolean;
  readonly names: RecoveryChoices["names"];
  /** The number of entries that are known to have existed but cannot be read from any directory. */
  readonly entriesLost: number;
}

/** Chooses the most up-to-date directory, as a Raft election would. Throws ServerError. */
export function planRecovery(
  directories: readonly ExaminedDirectory[],
  { nodeId, rebuildsTopics, names }: RecoveryChoices,
): RecoveryPlan {
  const chosen = directories.toSorted((a, b) => compareLast(a.salvaged, b.salvaged)).at(-1);
  if (chosen === undefined) throw new ServerError("Specify at least one directory");
  const clusters = new Set(directories.flatMap(({ salvaged: { clusterId } }) => clusterId ?? []));
  const [clusterId, another] = [...clusters];
  if (clusterId === undefined) {
    throw new ServerError("None of the directories contains a cluster id");
  }
  if (another !== undefined) {
    throw new ServerError(
      `The directories belong to different clusters: ${[...clusters].join(", ")}`,
    );
  }
  const recoveredNodeId = chosen.nodeId ?? nodeId;
  if (recoveredNodeId === null) {
    throw new ServerError(`${chosen.path} does not contain a node id. Specify it with --node.`);
  }
  directories.forEach(refuseNewer);
  const metadata = readMetadataOf(chosen);
  checkNames(names, metadata);
  const heldUpTo = Math.max(...directories.map(({ salvaged }) => salvaged.heldUpTo));
  return {
    directories,
    chosen,
    nodeId: recoveredNodeId,
    clusterId,
    metadata,
    lostTopics: lostTopicsOf(
      directories.flatMap(({ logs }) => logs),
      metadata,
      names,
    ),
    rebuildsTopics,
    names,
    entriesLost: heldUpTo - chosen.salvaged.last.index,
  };
}

/**
 * Throws if a newer version wrote the directory. Its records are not corrupt, so only that version
 * may discard them. Every directory is checked because a recovery empties all of them.
 */
function refuseNewer({ path, salvaged }: ExaminedDirectory): void {
  try {
    readMetadata(salvaged);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    if (!(error instanceof NewerRecordError)) return;
    throw new ServerError(`${path}: ${error.message}, or run the recovery with that version`);
  }
}

function readMetadataOf({ path, salvaged }: ExaminedDirectory): ReadMetadata {
  try {
    return readMetadata(salvaged);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    throw new ServerError(
      `Cannot read the snapshot in ${path}: ${error.message}. Omit this directory.`,
    );
  }
}

function checkNames(names: ReadonlyMap<TopicId, string>, { image }: ReadMetadata): void {
  const taken = new Set<string>();
  for (const name of names.values()) {
    const invalid = checkTopicName(name);
    if (invalid !== null) throw new ServerError(invalid.message);
    if (taken.has(name) || topicByName(image, name) !== undefined) {
      throw new ServerError(`Topic ${name} already exists. Choose a unique name.`);
    }
    taken.add(name);
  }
}

/**
 * Executes the plan. The chosen directory's controller becomes the only voter. The other
 * directories are emptied, so that their controllers can be added to the quorum again. The old
 * files are moved to backup subdirectories, whose paths are returned. The new log is complete
 * before any file is moved, and an interrupted recovery can be finished (moves.ts). If topics are
 * rebuilt, their logs are recovered first, and `log` receives the warnings from that.
 */
export async function executeRecovery(plan: RecoveryPlan, log: LogSink): Promise<string[]> {
  try {
    return await writeAndMove(plan, log);
  } catch (error) {
    if (!(error instanceof FileError) && !(error instanceof KeyValueStoreError)) throw error;
    throw new ServerError(`${error.message}. Fix the problem and run the same command again.`);
  }
}

async function writeAndMove(plan: RecoveryPlan, log: LogSink): Promise<string[]> {
  const { chosen, directories, clusterId, nodeId, metadata } = plan;
  const files = new NodeFiles();
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
  const staging = `${chosen.metadata}/recovered-${time}`;
  const terms = directories.map(({ salvaged }) => salvaged.term);
  const indexes = directories.map(({ salvaged }) => salvaged.heldUpTo);
  const brokerEpoch = Math.max(...directories.map((directory) => directory.brokerEpoch));
  const topics = plan.rebuildsTopics ? await rebuildTopics(plan, log) : [];
  for (const directory of directories) await removeUncommitted(directory.metadata);
  const location = new StoreDirectory(join(staging, "log"), { log });
  const raftFiles = new DirectoryRaftFiles(files, staging);
  await writeRecovered(
    { location, files: raftFiles, crc32c: systemCrc32c, rng: systemRng(), clusterId },
    {
      nodeId,
      // Brokers identify entries by index, so the recovered entries need higher indexes than any
      // that a broker has seen.
      at: {
        index: Math.max(...indexes) + recoveryEpochGap,
        term: Math.max(...terms) + recoveryEpochGap,
      },
      records: recoveredRecords(metadata.image, { brokerEpoch, topics }),
    },
  );
  const backupName = `before-recovery-${time}`;
  await beginMoves({
    chosen: chosen.metadata,
    directories: directories.map((each) => each.metadata),
    nodeId,
    stagingName: basename(staging),
    backupName,
    step: "out",
  });
  return directories.map((directory) => join(directory.metadata, backupName));
}

/**
 * Removes the output of a recovery that was interrupted before it wrote a moves file. Its source
 * files still exist and nothing refers to it. A recovery that has a moves file is finished before
 * this runs.
 */
async function removeUncommitted(metadata: string): Promise<void> {
  const files = new NodeFiles();
  for (const { name } of await files.list(metadata)) {
    if (/^recovered-\d{8}T\d{6}Z$/.test(name)) await files.remove(join(metadata, name));
  }
}
