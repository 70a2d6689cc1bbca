import { basename, join } from "node:path";
import { MalformedError, type NodeId, type TopicId } from "@sordini/base";
import {
  compareLast,
  DirectoryRaftFiles,
  type FoundTopic,
  readMetadata,
  type ReadMetadata,
  recoveredRecords,
  recoveryEpochGap,
  writeRecovered,
} from "@sordini/controller";
import { checkTopicName, NewerRecordError, topicByName } from "@sordini/metadata";
import { FileError, KeyValueStoreError } from "@sordini/storage";
import { NodeFiles } from "../files-node.ts";
import { LevelStorePlace } from "../level-store.ts";
import { systemCrc32c } from "../ports/crc.ts";
import { systemRng } from "../ports/random.ts";
import { ServerError } from "../server-error.ts";
import type { ExaminedFolder } from "./examined-folder.ts";
import { topicsOf } from "./found-logs.ts";
import { beginMoves } from "./moves.ts";

export interface RecoveryChoices {
  /** Which node the recovered folder is of, where its log directory does not say. */
  readonly nodeId: NodeId | null;
  /** Makes topics of the partition folders that the metadata do not name. */
  readonly rebuildsTopics: boolean;
  /** Of topics that are rebuilt. */
  readonly names: ReadonlyMap<TopicId, string>;
}

/** What a recovery would do, and give up. */
export interface RecoveryPlan {
  readonly folders: readonly ExaminedFolder[];
  /** Whose metadata go on. */
  readonly chosen: ExaminedFolder;
  readonly nodeId: NodeId;
  readonly clusterId: string;
  readonly metadata: ReadMetadata;
  /** In log directories, but not in the metadata. */
  readonly lostTopics: readonly FoundTopic[];
  readonly rebuildsTopics: boolean;
  /** Entries that some folder is known to have held and none can show any more. */
  readonly entriesLost: number;
}

/** Chooses the folder that goes furthest, as an election would. Throws ServerError. */
export function planRecovery(
  folders: readonly ExaminedFolder[],
  { nodeId, rebuildsTopics, names }: RecoveryChoices,
): RecoveryPlan {
  const chosen = folders.toSorted((a, b) => compareLast(a.remains, b.remains)).at(-1);
  if (chosen === undefined) throw new ServerError("name at least one folder");
  const clusters = new Set(folders.flatMap(({ remains: { clusterId } }) => clusterId ?? []));
  const [clusterId, another] = [...clusters];
  if (clusterId === undefined) {
    throw new ServerError("none of the folders says which cluster it belongs to");
  }
  if (another !== undefined) {
    throw new ServerError(`the folders are of different clusters: ${[...clusters].join(", ")}`);
  }
  const ofNode = chosen.nodeId ?? nodeId;
  if (ofNode === null) {
    throw new ServerError(`${chosen.path} does not say of which node it is: name it with --node`);
  }
  folders.forEach(refuseNewer);
  const metadata = readMetadataOf(chosen);
  checkNames(names, metadata);
  const heldUpTo = Math.max(...folders.map(({ remains }) => remains.heldUpTo));
  return {
    folders,
    chosen,
    nodeId: ofNode,
    clusterId,
    metadata,
    lostTopics: topicsOf(
      folders.flatMap(({ logs }) => logs),
      metadata,
      names,
    ),
    rebuildsTopics,
    entriesLost: heldUpTo - chosen.remains.last.index,
  };
}

/**
 * Records of a later version are no damage: to give them up is for that version to offer. In no
 * folder, since all of them become empty ones.
 */
function refuseNewer({ path, remains }: ExaminedFolder): void {
  try {
    readMetadata(remains);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    if (!(error instanceof NewerRecordError)) return;
    throw new ServerError(`${path}: ${error.message}, or recover with that version's command`);
  }
}

function readMetadataOf({ path, remains }: ExaminedFolder): ReadMetadata {
  try {
    return readMetadata(remains);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    throw new ServerError(`${path}: its snapshot cannot be read: ${error.message}: leave it out`);
  }
}

function checkNames(names: ReadonlyMap<TopicId, string>, { image }: ReadMetadata): void {
  const taken = new Set<string>();
  for (const name of names.values()) {
    const wrong = checkTopicName(name);
    if (wrong !== null) throw new ServerError(wrong.message);
    if (taken.has(name) || topicByName(image, name) !== undefined) {
      throw new ServerError(`there is another topic ${name}: each needs a name of its own`);
    }
    taken.add(name);
  }
}

/**
 * Carries the plan out: the chosen folder becomes that of a controller that leads alone, all others
 * empty ones, whose controllers can be added to it. What was in them is moved into a folder inside,
 * whose names are returned. The new one is finished before anything is moved, and a carrying out
 * that is interrupted can be finished (moves.ts).
 */
export async function carryOut(plan: RecoveryPlan): Promise<string[]> {
  try {
    return await writeAndMove(plan);
  } catch (error) {
    if (!(error instanceof FileError) && !(error instanceof KeyValueStoreError)) throw error;
    const advice = "run the same command again once that is mended: it goes on where it stopped";
    throw new ServerError(`${error.message}: ${advice}`);
  }
}

async function writeAndMove(plan: RecoveryPlan): Promise<string[]> {
  const { chosen, folders, clusterId, nodeId, metadata } = plan;
  const files = new NodeFiles();
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
  const made = `${chosen.metadata}/recovered-${time}`;
  const terms = folders.map(({ remains }) => remains.term);
  const indexes = folders.map(({ remains }) => remains.heldUpTo);
  const brokerEpoch = Math.max(...folders.map((folder) => folder.brokerEpoch));
  const topics = plan.rebuildsTopics ? plan.lostTopics : [];
  for (const folder of folders) await removeUndecided(folder.metadata);
  const place = new LevelStorePlace(join(made, "log"));
  const raftFiles = new DirectoryRaftFiles(files, made);
  await writeRecovered(
    { location: place, files: raftFiles, crc32c: systemCrc32c, rng: systemRng(), clusterId },
    {
      nodeId,
      // Brokers know entries by their index: they must take what comes now for news.
      at: {
        index: Math.max(...indexes) + recoveryEpochGap,
        term: Math.max(...terms) + recoveryEpochGap,
      },
      records: recoveredRecords(metadata.image, { brokerEpoch, topics }),
    },
  );
  const aside = `before-recovery-${time}`;
  await beginMoves({
    ...{ chosen: chosen.metadata, folders: folders.map((each) => each.metadata), nodeId },
    ...{ made: basename(made), aside, step: "out" },
  });
  return folders.map((folder) => join(folder.metadata, aside));
}

/**
 * What a recovery had made that was interrupted before it marked a folder: it was made of what is
 * still there, and nothing counts on it. Where there is a mark, that one is finished first.
 */
async function removeUndecided(metadata: string): Promise<void> {
  const files = new NodeFiles();
  for (const { name } of await files.list(metadata)) {
    if (/^recovered-\d{8}T\d{6}Z$/.test(name)) await files.remove(join(metadata, name));
  }
}
