import { crc32c } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import { restoreTargetOf } from "@sordini/client/internal";
import { nodeCompression } from "@sordini/compression";
import { type Backup, ObjectStoreError } from "@sordini/object-storage";
import { planRestore, type RestorePorts, runRestore } from "@sordini/object-storage/restore";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { copiesOf } from "../../checkers/remote/bucket.ts";
import { type RemoteHistory, restoredTopic, storeTopics } from "../../checkers/remote/history.ts";
import { findDifference } from "../../checkers/remote/records.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { SimObjectStore } from "../../cluster/sim-object-store.ts";
import { ClusterClient } from "../cluster-client.ts";
import { createSdk } from "../sdk-client.ts";
import { stateOf } from "../transactions/transaction-topics.ts";

const { tiered, switched, compacted, temporary } = storeTopics;
const ignore = (): void => undefined;

type Copy = ReturnType<typeof copiesOf>[number];

/** Restores one topic of one backup with the production code, and resumes after each error. */
export class Restorer {
  /** A snapshot of the bucket, because the simulated cluster deletes its backups within seconds. */
  readonly store: SimObjectStore;
  /** Why the restore has not finished, or null if it has. */
  outstanding: string | null = "no restore has finished";
  readonly #client: ClusterClient;
  readonly #history: RemoteHistory;
  #hasStarted = false;
  #isStopped = false;

  constructor(cluster: SimCluster, history: RemoteHistory) {
    this.#client = new ClusterClient(cluster);
    this.#history = history;
    this.store = new SimObjectStore(cluster.world, cluster.counts);
  }

  /** Starts the restore, unless one has been started. */
  start(backup: Backup, objects: ReadonlyMap<string, Uint8Array>): void {
    const { chance, process } = this.#client;
    const names: string[] = [tiered, switched, compacted, temporary];
    const copies = copiesOf(backup).filter(({ topic }) => names.includes(topic.name));
    if (this.#hasStarted || copies.length === 0) return;
    this.#hasStarted = true;
    for (const [name, bytes] of objects) this.store.objects.set(name, bytes);
    // An early backup has few records, so the longest partition is preferred.
    const longest = copies.reduce((a, b) => (b.end - b.logStart > a.end - a.logStart ? b : a));
    const copy = chance.isHit(0.5) ? longest : chance.pick(copies);
    process.soon(() => void this.#restore(backup, copy));
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #restore({ id, gaps = [] }: Backup, copy: Copy): Promise<void> {
    const ports = this.#ports();
    const hasGap = gaps.some(
      ({ kind, topics }) => kind === "groups" || topics.includes(copy.topic.name),
    );
    const acceptGaps = hasGap ? [restoredTopic] : [];
    const request = { backupId: id, topic: copy.topic.name, as: restoredTopic, acceptGaps };
    while (!this.#isStopped) {
      try {
        const plan = await planRestore(ports, request);
        await runRestore(ports, plan, { onProgress: ignore, onNote: ignore });
        return this.#check(copy);
      } catch (error) {
        const isOfStore = error instanceof ObjectStoreError && error.kind !== "missing";
        const isOfCluster = error instanceof SordiniError && error.code !== "CLIENT_FAULT";
        if (!isOfStore && !isOfCluster) throw error;
        this.outstanding = `the restore has failed: ${error.message}`;
        await this.#client.process.sleep(200);
      }
    }
  }

  #ports(): RestorePorts {
    const { cluster, process } = this.#client;
    const target = restoreTargetOf(createSdk(cluster, process, { requestTimeoutMs: 2_000 }));
    const append: typeof target.append = (topic, records) => {
      this.#history.sources.replication.onDeletionRequested(records, records.logStart);
      return target.append(topic, records);
    };
    return {
      target: { ...target, append },
      store: this.store.connect(process),
      clock: process,
      timers: process,
      compression: nodeCompression,
      crc32c,
    };
  }

  /** Compares the committed records of the restored topic with those of its source (I99). */
  #check(copy: Copy): void {
    const { cluster } = this.#client;
    const { logStart: from, end: to, topic } = copy;
    const state = stateOf(cluster, { topic: restoredTopic, partition: 0 });
    if (state === undefined) throw new InvariantViolation("I99", "a restore created no topic");
    const log = this.#history.logOf(state);
    const start = this.#history.logStartOf(state);
    const records = log.records.filter(({ offset }) => offset >= start);
    const required = topic.name === compacted ? "last values" : "all";
    const difference =
      log.highWatermark === to
        ? findDifference({ from, to, records }, this.#history.recordsOf(copy), required)
        : `ends at ${log.highWatermark} instead of ${to}`;
    if (difference !== null) {
      throw new InvariantViolation("I99", `the restored ${topic.name} ${difference}`);
    }
    cluster.counts.add("remote records restored", records.length);
    this.outstanding = null;
  }
}
