import { type Failure, failure, isFailure, type NodeId, type Rng, type Uuid } from "@sordini/base";
import { checkpointFileName, readCheckpoint, writeCheckpoint } from "../journal/checkpoint.ts";
import { inParallel } from "../journal/concurrency.ts";
import {
  createJournalFiles,
  emptyJournalFiles,
  isJournalFileName,
  removeOldTailJournals,
} from "../journal/journal.ts";
import type { Salt } from "../journal/journal-format.ts";
import { emptyUnusedFiles, scanJournal, syncLastGroup } from "../journal/journal-scan.ts";
import { emptyLogState, encodeLogState, type LogState } from "../journal/log-state.ts";
import { defaultLimits, concurrentLogJobsMax, type StorageLimits } from "../limits.ts";
import { readDeletionFiles, removeDeletionFiles } from "../log/deletion-files.ts";
import {
  logDirectoryName,
  parseCleanedByAll,
  parseLogDirectoryName,
  segmentPath,
} from "../log/names.ts";
import { quarantineDirectoryName, removeIncompleteCopies } from "../log/quarantined-records.ts";
import {
  clearLeftovers,
  deletedByName,
  finishRemovals,
  type Leftovers,
} from "../log/removed-logs.ts";
import { adviceFor } from "../ports/advice.ts";
import { FileCache } from "../ports/file-cache.ts";
import {
  type DirectoryEntry,
  FileError,
  type FileLock,
  type Files,
  parentOf,
  withFile,
} from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import {
  type RecoveredLog,
  type RecoveryContext,
  recoverLog,
  fullySynced,
} from "../recovery/log-recovery.ts";
import { observedFiles } from "../recovery/observed-files.ts";
import { planRecovery, withRecordedDeletion } from "../recovery/recovery-plan.ts";
import { journalUnsyncedTails } from "../recovery/unsynced-tails.ts";
import type { LogConfig, LogId } from "../types.ts";
import type { LogDirectory, LogDirectoryEvents } from "../directory-types.ts";
import { highWatermarksFileName } from "./high-watermarks.ts";
import { findKafkaLogs, kafkaLogsMessage } from "./kafka-logs.ts";
import { DiskLogDirectory } from "./log-directory.ts";
import {
  checkOwner,
  createMetaProperties,
  type MetaProperties,
  readMetaProperties,
  writeMetaProperties,
} from "./meta-properties.ts";
import { releaseReserveIfFull, Reserve } from "./reserve.ts";

export interface LogDirectoryOptions {
  readonly ports: StoragePorts;
  /** Generates the directory id and the journal's salts. It must not repeat across restarts. */
  readonly rng: Rng;
  /** An absolute path. */
  readonly directory: string;
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  readonly events: LogDirectoryEvents;
  /** The initial configuration of the logs found on disk, until they are reconfigured. */
  readonly config: LogConfig;
  readonly limits?: Partial<StorageLimits>;
  /**
   * The directory's lock, if the caller already holds it and will release it. By default the
   * directory takes the lock itself, and releases it on close.
   */
  readonly lock?: FileLock;
  /**
   * True for an offline tool. If the broker had crashed, `close` then writes no clean-shutdown
   * flag, because the broker must still report that crash when it registers (I25).
   */
  readonly keepsShutdownState?: boolean;
}

/**
 * Locks and opens a log directory, and recovers it after a crash. Fails if the directory is locked,
 * belongs to another cluster (INCONSISTENT_CLUSTER_ID) or node, has an unsupported format, or
 * cannot be read or written. Corrupt logs do not cause a failure: `corruptLogs()` lists them.
 */
export async function openLogDirectory(
  options: LogDirectoryOptions,
): Promise<LogDirectory | Failure> {
  const { files } = options.ports;
  let lock: FileLock | undefined;
  try {
    const kafkaPath = await findKafkaLogs(files, options.directory);
    if (kafkaPath !== null) {
      return failure("KAFKA_STORAGE_ERROR", kafkaLogsMessage(options.directory, kafkaPath));
    }
    await files.makeDirectory(options.directory);
    const locked = options.lock ?? (await files.lock(options.directory));
    if ("heldBy" in locked) {
      const message = `${options.directory} is in use by ${locked.heldBy}: stop that process first`;
      return failure("KAFKA_STORAGE_ERROR", message);
    }
    lock = options.lock === undefined ? locked : { release: async () => undefined };
    const opened = await openLocked(options, lock);
    if (isFailure(opened)) await lock.release();
    return opened;
  } catch (error) {
    await lock?.release();
    return openFailure(options.directory, error);
  }
}

type CheckedDirectory = Pick<LogDirectoryOptions, "directory" | "clusterId" | "nodeId"> & {
  readonly files: Files;
};

/**
 * Checks, without changing anything, whether a directory is likely to open. A caller uses this
 * before an irreversible step that precedes opening. Returns null if no problem was found.
 */
export async function checkLogDirectory(options: CheckedDirectory): Promise<Failure | null> {
  const { files, directory } = options;
  try {
    const entries = await files.list(directory);
    const owner = await readOwner(options, entries);
    if (owner !== null && isFailure(owner)) return owner;
    for (const { name } of entries) {
      if (name !== checkpointFileName && !isJournalFileName(name)) continue;
      await withFile(files, { path: `${directory}/${name}`, mode: "write" }, async () => undefined);
    }
    return null;
  } catch (error) {
    return openFailure(directory, error);
  }
}

/** Converts a FileError into a Failure, and rethrows any other error. */
function openFailure(directory: string, error: unknown): Failure {
  if (!(error instanceof FileError)) throw error;
  const message = `Cannot open ${directory}: ${error.message}${adviceFor(error)}`;
  return failure("KAFKA_STORAGE_ERROR", message);
}

async function openLocked(
  options: LogDirectoryOptions,
  lock: FileLock,
): Promise<LogDirectory | Failure> {
  const { directory } = options;
  const onProgress = () => options.events.onRecoveryProgress?.();
  // The cache and the open directory get the original port, because they serve the data path.
  const ports = { ...options.ports, files: observedFiles(options.ports.files, onProgress) };
  const limits = { ...defaultLimits, ...options.limits };
  const entries = await ports.files.list(directory);
  const owner = await identify(options, entries);
  if (isFailure(owner)) return owner;
  await releaseReserveIfFull({ ...ports, directory }, limits);

  const cache = new FileCache(options.ports.files, limits.openFilesMax);
  const fileCount = limits.journalFileCount;
  const subdirectories = new Set(
    entries.filter((each) => each.isDirectory).map(({ name }) => name),
  );
  const repairsRanges = options.events.onCorruptRead !== undefined;
  const context = { ...ports, directory, cache, subdirectories, repairsRanges };
  const recovered = await recoverLogs({ context, limits }, entries, onProgress);
  const { logs, wasClean } = recovered;
  const meta = { ...owner, inventoryLoss: recovered.corruption ?? owner.inventoryLoss };
  // The loss must be recorded first, because the new checkpoint will look like a complete list.
  if (recovered.corruption !== null) await writeMetaProperties({ ...ports, directory }, meta);
  // After a crash, a missing journal file is the only evidence of the loss (F16). It is recreated
  // only after the checkpoint has marked the logs corrupt, or a second crash would hide it (I13).
  const journalFiles = { files: ports.files, directory, fileCount };
  if (wasClean) await createJournalFiles(journalFiles);
  const salt = newSalt(options.rng);
  const { tailJournalName, ...bounds } = await journalUnsyncedTails(journalFiles, {
    ...recovered,
    salt,
  });
  await ports.files.syncDirectory(directory);
  const found = {
    ...bounds,
    isClean: false,
    logs: logs.map(({ synced }) => encodeLogState(synced)),
  };
  await writeCheckpoint({ ...ports, directory }, found);
  if (!wasClean) await createJournalFiles(journalFiles);
  await emptyJournalFiles(journalFiles);
  await removeOldTailJournals(journalFiles, tailJournalName);
  await removeObsoleteFiles(context, logs);
  const { reserve, isFull } = await allocateReserve(options, limits);
  return DiskLogDirectory.start({
    ports: options.ports,
    directory,
    meta,
    limits,
    cache,
    bounds,
    lock,
    wasClean,
    hasHighWatermarks: entries.some(({ name }) => name === highWatermarksFileName),
    marksCleanShutdown: wasClean || options.keepsShutdownState !== true,
    // Omitting `unsyncedTail` lets its bytes be garbage-collected.
    logs: logs.map(({ state, synced }) => ({ state, synced })),
    config: options.config,
    events: options.events,
    reserve,
    isFull,
  });
}

/** Removes or quarantines what the new checkpoint, which lists `logs`, does not need. */
async function removeObsoleteFiles(
  context: RecoveryContext,
  logs: readonly RecoveredLog[],
): Promise<void> {
  const entries = await context.files.list(context.directory);
  await removeDeletionFiles(context, entries);
  const known = new Set(logs.map(({ state }) => logDirectoryName(state.id)));
  const unknownLogs = logIdsOf(entries).filter((id) => !known.has(logDirectoryName(id)));
  await clearLeftovers(context, unknownLogs, leftoversOf(context));
  if (context.subdirectories.has(quarantineDirectoryName)) await removeIncompleteCopies(context);
}

function leftoversOf({ clock, log }: Pick<StoragePorts, "clock" | "log">): Leftovers {
  return {
    wallMs: clock.wallMs(),
    onQuarantined: (id, path) =>
      log.warn("Quarantined a log that is in neither checkpoint nor journal", { path, ...id }),
  };
}

/** Allocates the reserve if possible. The directory also opens without one. */
async function allocateReserve(
  { ports, directory }: LogDirectoryOptions,
  { reserveBytes, reopenFreeBytesMin }: StorageLimits,
): Promise<{ readonly reserve: Reserve; readonly isFull: boolean }> {
  const { files, log } = ports;
  const reserve = new Reserve({ files, directory, sizeBytes: reserveBytes, reopenFreeBytesMin });
  try {
    await reserve.allocate();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    log.warn("Cannot allocate the disk space reserve", { directory, reason: error.message });
    await reserve.release();
    return { reserve, isFull: error.code === "ENOSPC" };
  }
  return { reserve, isFull: false };
}

function newSalt(rng: Rng): Salt {
  return { high: rng.uint32(), low: rng.uint32() };
}

/** Reads and validates meta.properties, or creates it if the directory is new. */
async function identify(
  options: LogDirectoryOptions,
  entries: readonly DirectoryEntry[],
): Promise<MetaProperties | Failure> {
  const { ports, directory, rng } = options;
  const found = await readOwner({ ...options, files: ports.files }, entries);
  if (found !== null) return found;
  await ports.files.syncDirectory(parentOf(directory)); // The directory may have just been created.
  // The checkpoint is written first, so that meta.properties without a checkpoint proves a loss.
  const bounds = { salt: newSalt(rng), firstGroup: 1, durableGroup: 0 };
  await writeCheckpoint({ ...ports, directory }, { ...bounds, isClean: true, logs: [] });
  return createMetaProperties({ files: ports.files, directory, rng }, options);
}

/** Returns the validated meta.properties, or null for a new directory. */
async function readOwner(
  options: CheckedDirectory,
  entries: readonly DirectoryEntry[],
): Promise<MetaProperties | null | Failure> {
  const { files, directory } = options;
  const found = await readMetaProperties(files, directory);
  if (found !== null) return isFailure(found) ? found : (checkOwner(found, options) ?? found);
  if (logIdsOf(entries).length === 0) return null;
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${directory} contains logs but no meta.properties: restore the file, or empty the directory`,
  );
}

interface RecoveredLogs {
  readonly logs: readonly RecoveredLog[];
  readonly wasClean: boolean;
  /** The reason why `logs` may be incomplete, or null if it is complete. */
  readonly corruption: string | null;
}

async function recoverLogs(
  { context, limits }: { readonly context: RecoveryContext; readonly limits: StorageLimits },
  entries: readonly DirectoryEntry[],
  onProgress: () => void,
): Promise<RecoveredLogs> {
  const { files, directory, log } = context;
  const checkpoint = await readCheckpoint(files, directory);
  if ("corruption" in checkpoint) {
    const { corruption } = checkpoint;
    const reason = `${corruption}, so it is unknown which records were durable`;
    return { logs: allLogsCorrupt(entries, reason), wasClean: false, corruption };
  }
  const removed = new Set(deletedByName(entries).map(logDirectoryName));
  if (checkpoint.isClean) {
    const logs: RecoveredLog[] = [];
    for (const state of checkpoint.logs) {
      if (!removed.has(logDirectoryName(state.id)))
        logs.push(fullySynced(await checkSizes(context, state)));
    }
    return { logs, wasClean: true, corruption: null };
  }
  const journalFiles = { files, directory, fileCount: limits.journalFileCount };
  const { groups, corruption } = await scanJournal(journalFiles, checkpoint);
  const planned = planRecovery(checkpoint, groups);
  const deletionFiles = await readDeletionFiles(context, entries);
  const plans = planned.logs
    .filter(({ id }) => !removed.has(logDirectoryName(id)))
    .map((plan) => withRecordedDeletion(plan, deletionFiles.get(logDirectoryName(plan.id))));
  log.info("Recovering logs", { logs: plans.length, groups: groups.length });
  if (corruption !== null) {
    return { logs: allLogsCorrupt(entries, corruption), wasClean: false, corruption };
  }
  await syncLastGroup(files, groups);
  const unfinished = planned.removals.filter(({ id }) =>
    context.subdirectories.has(logDirectoryName(id)),
  );
  await finishRemovals(context, unfinished, leftoversOf(context));
  const logs: RecoveredLog[] = [];
  // On a nearly full disk, logs are synced instead of journaled again, which needs no extra space.
  const freeBytes = await files.freeBytes(directory);
  const spareBytes = freeBytes / 4;
  // The last group may have reached only the journal, so replaying it can need that much space.
  if (freeBytes < limits.groupBytesMax) await emptyUnusedFiles(journalFiles, groups);
  const budget = { bytesLeft: Math.min(limits.unsyncedTailsTotalBytesMax, spareBytes) };
  await inParallel(plans.values(), concurrentLogJobsMax, async (plan) => {
    logs.push(await recoverLog(context, plan, budget));
    onProgress();
  });
  return { logs, wasClean: false, corruption };
}

/** Marks every log that has a directory as corrupt. It is used when no log state can be trusted. */
function allLogsCorrupt(entries: readonly DirectoryEntry[], corruption: string): RecoveredLog[] {
  return logIdsOf(entries).map((id) => fullySynced({ ...emptyLogState(id, 0), corruption }));
}

function logIdsOf(entries: readonly DirectoryEntry[]): LogId[] {
  return entries.flatMap(({ name, isDirectory }) =>
    isDirectory ? (parseLogDirectoryName(name) ?? []) : [],
  );
}

/** Detects missing or truncated segments after a clean shutdown, when nothing is scanned (F16). */
async function checkSizes(context: RecoveryContext, state: LogState): Promise<LogState> {
  const logName = logDirectoryName(state.id);
  // A log that retention has emptied can still have the file of `cleanedByAll`.
  const wasWritten = state.endOffset > 0 && context.subdirectories.has(logName);
  if (state.corruption !== null || (state.segments.length === 0 && !wasWritten)) return state;
  const path = `${context.directory}/${logName}`;
  const sizes = new Map<string, number>();
  let cleanedByAll = 0;
  for (const { name, sizeBytes } of await context.files.list(path)) {
    sizes.set(`${path}/${name}`, sizeBytes);
    cleanedByAll = Math.max(cleanedByAll, parseCleanedByAll(name));
  }
  const segments = [];
  for (const segment of state.segments) {
    const { sizeBytes } = segment;
    const file = segmentPath(path, { ...segment, kind: "log" });
    const actual = sizes.get(file);
    const isRepairable =
      context.repairsRanges && sizes.size > 0 && segment !== state.segments.at(-1);
    const isShort = isRepairable && (actual ?? 0) < sizeBytes;
    if (actual !== sizeBytes && !isShort) {
      const found = actual === undefined ? "is missing" : `has ${actual} bytes`;
      return { ...state, corruption: `${file} ${found}, but had ${sizeBytes} at shutdown` };
    }
    if (actual === undefined) await context.cache.create(file);
    segments.push({ ...segment, isShort });
  }
  return { ...state, segments, cleanedByAll };
}
