import { type Failure, failure, isFailure, type NodeId, type Rng, type Uuid } from "@sordini/base";
import { checkpointFileName, readCheckpoint, writeCheckpoint } from "../journal/checkpoint.ts";
import { inParallel } from "../journal/concurrency.ts";
import { createJournalFiles, isJournalFileName } from "../journal/journal.ts";
import type { Salt } from "../journal/journal-format.ts";
import { scanJournal, secureLastGroup } from "../journal/journal-scan.ts";
import { emptyLogState, encodeLogState, type LogState } from "../journal/log-state.ts";
import { defaultLimits, recoveriesMax, type StorageLimits } from "../limits.ts";
import { logDirectoryName, parseLogDirectoryName, segmentPath } from "../log/names.ts";
import { clearLeftovers, deletedWhileExhausted } from "../log/removed-logs.ts";
import { adviceOn } from "../ports/advice.ts";
import { FileCache } from "../ports/file-cache.ts";
import {
  type DirectoryEntry,
  FileError,
  type FileLock,
  type Files,
  withFile,
} from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import {
  type RecoveredLog,
  type RecoveryContext,
  recoverLog,
  wholly,
} from "../recovery/log-recovery.ts";
import { planRecovery } from "../recovery/recovery-plan.ts";
import { journalRests, removeOldRests } from "../recovery/rests.ts";
import type { LogConfig, LogDirectory, LogDirectoryEvents, LogId } from "../types.ts";
import { findKafkasLogs, refuseKafkasLogs } from "./foreign-logs.ts";
import { DiskLogDirectory } from "./log-directory.ts";
import {
  checkOwner,
  createMetaProperties,
  type MetaProperties,
  readMetaProperties,
  writeMetaProperties,
} from "./meta-properties.ts";
import { Reserve } from "./reserve.ts";

export interface LogDirectoryOptions {
  readonly ports: StoragePorts;
  /**
   * For the directory's id and the journal's salts: must not repeat what it drew at a former start.
   */
  readonly rng: Rng;
  /** Absolute path. */
  readonly directory: string;
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  readonly events: LogDirectoryEvents;
  /** For logs found on disk, until `reconfigure` says otherwise. */
  readonly config: LogConfig;
  readonly limits?: Partial<StorageLimits>;
  /**
   * The directory's lock, when the caller took it: it stays the caller's. Without one it is taken
   * here, and released when the directory is closed.
   */
  readonly lock?: FileLock;
}

/**
 * Opens a directory, takes its lock, and recovers what a crash left behind. Fails when the
 * directory is locked, another cluster's or node's (INCONSISTENT_CLUSTER_ID), or cannot be read or
 * written. A damaged log is no failure: it is named by `damaged()`.
 */
export async function openLogDirectory(
  options: LogDirectoryOptions,
): Promise<LogDirectory | Failure> {
  const { files } = options.ports;
  let lock: FileLock | undefined;
  try {
    const kafkas = await findKafkasLogs(files, options.directory);
    if (kafkas !== null) {
      return failure("KAFKA_STORAGE_ERROR", refuseKafkasLogs(options.directory, kafkas));
    }
    await files.makeDirectory(options.directory);
    const locked = options.lock ?? (await files.lock(options.directory));
    if ("heldBy" in locked) {
      const message = `${options.directory} is in use by ${locked.heldBy}: stop that one first`;
      return failure("KAFKA_STORAGE_ERROR", message);
    }
    lock = options.lock === undefined ? locked : { release: async () => undefined };
    const opened = await openLocked(options, lock);
    if (isFailure(opened)) await lock.release();
    return opened;
  } catch (error) {
    await lock?.release();
    return refusalOf(options.directory, error);
  }
}

type LookedAtDirectory = Pick<LogDirectoryOptions, "directory" | "clusterId" | "nodeId"> & {
  readonly files: Files;
};

/**
 * Looks whether a directory could be opened, as far as that is possible without a change: for whom
 * it is the second thing to open, and the first one cannot be undone. Null: nothing speaks against.
 */
export async function refuseLogDirectory(options: LookedAtDirectory): Promise<Failure | null> {
  const { files, directory } = options;
  try {
    const entries = await files.list(directory);
    const owner = await ownerIn(options, entries);
    if (owner !== null && isFailure(owner)) return owner;
    for (const { name } of entries) {
      if (name !== checkpointFileName && !isJournalFileName(name)) continue;
      await withFile(files, { path: `${directory}/${name}`, mode: "write" }, async () => undefined);
    }
    return null;
  } catch (error) {
    return refusalOf(directory, error);
  }
}

/** What the disk refuses; anything else is thrown on. */
function refusalOf(directory: string, error: unknown): Failure {
  if (!(error instanceof FileError)) throw error;
  const message = `${directory} cannot be opened: ${error.message}${adviceOn(error)}`;
  return failure("KAFKA_STORAGE_ERROR", message);
}

async function openLocked(
  options: LogDirectoryOptions,
  lock: FileLock,
): Promise<LogDirectory | Failure> {
  const { ports, directory } = options;
  const limits = { ...defaultLimits, ...options.limits };
  const entries = await ports.files.list(directory);
  const owner = await identify(options, entries);
  if (isFailure(owner)) return owner;

  const cache = new FileCache(ports.files, limits.openFilesMax);
  const fileCount = limits.journalFileCount;
  const folders = new Set(entries.filter((each) => each.isDirectory).map(({ name }) => name));
  const context = { ...ports, directory, cache, folders };
  const recovered = await recoverLogs({ context, limits }, entries);
  const { logs, wasClean } = recovered;
  const meta = { ...owner, lostTrack: recovered.damage ?? owner.lostTrack };
  // Before there is a checkpoint again that names what was found, as if that were all.
  if (recovered.damage !== null) await writeMetaProperties({ ...ports, directory }, meta);
  // A file that is gone after a crash is all that tells of the loss (F16): it is made again only
  // when the checkpoint names the logs that were damaged, or another crash would hide it (I13).
  const place = { files: ports.files, directory, fileCount };
  if (wasClean) await createJournalFiles(place);
  const salt = newSalt(options.rng);
  const { restsName, ...bounds } = await journalRests(place, { ...recovered, salt });
  await ports.files.syncDirectory(directory);
  const found = {
    ...bounds,
    isClean: false,
    logs: logs.map(({ synced }) => encodeLogState(synced)),
  };
  await writeCheckpoint({ ...ports, directory }, found);
  if (!wasClean) await createJournalFiles(place);
  await removeOldRests(place, restsName);

  const known = new Set(logs.map(({ state }) => logDirectoryName(state.id)));
  const remnants = logIdsOf(entries).filter((id) => !known.has(logDirectoryName(id)));
  await clearLeftovers({ ...ports, directory }, remnants, {
    deleted: recovered.deleted,
    wallMs: ports.clock.wallMs(),
    onAside: (id, path) =>
      ports.log.warn("nothing names this log: it was moved aside", { path, ...id }),
  });
  const reserve = await keepReserve(options, limits);
  return DiskLogDirectory.start({
    ports,
    directory,
    meta,
    limits,
    cache,
    bounds,
    lock,
    wasClean,
    logs: logs.map(({ state, synced }) => ({ state, synced })), // not the bytes of their rests
    config: options.config,
    events: options.events,
    reserve,
  });
}

/** A directory works without its reserve, a little less well once it is full. */
async function keepReserve(
  { ports, directory }: LogDirectoryOptions,
  { reserveBytes, roomBytesMin }: StorageLimits,
): Promise<Reserve> {
  const { files, log } = ports;
  const reserve = new Reserve({ files, directory, sizeBytes: reserveBytes, roomBytesMin });
  try {
    await reserve.keep();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    log.warn("no room for a reserve", { directory, reason: error.message });
    await reserve.release();
  }
  return reserve;
}

function newSalt(rng: Rng): Salt {
  return { high: rng.uint32(), low: rng.uint32() };
}

/** Whose directory it is: read and checked, or made when the directory is new. */
async function identify(
  options: LogDirectoryOptions,
  entries: readonly DirectoryEntry[],
): Promise<MetaProperties | Failure> {
  const { ports, directory, rng } = options;
  const found = await ownerIn({ ...options, files: ports.files }, entries);
  if (found !== null) return found;
  await ports.files.syncDirectory(parentOf(directory)); // it may have been made just now
  // The checkpoint comes first: a directory that has an owner but no checkpoint has lost it.
  const bounds = { salt: newSalt(rng), firstGroup: 1, durableGroup: 0 };
  await writeCheckpoint({ ...ports, directory }, { ...bounds, isClean: true, logs: [] });
  return createMetaProperties({ files: ports.files, directory, rng }, options);
}

/** Null for a new directory. */
async function ownerIn(
  options: LookedAtDirectory,
  entries: readonly DirectoryEntry[],
): Promise<MetaProperties | null | Failure> {
  const { files, directory } = options;
  const found = await readMetaProperties(files, directory);
  if (found !== null) return isFailure(found) ? found : (checkOwner(found, options) ?? found);
  if (logIdsOf(entries).length === 0) return null;
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${directory} holds logs but no meta.properties: put the file back, or empty the directory`,
  );
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(path.lastIndexOf("/"), 1));
}

interface RecoveredLogs {
  readonly logs: readonly RecoveredLog[];
  readonly wasClean: boolean;
  /** Logs that are none any more, as the journal says. */
  readonly deleted: readonly LogId[];
  /** Why there may have been other logs; null: there were not. */
  readonly damage: string | null;
}

async function recoverLogs(
  { context, limits }: { readonly context: RecoveryContext; readonly limits: StorageLimits },
  entries: readonly DirectoryEntry[],
): Promise<RecoveredLogs> {
  const { files, directory, log } = context;
  const nothing = { deleted: [], damage: null };
  const checkpoint = await readCheckpoint(files, directory);
  if ("damage" in checkpoint) {
    const { damage } = checkpoint;
    const reason = `${damage}, so what was durable is not known`;
    return { ...nothing, logs: damagedLogs(entries, reason), wasClean: false, damage };
  }
  const gone = new Set(deletedWhileExhausted(entries).map(logDirectoryName));
  if (checkpoint.isClean) {
    const logs: RecoveredLog[] = [];
    for (const state of checkpoint.logs) {
      if (!gone.has(logDirectoryName(state.id)))
        logs.push(wholly(await checkSizes(context, state)));
    }
    return { ...nothing, logs, wasClean: true };
  }
  const place = { files, directory, fileCount: limits.journalFileCount };
  const { groups, damage } = await scanJournal(place, checkpoint);
  const planned = planRecovery(checkpoint, groups);
  const { deleted } = planned;
  const plans = planned.logs.filter(({ id }) => !gone.has(logDirectoryName(id)));
  log.info("recovering logs", { logs: plans.length, groups: groups.length });
  if (damage !== null) {
    return { ...nothing, logs: damagedLogs(entries, damage), wasClean: false, damage };
  }
  await secureLastGroup(files, groups);
  const logs: RecoveredLog[] = [];
  // On a disk that is nearly full logs are synced: what they have takes no more room.
  const roomBytes = (await files.freeBytes(directory)) / 4;
  const budget = { bytesLeft: Math.min(limits.restsBytesMax, roomBytes) };
  await inParallel(plans.values(), recoveriesMax, async (plan) => {
    logs.push(await recoverLog(context, plan, budget));
  });
  return { logs, wasClean: false, deleted, damage };
}

/** Nothing is known for sure of any log: each that has a directory is out of service. */
function damagedLogs(entries: readonly DirectoryEntry[], damage: string): RecoveredLog[] {
  return logIdsOf(entries).map((id) => wholly({ ...emptyLogState(id, 0), damage }));
}

function logIdsOf(entries: readonly DirectoryEntry[]): LogId[] {
  return entries.flatMap(({ name, isDirectory }) =>
    isDirectory ? (parseLogDirectoryName(name) ?? []) : [],
  );
}

/**
 * After a clean shutdown nothing is scanned; but files that are gone or were cut are noticed (F16).
 */
async function checkSizes(context: RecoveryContext, state: LogState): Promise<LogState> {
  if (state.damage !== null || state.segments.length === 0) return state;
  const path = `${context.directory}/${logDirectoryName(state.id)}`;
  const sizes = new Map<string, number>();
  for (const { name, sizeBytes } of await context.files.list(path)) {
    sizes.set(`${path}/${name}`, sizeBytes);
  }
  for (const { sizeBytes, ...name } of state.segments) {
    const segment = segmentPath(path, { ...name, kind: "log" });
    const actual = sizes.get(segment);
    if (actual === sizeBytes) continue;
    const found = actual === undefined ? "is missing" : `has ${actual} bytes`;
    return { ...state, damage: `${segment} ${found}, it had ${sizeBytes} at the clean shutdown` };
  }
  return state;
}
