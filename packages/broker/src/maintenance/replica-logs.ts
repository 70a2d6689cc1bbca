import {
  type BrokerEpoch,
  Budget,
  type ControllerAddress,
  type DirectoryId,
  type Failure,
  failure,
  isFailure,
} from "@sordini/base";
import {
  type QuarantineReason,
  type CorruptLog,
  type LogConfig,
  type LogDirectory,
  type LogDirectoryEvents,
  type LogId,
  LogOperations,
  type PartitionLog,
  runWithin,
} from "@sordini/storage";
import type { TopicConfig } from "@sordini/metadata";
import type { DirectoryDescription } from "../api.ts";
import type { LogOutage } from "../replicas/log-outage.ts";
import { logCreationsMax } from "../limits.ts";

/** Opens one log directory and recovers its logs; the events are this broker's. */
export type OpenLogDirectory = (events: LogDirectoryEvents) => Promise<LogDirectory | Failure>;

/** The logs of all of this broker's log directories, as if they were in one. */
export class ReplicaLogs {
  readonly #directories: readonly LogDirectory[];
  /** Orders operations across directories: a replica's next log may be in another one. */
  readonly #operations = new LogOperations();
  /** Logs that were found missing. */
  readonly #noted: Promise<Failure | null>[] = [];
  /** Thousands at once would stand between the Raft log and its disk. */
  readonly #creations = new Budget<null>({ total: logCreationsMax });

  constructor(directories: readonly LogDirectory[]) {
    this.#directories = directories;
  }

  /** All of them or none. The first failure. */
  static async open(
    directories: readonly OpenLogDirectory[],
    events: LogDirectoryEvents,
  ): Promise<ReplicaLogs | Failure> {
    const results = await Promise.all(directories.map((open) => open(events)));
    const opened = results.flatMap((each) => (isFailure<LogDirectory>(each) ? [] : [each]));
    const failed = results.find(isFailure<LogDirectory>);
    if (failed === undefined) return new ReplicaLogs(opened);
    await Promise.all(opened.map((directory) => directory.close()));
    return failed;
  }

  /** I25: the broker ended as it should. */
  get wasCleanShutdown(): boolean {
    return this.#directories.every(({ wasCleanShutdown }) => wasCleanShutdown);
  }

  /** What administrators are told of the disks. */
  describe(): Promise<readonly DirectoryDescription[]> {
    const described = this.#directories.map(async (directory) => {
      const space = await directory.space();
      const logs = Array.from(directory.logs(), ({ id, sizeBytes }) => ({ ...id, sizeBytes }));
      return { path: directory.path, isOnline: directory.online, space, logs };
    });
    return Promise.all(described);
  }

  get offlinePaths(): string[] {
    return this.#directories.filter(({ online }) => !online).map(({ path }) => path);
  }

  get directoryIds(): readonly DirectoryId[] {
    return this.#directories.map(({ directoryId }) => directoryId);
  }

  /** Of directories whose disk failed: their replicas neither lead nor acknowledge (I26). */
  get failedDirectoryIds(): readonly DirectoryId[] {
    const failed = this.#directories.filter(({ outage }) => outage === "failed");
    return failed.map((each) => each.directoryId);
  }

  /** Directories that ran out of space or descriptors: what they hold can be read. */
  get exhausted(): readonly LogDirectory[] {
    return this.#directories.filter(({ outage }) => outage === "exhausted");
  }

  /** The newest under which this broker was registered with any of them; 0 for none. */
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

  /** Undefined also for one whose deletion is under way: `create` waits for its end. */
  find(id: LogId): PartitionLog | undefined {
    return this.#operations.has(id) ? undefined : this.#directoryOf(id)?.get(id);
  }

  *all(): Generator<PartitionLog, void> {
    for (const directory of this.#directories) yield* directory.logs();
  }

  /** Why the replica's log must not be used; undefined for a healthy or a missing one. */
  damageOf({ topicId, partition }: LogId): string | undefined {
    if (this.#operations.has({ topicId, partition })) return undefined;
    for (const { log } of this.damaged()) {
      if (log.id.topicId === topicId && log.id.partition === partition) return log.reason;
    }
    return undefined;
  }

  /** Why the replica's log is out of service; undefined for a healthy or a missing one. */
  logOutageOf(id: LogId): LogOutage | undefined {
    const damage = this.damageOf(id);
    if (damage !== undefined) return { kind: "damaged", reason: damage };
    const directory = this.#directoryOf(id) ?? this.#directories[0];
    const kind = directory?.outage ?? null;
    if (directory === undefined || kind === null) return undefined;
    const wanted = `${Math.ceil(directory.requiredFreeBytes / 2 ** 20)} MiB`;
    const full = `its disk is full, it wants ${wanted} free`;
    return { kind, reason: kind === "exhausted" ? full : "its disk failed" };
  }

  /** Of directories that work: in one that failed nothing can be mended. */
  *damaged(): Generator<{ readonly log: CorruptLog; readonly directoryId: DirectoryId }, void> {
    for (const directory of this.#directories) {
      const { directoryId, online } = directory;
      if (!online) continue;
      for (const log of directory.corruptLogs()) yield { log, directoryId };
    }
  }

  /**
   * Creates the log in the directory that holds the fewest. KAFKA_STORAGE_ERROR when none works.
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
    return failure("KAFKA_STORAGE_ERROR", "no log directory of this broker is online");
  }

  /**
   * The metadata says that this log was here, and it is not. Counts as damaged from now on where a
   * directory cannot tell any more what it held; null where all can, so that it never was there.
   */
  markMissing(id: LogId): Promise<Failure | null> | null {
    const directory = this.#directories.find(({ inventoryLoss }) => inventoryLoss !== null);
    if (directory === undefined) return null;
    const noted = this.#operations.run(id, () => directory.markMissing(id));
    this.#noted.push(noted);
    return noted;
  }

  /** The metadata has named every log that was here: those that come later are new. */
  async clearInventoryLoss(): Promise<void> {
    const outcomes = await Promise.all(this.#noted);
    if (outcomes.some((failed) => failed !== null)) return;
    for (const directory of this.#directories) directory.clearInventoryLoss();
  }

  /** Closes the log, which waits for its jobs, and deletes it. `find` no longer returns it. */
  delete(id: LogId): Promise<void> {
    return this.#operations.run(id, async () => {
      const directory = this.#directoryOf(id) ?? this.#directoryOfDamaged(id);
      const isWritable = directory?.online === true || directory?.outage === "exhausted";
      if (isWritable) await directory.delete(id);
    });
  }

  /** As `delete`, but its files are kept: the path of the folder that holds them, null for none. */
  quarantine(id: LogId, why: QuarantineReason): Promise<string | null> {
    return this.#operations.run(id, async () => {
      const directory = this.#directoryOf(id) ?? this.#directoryOfDamaged(id);
      return directory?.online === true ? directory.quarantine(id, why) : null;
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.#directories.map((directory) => directory.close()));
  }

  #directoryOfDamaged({ topicId, partition }: LogId): LogDirectory | undefined {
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

/** What of a topic's settings concerns its logs. */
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
    // What is in the active segment is not cleaned.
    segmentAgeMsMax: isCompacted ? Math.min(config.segmentMs, maxLagMs) : config.segmentMs,
    indexIntervalBytes: config.indexIntervalBytes,
    durability: config.durability,
    retentionMs: expires ? config.retentionMs : -1,
    retentionBytes: expires ? config.retentionBytes : -1,
    compaction: isCompacted ? compaction : null,
  };
}
