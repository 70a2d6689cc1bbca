import {
  type DirectoryId,
  type EpochHistory,
  type NodeId,
  type Offset,
  type PartitionKey,
  partitionKey,
} from "@sordini/base";
import type { LogDirectory, LogId, PartitionLog } from "@sordini/storage";
import { type DiskCorruption, InvariantViolation } from "../cluster-view.ts";
import { firstDifference } from "./partition-model.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/** The part of a log that must survive a restart. */
interface DurableLog {
  readonly name: string;
  readonly id: LogId;
  readonly start: Offset;
  /** The start on a full disk. Only a file name records it, which a corrupt disk can lose. */
  offlineStart?: Offset;
  readonly end: Offset;
  readonly epochs: EpochHistory;
}

/** The logs of one node, as its last process left them. */
interface DurableDirectory {
  readonly directoryId: DirectoryId;
  readonly logs: Map<PartitionKey, DurableLog>;
}

/**
 * Checks that a reopened log holds everything that was durable in it, with the same epochs (I13).
 * On a disk without injected corruption, no log may be corrupt. On any other disk, a log must be
 * complete or be reported as corrupt; it must never be silently shorter.
 *
 * Replication would hide most of the bugs that this catches: a retried sync (I26, B37), a journal
 * that drops data before a checkpoint covers it, and a recovery that truncates too much. Logs with
 * `page-cache` durability and logs that were being truncated are exempt.
 */
export class RecoveredLogs implements ReplicaRule {
  readonly #open = new Map<NodeId, LogDirectory>();
  readonly #left = new Map<NodeId, DurableDirectory>();
  readonly #corrupted = new Set<NodeId>();
  /** The nodes whose corruption may surface at any later start. */
  readonly #latentlyCorrupted = new Set<NodeId>();

  check({ model, nodeId, log, now }: ReplicaObservation): void {
    const logs = this.#left.get(nodeId)?.logs;
    const key = partitionKey(log.id);
    const known = logs?.get(key);
    // A full disk begins no truncation, but it still deletes records.
    if (!now.online && known !== undefined) known.offlineStart = now.logStart;
    else if (now.isBusy || log.config.durability !== "fsync") logs?.delete(key);
    else if (now.online) {
      const { logStart: start, durableEnd: end, epochs } = now;
      logs?.set(key, { name: model.name, id: log.id, start, end, epochs });
    }
  }

  /** Stops tracking a log that the node has closed. */
  forget(nodeId: NodeId, log: PartitionLog): void {
    this.#left.get(nodeId)?.logs.delete(partitionKey(log.id));
  }

  /** Records that a fault has modified the node's log files or replaced its disk. */
  onDiskCorrupted(nodeId: NodeId, { isLatent, isSilent }: DiskCorruption): void {
    if (isSilent === true) this.#left.delete(nodeId);
    this.#corrupted.add(nodeId);
    if (isLatent) this.#latentlyCorrupted.add(nodeId);
  }

  /** Checks the recovered logs if the node has just opened this directory. */
  checkDirectory(nodeId: NodeId, directory: LogDirectory): void {
    if (this.#open.get(nodeId) === directory) return;
    this.#open.set(nodeId, directory);
    const left = this.#left.get(nodeId);
    const isCorrupted = this.#corrupted.delete(nodeId) || this.#latentlyCorrupted.has(nodeId);
    const { directoryId } = directory;
    this.#left.set(nodeId, { directoryId, logs: new Map() });
    if (left === undefined || (isCorrupted && left.directoryId !== directoryId)) return;
    for (const log of left.logs.values()) checkRecovered(log, { nodeId, directory, isCorrupted });
  }
}

function checkRecovered(
  { name, id, start, offlineStart = start, end, epochs }: DurableLog,
  at: {
    readonly nodeId: NodeId;
    readonly directory: LogDirectory;
    readonly isCorrupted: boolean;
  },
): void {
  const { nodeId, directory, isCorrupted } = at;
  const found = directory.get(id);
  const text = `${name} on ${nodeId} was durable up to ${end}, but after the next start`;
  if (found === undefined) {
    const corrupt = directory
      .corruptLogs()
      .find((each) => partitionKey(each.id) === partitionKey(id));
    // The corrupt bytes may have been the only trace of an empty log. If a directory has lost its
    // list of logs, the broker detects the missing ones from the metadata instead.
    const isReported = corrupt !== undefined || directory.inventoryLoss !== null;
    if (isCorrupted && (isReported || end === 0)) return;
    const problem = corrupt === undefined ? "it is missing" : `it is corrupt: ${corrupt.reason}`;
    throw new InvariantViolation("I13", `${text} ${problem}`);
  }
  if (found.logEnd < end) {
    throw new InvariantViolation("I13", `${text} it ends at ${found.logEnd}`);
  }
  if (found.logStart < (isCorrupted ? start : offlineStart)) {
    const before = `${name} on ${nodeId} started at ${offlineStart}`;
    throw new InvariantViolation("I43", `${before}, but after the next start at ${found.logStart}`);
  }
  const offset = firstDifference(epochs, found.epochs, { from: found.logStart, to: end });
  if (offset === null) return;
  throw new InvariantViolation("I13", `${text} offset ${offset} has a different epoch`);
}
