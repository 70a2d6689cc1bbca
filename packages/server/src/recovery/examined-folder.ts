import { cp, mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { isFailure } from "@sordini/base";
import {
  compareLast,
  DirectoryRaftFiles,
  type SalvagedState,
  salvageState,
} from "@sordini/controller";
import {
  adviceFor,
  FileError,
  type FileLock,
  KeyValueStoreError,
  readMetaProperties,
} from "@sordini/storage";
import { NodeFiles, translated } from "../files-node.ts";
import { LevelStorePlace } from "../level-store.ts";
import { systemCrc32c } from "../ports/crc.ts";
import { ServerError } from "../server-error.ts";
import { type FoundLog, findLogs } from "./found-logs.ts";
import { isRafts, refuseHalfRecovered } from "./moves.ts";

/** One node's folder as it was found; nothing in it was changed. */
export interface ExaminedFolder {
  /** As it was given. */
  readonly path: string;
  /** Of the metadata log. */
  readonly metadata: string;
  /** What the log directory says: null for a metadata folder alone. */
  readonly nodeId: number | null;
  readonly brokerEpoch: number;
  readonly remains: SalvagedState;
  readonly logs: readonly FoundLog[];
}

/** Folders that are locked as long as they are looked at and recovered. */
export interface LockedFolders {
  readonly folders: readonly ExaminedFolder[];
  release(): Promise<void>;
}

/**
 * Locks and reads metadata folders, or log directories with one in it. Throws ServerError when one
 * of them is in use, is no such folder, or cannot be read.
 */
export async function examineFolders(paths: readonly string[]): Promise<LockedFolders> {
  const locks: FileLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0).toReversed()) await lock.release();
  };
  try {
    const folders: ExaminedFolder[] = [];
    for (const path of new Set(paths.map((each) => resolve(each)))) {
      const metadata = await metadataIn(path);
      for (const folder of new Set([path, metadata])) locks.push(await lockOrRefuse(folder));
      refuseHalfRecovered(metadata); // by somebody who had the lock until now
      folders.push(await examine(path, metadata));
    }
    return { folders, release };
  } catch (error) {
    await release();
    if (!(error instanceof FileError) && !(error instanceof KeyValueStoreError)) throw error;
    throw new ServerError(`${error.message}${adviceFor(error)}`);
  }
}

const files = new NodeFiles();
const keptByRecovery = "before-recovery-";

async function metadataIn(path: string): Promise<string> {
  const inside = "__cluster_metadata-0";
  const names = (await files.list(path)).map(({ name }) => name);
  if (names.includes(inside)) return join(path, inside);
  if (names.some((name) => isRafts(name) || name.startsWith(keptByRecovery))) return path;
  throw new ServerError(
    `${path} holds no metadata log: name a controller's metadata.log.dir, or its log.dirs with ` +
      `${inside} in it (create that empty, if it is lost for good)`,
  );
}

/** An empty `.lock` stays: to remove it would let two take the lock of two files of that name. */
export async function lockOrRefuse(folder: string): Promise<FileLock> {
  const locked = await files.lock(folder);
  if (!("heldBy" in locked)) return locked;
  throw new ServerError(`${folder} is in use by ${locked.heldBy}: stop that one first`);
}

async function examine(path: string, metadata: string): Promise<ExaminedFolder> {
  const found = path === metadata ? null : await readMetaProperties(files, path);
  const properties = found === null || isFailure(found) ? null : found;
  const remains = await readBest(metadata);
  return {
    path,
    metadata,
    nodeId: properties?.nodeId ?? null,
    brokerEpoch: properties?.brokerEpoch ?? 0,
    remains: { ...remains, clusterId: remains.clusterId ?? properties?.clusterId ?? null },
    logs: properties === null ? [] : await findLogs(path, properties.nodeId),
  };
}

/**
 * Of the store in its place and those that were set aside, whichever holds most: by a start, or by
 * an earlier recovery. Not the unfinished `recovered-*` of one that was given up: its entries count
 * from behind the gap, and would go further than what the cluster has decided since.
 */
async function readBest(metadata: string): Promise<SalvagedState> {
  const names = (await files.list(metadata)).map(({ name }) => name);
  const earlier = names.filter((name) => name.startsWith(keptByRecovery));
  const own = await readFolder(metadata);
  let best = own;
  for (const name of earlier.toSorted()) {
    const kept = await readFolder(join(metadata, name));
    const isBetter = compareLast(kept, best) > 0;
    const damage = isBetter ? [...own.problems, `read from ${name}`] : best.problems;
    best = merged([best, kept], { best: isBetter ? kept : best, damage });
  }
  return best;
}

async function readFolder(folder: string): Promise<SalvagedState> {
  const names = (await files.list(folder)).map(({ name }) => name);
  const stores = names.filter((name) => /^log(\.damaged-.*)?$/.test(name));
  const all: SalvagedState[] = [];
  for (const store of [null, ...stores.toSorted()]) all.push(await readCopy(folder, store));
  const best = all.toSorted(compareLast).at(-1) as SalvagedState;
  const own = all[Math.max(stores.toSorted().indexOf("log") + 1, 0)] as SalvagedState;
  return merged([own, ...all], { best, damage: own.problems });
}

/** What `best` holds, behind everything that any of them is known to have held. */
function merged(
  all: readonly SalvagedState[],
  { best, damage }: { readonly best: SalvagedState; readonly damage: readonly string[] },
): SalvagedState {
  const [first] = all;
  return {
    ...best,
    term: Math.max(...all.map(({ term }) => term)),
    heldUpTo: Math.max(...all.map(({ heldUpTo }) => heldUpTo)),
    clusterId: best.clusterId ?? first?.clusterId ?? null,
    directoryId: best.directoryId ?? first?.directoryId ?? null,
    problems: damage,
  };
}

/** LevelDB writes whenever it opens: it gets a copy. */
async function readCopy(metadata: string, store: string | null): Promise<SalvagedState> {
  const raftFiles = new DirectoryRaftFiles(files, metadata);
  const rest = { files: raftFiles, crc32c: systemCrc32c };
  if (store === null) return salvageState({ ...rest, location: null });
  const prefix = join(tmpdir(), "sordini-recover-");
  const temporary = await translated(prefix, () => mkdtemp(prefix));
  try {
    const copy = join(temporary, "log");
    await translated(copy, () => cp(join(metadata, store), copy, { recursive: true }));
    return await salvageState({ ...rest, location: new LevelStorePlace(copy) });
  } finally {
    await files.remove(temporary);
  }
}
