import type { Fifo } from "@sordini/base";
import type { ControlEntry, JournalEntry } from "./journal-format.ts";
import type { CommittedLog, CommittedSegment, QueuedAppend } from "./queued-append.ts";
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
  readonly byLog: ReadonlyMap<Log, LogAppends<Log>>;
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
  for (const ofLog of byLog.values()) {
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
  return { byLog, journaled, direct, entries, controls };
}

/** Consecutive bytes for one segment file. */
interface SegmentWrite {
  readonly segment: CommittedSegment;
  readonly buffers: Uint8Array[];
  readonly position: number;
}

/** Merges the appends of one log into one write for each segment. */
export function segmentWritesOf(appends: readonly QueuedAppend[]): SegmentWrite[] {
  const writes: SegmentWrite[] = [];
  for (const { segment, bytes, position } of appends) {
    const last = writes.at(-1);
    if (last?.segment === segment) last.buffers.push(bytes);
    else writes.push({ segment, buffers: [bytes], position });
  }
  return writes;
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
