import {
  assert,
  type BrokerEpoch,
  Budget,
  type Clock,
  type ControllerAddress,
  type DirectoryId,
  type Failure,
  failure,
  isFailure,
  type DiskSample,
  type Timers,
} from "@sordini/base";
import {
  type QuarantineReason,
  type CorruptLog,
  type DiskSpace,
  type LogConfig,
  type LogDirectory,
  type LogDirectoryEvents,
  type LogId,
  LogOperations,
  type Outage,
  type PartitionLog,
  runWithin,
  type StoredTime,
  yieldToEventLoop,
} from "@sordini/storage";
import type { TopicConfig } from "@sordini/metadata";
import type { DirectoryDescription } from "../api.ts";
import type { LogOutage } from "../replicas/log-outage.ts";
import { entriesPerStepMax, logCreationsMax, slowRetryMs } from "../limits.ts";

/** Opens one log directory and recovers its logs. */
export type OpenLogDirectory = (
  events: LogDirectoryEvents,
  clock: Clock,
) => Promise<LogDirectory | Failure>;

/** Presents the logs in all of this broker's log directories as one collection. */
export class ReplicaLogs {
  /** Called after a log has been deleted or quarantined. */
  onRemoved: ((id: LogId) => void) | undefined;
  readonly #directories: readonly LogDirectory[];
  /**
   * Orders the operations on each log across directories, since a recreated log may be in another
   * directory.
   */
  readonly #operations = new LogOperations();
  /** The results of all `markMissing` calls. */
  readonly #markings: Promise<Failure | null>[] = [];
  /** Thousands of concurrent creations would delay the Raft log's disk I/O. */
  readonly #creations = new Budget<null>({ total: logCreationsMax });
  #overdueReads = 0;

  constructor(directories: readonly LogDirectory[]) {
    this.#directories = directories;
  }

  /** Opens all directories. If any fails, closes the others and returns the first failure. */
  static async open(
    directories: readonly OpenLogDirectory[],
    events: LogDirectoryEvents,
    clock: Clock,
  ): Promise<ReplicaLogs | Failure> {
    const results = await Promise.all(directories.map((open) => open(events, clock)));
    const opened = results.flatMap((each) => (isFailure<LogDirectory>(each) ? [] : [each]));
    const failed = results.find(isFailure<LogDirectory>);
    if (failed === undefined) return new ReplicaLogs(opened);
    await Promise.all(opened.map((directory) => directory.close()));
    return failed;
  }

  /** True if every directory was closed cleanly the last time (I25). */
  get wasCleanShutdown(): boolean {
    return this.#directories.every(({ wasCleanShutdown }) => wasCleanShutdown);
  }

  /** Describes the directories. It reads the sizes of many logs over several ticks (L10). */
  async describe(timers: Timers): Promise<readonly DirectoryDescription[]> {
    const disks = await this.#readDisks(timers);
    const described: DirectoryDescription[] = [];
    let count = 0;
    for (const [index, directory] of this.#directories.entries()) {
      const logs = [];
      for (const { id, sizeBytes } of Array.from(directory.logs())) {
        logs.push({ ...id, sizeBytes });
        if (++count % entriesPerStepMax === 0) await yieldToEventLoop(timers);
      }
      const { path, online, outage, isOutOfSpace } = directory;
      const space = disks[index] ?? null;
      described.push({ path, isOnline: online, outage, isOutOfSpace, space, logs });
    }
    return described;
  }

  /** Returns the current latency of each directory. */
  sampleLatencies(): DiskSample[] {
    return this.#directories.map(({ latency }) => latency.sample());
  }

  get offlinePaths(): string[] {
    return this.#directories.filter(({ online }) => !online).map(({ path }) => path);
  }

  get directoryIds(): readonly DirectoryId[] {
    return this.#directories.map(({ directoryId }) => directoryId);
  }

  /** The directories whose disk has failed. Their replicas must not lead or acknowledge (I26). */
  get failedDirectoryIds(): readonly DirectoryId[] {
    const failed = this.#directories.filter(({ outage }) => outage === "failed");
    return failed.map((each) => each.directoryId);
  }

  /** The directories that ran out of space or file descriptors. Their logs are still readable. */
  get exhausted(): readonly LogDirectory[] {
    return this.#directories.filter(({ outage }) => outage === "exhausted");
  }

  /** The directories whose disk has not failed. Files can be deleted even from a full one. */
  get readable(): readonly LogDirectory[] {
    return this.#directories.filter(({ outage }) => outage !== "failed");
  }

  /** The worst outage of any directory. Either kind keeps this broker from joining an ISR. */
  get outage(): Outage | null {
    if (this.failedDirectoryIds.length > 0) return "failed";
    return this.exhausted.length > 0 ? "exhausted" : null;
  }

  /** The highest broker epoch that any directory has recorded, or 0. */
  get brokerEpoch(): BrokerEpoch {
    return Math.max(...this.#directories.map((each) => each.brokerEpoch));
  }

  recordBrokerEpoch(brokerEpoch: BrokerEpoch): void {
    for (const directory of this.#directories) directory.recordBrokerEpoch(brokerEpoch);
  }

  /** The latest voters that this broker has received. The list survives a restart. */
  get voters(): readonly ControllerAddress[] {
    return this.#directories.flatMap(({ voters }) => voters);
  }

  /** Stores the voters in every log directory, in the background. */
  recordVoters(voters: readonly ControllerAddress[]): void {
    for (const directory of this.#directories) directory.recordVoters(voters);
  }

  /** The latest time of the cluster that any directory has recorded. */
  get clusterTime(): StoredTime {
    const times = this.#directories.map((each) => each.clusterTime);
    return times.reduce((latest, each) => (each.wallMs > latest.wallMs ? each : latest));
  }

  /** Stores the cluster's time in every log directory, in the background. */
  recordClusterTime(time: StoredTime): void {
    for (const directory of this.#directories) directory.recordClusterTime(time);
  }

  /** Returns undefined if the log does not exist or is being created, deleted or quarantined. */
  find(id: LogId): PartitionLog | undefined {
    return this.#operations.has(id) ? undefined : this.#directoryOf(id)?.get(id);
  }

  *all(): Generator<PartitionLog, void> {
    for (const directory of this.#directories) yield* directory.logs();
  }

  /** Returns why the log is corrupt, or undefined if it is healthy or does not exist. */
  corruptionOf({ topicId, partition }: LogId): string | undefined {
    if (this.#operations.has({ topicId, partition })) return undefined;
    for (const { log } of this.corruptLogs()) {
      if (log.id.topicId === topicId && log.id.partition === partition) return log.reason;
    }
    return undefined;
  }

  /**
   * Returns true if the log is corrupt. Unlike `corruptionOf`, it includes offline directories, and
   * a log that is being quarantined, because that may still fail.
   */
  isCorrupt(id: LogId): boolean {
    return this.#directoryOfCorrupt(id) !== undefined;
  }

  /** True if a directory has lost its list of logs, so that a missing log may have been there. */
  get hasLostInventory(): boolean {
    return this.#directories.some(({ inventoryLoss }) => inventoryLoss !== null);
  }

  /** Returns why the log is offline, or undefined if it is healthy or does not exist. */
  logOutageOf(id: LogId): LogOutage | undefined {
    const corruption = this.corruptionOf(id);
    if (corruption !== undefined) return { kind: "corrupt", reason: corruption };
    const directory = this.#directoryOf(id) ?? this.#directoryOfCorrupt(id) ?? this.#directories[0];
    const kind = directory?.outage ?? null;
    if (directory === undefined || kind === null) return undefined;
    const wanted = `${Math.ceil(directory.requiredFreeBytes / 2 ** 20)} MiB`;
    const full = `its disk is full and needs ${wanted} of free space`;
    return { kind, reason: kind === "exhausted" ? full : "its disk failed" };
  }

  /**
   * Yields the corrupt logs of online directories. Logs in an offline directory cannot be replaced.
   */
  *corruptLogs(): Generator<{ readonly log: CorruptLog; readonly directoryId: DirectoryId }, void> {
    for (const directory of this.#directories) {
      const { directoryId, online } = directory;
      if (!online) continue;
      for (const log of directory.corruptLogs()) yield { log, directoryId };
    }
  }

  /**
   * Creates the log in the online directory with the fewest logs, or returns KAFKA_STORAGE_ERROR.
   */
  create(id: LogId, config: LogConfig): Promise<PartitionLog | Failure> {
    return this.#operations.run(id, () =>
      runWithin(this.#creations, () => this.#create(id, config)),
    );
  }

  async #create(id: LogId, config: LogConfig): Promise<PartitionLog | Failure> {
    const candidates = this.#directories
      .filter(({ online }) => online)
      .map((directory) => ({ directory, count: directory.logCount }))
      .sort((a, b) => a.count - b.count);
    const [emptiest] = candidates;
    if (emptiest !== undefined) return emptiest.directory.create(id, config);
    return failure("KAFKA_STORAGE_ERROR", "No log directory of this broker is online");
  }

  /** Records a missing log as corrupt in a directory that has lost its list of logs. */
  markMissing(id: LogId): Promise<Failure | null> {
    const directory = this.#directories.find(({ inventoryLoss }) => inventoryLoss !== null);
    assert(directory !== undefined, "a directory must have lost its list of logs");
    const marking = this.#operations.run(id, () => directory.markMissing(id));
    this.#markings.push(marking);
    return marking;
  }

  /**
   * Call this once every assigned log has been checked. From then on a missing log is treated as a
   * new one.
   */
  async clearInventoryLoss(): Promise<void> {
    const outcomes = await Promise.all(this.#markings);
    if (outcomes.some((failed) => failed !== null)) return;
    for (const directory of this.#directories) directory.clearInventoryLoss();
  }

  /** Closes the log, which waits for its jobs, and deletes it. `find` no longer returns it. */
  delete(id: LogId): Promise<void> {
    return this.#operations.run(id, async () => {
      const directory = this.#directoryOf(id) ?? this.#directoryOfCorrupt(id);
      const isWritable = directory?.online === true || directory?.outage === "exhausted";
      if (isWritable) await directory.delete(id);
      this.onRemoved?.(id);
    });
  }

  /** Closes the log and moves its files away. Resolves to their new directory, or null. */
  quarantine(id: LogId, reason: QuarantineReason): Promise<string | null> {
    return this.#operations.run(id, async () => {
      const directory = this.#directoryOf(id) ?? this.#directoryOfCorrupt(id);
      const path = directory?.online === true ? await directory.quarantine(id, reason) : null;
      this.onRemoved?.(id);
      return path;
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.#directories.map((directory) => directory.close()));
  }

  /** Resolves to an empty list after a timeout, so that a hung disk cannot block `describe`. */
  async #readDisks(timers: Timers): Promise<readonly (DiskSpace | null)[]> {
    if (this.#overdueReads > 0) return [];
    return new Promise((resolve, reject) => {
      let isOverdue = false;
      const timer = timers.after(slowRetryMs, () => {
        isOverdue = true;
        this.#overdueReads += 1;
        resolve([]);
      });
      Promise.all(this.#directories.map((directory) => directory.space()))
        .finally(() => {
          timer.cancel();
          if (isOverdue) this.#overdueReads -= 1;
        })
        .then(resolve, reject);
    });
  }

  #directoryOfCorrupt({ topicId, partition }: LogId): LogDirectory | undefined {
    return this.#directories.find((directory) =>
      directory
        .corruptLogs()
        .some(({ id }) => id.topicId === topicId && id.partition === partition),
    );
  }

  #directoryOf(id: LogId): LogDirectory | undefined {
    return this.#directories.find((directory) => directory.get(id) !== undefined);
  }
}

/** Extracts the settings of a log from its topic's configuration. */
export function logConfigOf(config: TopicConfig): LogConfig {
  const { cleanupPolicy, compactionLagMsMax: maxLagMs } = config;
  const expires = cleanupPolicy.includes("delete");
  const isCompacted = cleanupPolicy.includes("compact");
  const compaction = {
    dirtyRatioMin: config.dirtyRatioMin,
    minLagMs: config.compactionLagMsMin,
    maxLagMs,
    deleteRetentionMs: config.deleteRetentionMs,
  };
  return {
    segmentBytesMax: config.segmentBytes,
    // The active segment is never cleaned, so it must roll within `max.compaction.lag.ms`.
    segmentAgeMsMax: isCompacted ? Math.min(config.segmentMs, maxLagMs) : config.segmentMs,
    indexIntervalBytes: config.indexIntervalBytes,
    durability: config.durability,
    retentionMs: expires ? config.retentionMs : -1,
    retentionFromMs: config.retentionFromMs,
    retentionBytes: expires ? config.retentionBytes : -1,
    compaction: isCompacted ? compaction : null,
  };
}
