import type { Fifo } from "@sordini/base";
import type { ControlEntry, JournalEntry } from "./journal-format.ts";
import type { CommittedLog, QueuedAppend } from "./queued-append.ts";
import type { WriteCosts } from "./write-costs.ts";

/** A journal entry other than an append. Without an entry, it is a barrier in the queue. */
export interface ControlOperation {
  readonly kind: "control";
  readonly entry: ControlEntry | null;
  /**
   * Called synchronously when the entry becomes durable, so that the next checkpoint sees its
   * effect.
   */
  readonly onDurable: () => void;
  readonly onFailed: (error: Error) => void;
}

export type Operation<Log extends CommittedLog> = QueuedAppend<Log> | ControlOperation;

/** How an append becomes durable: through the journal, by syncing its segment, or not at all. */
type WritePath = "journal" | "direct" | "page-cache";

/** The appends of one log in a group. There is at least one. */
export interface LogAppends<Log extends CommittedLog = CommittedLog> {
  readonly log: Log;
  readonly appends: QueuedAppend<Log>[];
  sizeBytes: number;
  requiresSync: boolean;
  /** The path is chosen once per group, because the log's config may change during the commit. */
  path: WritePath;
}

/** The operations that are committed together. */
export interface Group<Log extends CommittedLog> {
  readonly logs: readonly LogAppends<Log>[];
  /** The logs whose path is "journal", and those whose path is "direct". */
  readonly journaled: readonly LogAppends<Log>[];
  readonly direct: readonly LogAppends<Log>[];
  /** The entries to write to the journal, in the order in which they were queued. */
  readonly entries: readonly JournalEntry[];
  readonly controls: readonly ControlOperation[];
}

export interface GroupRules {
  /** The maximum size of a group's appends, unless it has only one. */
  readonly bytesMax: number;
  readonly costs: WriteCosts;
}

/** Removes the next group from the front of `queue`, and chooses the path of each of its logs. */
export function takeGroup<Log extends CommittedLog>(
  queue: Fifo<Operation<Log>>,
  { bytesMax, costs }: GroupRules,
): Group<Log> {
  const operations = takeOperations(queue, bytesMax);
  const byLog = appendsByLog(operations);
  const journaled: LogAppends<Log>[] = [];
  const direct: LogAppends<Log>[] = [];
  const logs = [...byLog.values()];
  for (const ofLog of logs) {
    ofLog.path = choosePath(ofLog, costs);
    if (ofLog.path === "journal") journaled.push(ofLog);
    else if (ofLog.path === "direct") direct.push(ofLog);
  }
  const entries: JournalEntry[] = [];
  const controls: ControlOperation[] = [];
  for (const operation of operations) {
    if (operation.kind === "control") {
      controls.push(operation);
      if (operation.entry !== null) entries.push(operation.entry);
    } else if (byLog.get(operation.log)?.path === "journal") {
      entries.push(operation);
    }
  }
  return { logs, journaled, direct, entries, controls };
}

/**
 * Starts one write for each segment that a log's appends belong to. Adds those that do not complete
 * synchronously to `pending`, whose errors the caller must handle.
 */
export function writeSegments({ appends, path }: LogAppends, pending: Promise<void>[]): void {
  for (let i = 0; i < appends.length;) {
    const { segment, position, bytes, isUnread } = appends[i] as QueuedAppend;
    const buffers = [bytes];
    while (appends[++i]?.segment === segment) buffers.push((appends[i] as QueuedAppend).bytes);
    // An uncached write waits for the disk, which a `page-cache` topic has chosen not to do.
    const writing =
      isUnread && path !== "page-cache"
        ? segment.writeUncached(buffers, position)
        : segment.write(buffers, position);
    if (!(writing instanceof Promise)) continue;
    writing.catch(() => undefined); // The caller may await it only some ticks later.
    pending.push(writing);
  }
}

function takeOperations<Log extends CommittedLog>(
  queue: Fifo<Operation<Log>>,
  bytesMax: number,
): Operation<Log>[] {
  const operations: Operation<Log>[] = [];
  let sizeBytes = 0;
  for (let next = queue.first; next !== undefined; next = queue.first) {
    if (next.kind === "append") {
      if (sizeBytes > 0 && sizeBytes + next.bytes.length > bytesMax) break;
      sizeBytes += next.bytes.length;
    }
    queue.shift();
    operations.push(next);
  }
  return operations;
}

function appendsByLog<Log extends CommittedLog>(
  operations: readonly Operation<Log>[],
): Map<Log, LogAppends<Log>> {
  const byLog = new Map<Log, LogAppends<Log>>();
  for (const operation of operations) {
    if (operation.kind === "control") continue;
    const { log, requiresSync } = operation;
    const sizeBytes = operation.bytes.length;
    const ofLog = byLog.get(log);
    if (ofLog === undefined) {
      byLog.set(log, { log, appends: [operation], sizeBytes, requiresSync, path: "journal" });
      continue;
    }
    ofLog.appends.push(operation);
    ofLog.sizeBytes += sizeBytes;
    ofLog.requiresSync ||= requiresSync;
  }
  return byLog;
}

function choosePath({ log, sizeBytes, requiresSync }: LogAppends, costs: WriteCosts): WritePath {
  if (log.config.durability === "page-cache" && !requiresSync) return "page-cache";
  if (!log.isJournaled) return "direct";
  return costs.prefersDirect({ sizeBytes, segmentCount: log.segmentCount }) ? "direct" : "journal";
}
