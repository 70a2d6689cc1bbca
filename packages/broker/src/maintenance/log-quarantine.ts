import {
  assert,
  type Clock,
  type LogSink,
  type Millis,
  type NodeId,
  partitionKey,
  type PartitionKey,
  sleep,
  type Timers,
} from "@sordini/base";
import { type Image, isTopicDeleted, partitionOf } from "@sordini/metadata";
import { asStorageError, logDirectoryName, type LogId } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { MetadataChange } from "../controller/metadata-feed.ts";
import { removedReplicaOverdueMs, slowRetryMs } from "../limits.ts";
import type {
  NodeQuarantine,
  QuarantineEntry,
  QuarantineSource,
} from "../health/node-quarantine.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { ReplicaLogs } from "./replica-logs.ts";

export interface LogQuarantineOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly quarantine: NodeQuarantine;
  /** Returns undefined until the log directories are open. */
  readonly logs: () => ReplicaLogs | undefined;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
}

type LogEntry = QuarantineEntry & { readonly id: LogId };

/**
 * A broker's part of the node's quarantine. It deletes an entry only if an operator requests that,
 * or if the metadata records the deletion of its topic. A topic that is merely unknown may have
 * been lost in a quorum recovery, and then the entry is all that is left of it.
 */
export class LogQuarantine implements QuarantineSource {
  readonly #options: LogQuarantineOptions;
  readonly #startedAtMs: Millis;
  /** When each waiting replica was removed, if that happened while this process was running. */
  readonly #removedAtMs = new Map<PartitionKey, Millis>();
  #deletedTopics: Image["deletedTopics"] = [];
  #isPurgeDue = false;
  #isPurging = false;
  #isStopped = false;

  constructor(options: LogQuarantineOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.monotonicMs();
  }

  start(): void {
    this.#options.quarantine.add(this);
    this.#logs.onRemoved = (id) => {
      this.#removedAtMs.delete(partitionKey(id));
      // A copy or a rename that was running when the topic was deleted has only finished now.
      if (isTopicDeleted(this.#options.view.image, id.topicId)) void this.#schedulePurge();
    };
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Call it for every new image, including those that a starting broker replays. */
  onMetadata({ image, delta }: MetadataChange): void {
    const { clock, nodeId } = this.#options;
    for (const { partitions } of delta.topics) {
      for (const { before, after } of partitions) {
        if (!before?.replicas.includes(nodeId) || after?.replicas.includes(nodeId)) continue;
        if (this.#logs.find(before))
          this.#removedAtMs.set(partitionKey(before), clock.monotonicMs());
      }
    }
    const hasDeletions = image.deletedTopics !== this.#deletedTopics;
    this.#deletedTopics = image.deletedTopics;
    if (hasDeletions && image.deletedTopics.length > 0) void this.#schedulePurge();
  }

  async list(): Promise<readonly LogEntry[]> {
    const lists = this.#logs.readable.map(({ quarantined }) => quarantined.list());
    return (await Promise.all([...lists, this.#removedReplicas()])).flat();
  }

  async delete(matches: (entry: LogEntry) => boolean): Promise<readonly LogEntry[]> {
    const deleted = await this.#deleteFiles(matches);
    for (const replica of (await this.#removedReplicas()).filter(matches)) {
      // Another move may have brought the replica back while the disk was being read.
      if (!this.#isRemoved(replica.id)) continue;
      await this.#logs.delete(replica.id);
      deleted.push(replica);
    }
    return deleted;
  }

  get #logs(): ReplicaLogs {
    const logs = this.#options.logs();
    assert(logs !== undefined, "the log directories must be open");
    return logs;
  }

  async #deleteFiles(matches: (entry: LogEntry) => boolean): Promise<LogEntry[]> {
    const { readable } = this.#logs;
    return (await Promise.all(readable.map((each) => each.quarantined.delete(matches)))).flat();
  }

  /** Lists the logs that wait until the remaining replicas have verified theirs (I78). */
  async #removedReplicas(): Promise<LogEntry[]> {
    const { clock } = this.#options;
    const entries: LogEntry[] = [];
    for (const directory of this.#logs.readable) {
      for (const { id } of [...directory.logs(), ...directory.corruptLogs()]) {
        if (!this.#isRemoved(id)) continue;
        const path = `${directory.path}/${logDirectoryName(id)}`;
        const sizeBytes =
          directory.get(id)?.sizeBytes ?? (await directory.quarantined.measure(path));
        const sinceMs = this.#removedAtMs.get(partitionKey(id)) ?? this.#startedAtMs;
        const routine = clock.monotonicMs() - sinceMs < removedReplicaOverdueMs;
        entries.push({ kind: "removed-replica", id, path, sizeBytes, routine });
      }
    }
    return entries;
  }

  #isRemoved(id: LogId): boolean {
    const { view, partitions, nodeId } = this.#options;
    if (!view.isCaughtUp || partitions.get(id) !== undefined) return false;
    return partitionOf(view.image, id)?.replicas.includes(nodeId) === false;
  }

  /** The delay lets many deletions share one read of the directories, and paces the retries. */
  async #schedulePurge(): Promise<void> {
    this.#isPurgeDue = true;
    if (this.#isPurging) return;
    this.#isPurging = true;
    while (this.#isPurgeDue) {
      await sleep(this.#options.timers, slowRetryMs);
      if (this.#isStopped) return;
      if (this.#options.view.isCaughtUp) await this.#purge();
    }
    this.#isPurging = false;
  }

  async #purge(): Promise<void> {
    const { view, log } = this.#options;
    this.#isPurgeDue = false;
    try {
      const deleted = await this.#deleteFiles(({ id }) => isTopicDeleted(view.image, id.topicId));
      for (const { kind, path, sizeBytes } of deleted) {
        log.info("Deleted quarantined data of a deleted topic", { kind, path, sizeBytes });
      }
    } catch (error) {
      const reason = asStorageError(error).message;
      log.warn("Cannot delete quarantined data of a deleted topic; retrying", { reason });
      this.#isPurgeDue = true;
    }
  }
}
