import {
  type Clock,
  type Failure,
  isFailure,
  type Millis,
  type NodeId,
  partitionKey,
  type PartitionKey,
  sleep,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  automaticElection,
  changesPerPlanMax,
  type DueElection,
  type ElectByLogs,
  type Image,
  isLive,
  type LeaderlessPartition,
  type LogReport,
  partitionOf,
  partitionsIn,
  registeredProcess,
  type ReportedLog,
  unreportedReplicas,
} from "@sordini/metadata";
import { yieldToEventLoop } from "@sordini/storage";
import { logRecoveryWaitMsMax } from "./limits.ts";

export interface LogElectionsOptions {
  readonly image: () => Image;
  readonly staticConfigs: ReadonlyMap<string, string>;
  /** How long an election that is already possible waits for the reports of further replicas. */
  readonly waitMs: Millis;
  readonly submit: (command: ElectByLogs) => Promise<unknown>;
  readonly clock: Clock;
  readonly timers: Timers;
}

interface PendingElection {
  readonly partition: LeaderlessPartition;
  readonly logs: Map<NodeId, ReportedLog>;
  /** Since when the reports have allowed an election, or null if they do not. */
  possibleSinceMs: Millis | null;
  /** The replicas whose reports counted at the previous check. */
  reporters: readonly NodeId[];
}

/** How often the pending elections are checked during one wait. */
const checksPerWait = 10;

/**
 * Collects the logs that brokers report for partitions without a leader, and starts an election
 * when all replicas have reported or the wait is over (docs/design/replication.md#elections).
 * Reports are kept only in memory, because brokers repeat them for each new active controller.
 */
export class LogElections {
  readonly #options: LogElectionsOptions;
  readonly #pending = new Map<PartitionKey, PendingElection>();
  readonly #due = new Set<PartitionKey>();
  /** When each broker last reported progress in its log recovery, or stopped after a report. */
  readonly #recoveringAtMs = new Map<NodeId, Millis>();
  #brokers: Image["brokers"] | null = null;
  #timer: Timer | null = null;
  #isChecking = false;
  #stopped = false;

  constructor(options: LogElectionsOptions) {
    this.#options = options;
  }

  /** Implements `PlanContext.reportedLogs`. */
  readonly reportedLogs = (partition: LeaderlessPartition) => {
    const pending = this.#pending.get(partitionKey(partition));
    return pending?.partition.leaderEpoch === partition.leaderEpoch ? pending.logs : undefined;
  };

  /** Stores a report. Returns an error unless its sender is registered or recovering. */
  onReport(report: LogReport): Failure | null {
    const image = this.#options.image();
    const isRecovering = report.brokerEpoch === -1 && report.partitions.length === 0;
    if (isRecovering && image.brokers.has(report.brokerId)) {
      this.#recoveringAtMs.set(report.brokerId, this.#options.clock.monotonicMs());
      return null;
    }
    const sender = registeredProcess(image, report);
    if (isFailure(sender)) return sender;
    const { brokerId, brokerEpoch } = report;
    for (const { topicId, partition: index, leaderEpoch, log } of report.partitions) {
      const partition = { topicId, partition: index, leaderEpoch };
      const state = partitionOf(image, partition);
      if (state?.leaderEpoch !== leaderEpoch || !state.replicas.includes(brokerId)) continue;
      const key = partitionKey(partition);
      let logs = this.reportedLogs(partition);
      if (logs === undefined) {
        logs = new Map();
        this.#pending.set(key, { partition, logs, possibleSinceMs: null, reporters: [] });
      }
      logs.set(brokerId, { brokerEpoch, log: log && { ...log, brokerId } });
      this.#due.add(key);
    }
    void this.#checkDue();
    return null;
  }

  /** Call it after each commit, because a report counts only while its broker is unfenced. */
  onCommitted(): void {
    const { brokers } = this.#options.image();
    if (brokers !== this.#brokers) this.#checkAll();
    this.#brokers = brokers;
  }

  /** Resolves when all live replicas without a leader have reported, or after one wait. */
  async awaitLiveReports(): Promise<void> {
    const { timers, waitMs } = this.#options;
    for (let checks = 0; checks < checksPerWait && this.#lacksLiveReport(); checks++) {
      await sleep(timers, waitMs / checksPerWait);
    }
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  get #context() {
    return { staticConfigs: this.#options.staticConfigs, reportedLogs: this.reportedLogs };
  }

  #lacksLiveReport(): boolean {
    const image = this.#options.image();
    if (this.#stopped) return false;
    return partitionsIn(image, image.imbalancedPartitions)
      .filter(({ leader }) => leader === -1)
      .flatMap((state) => unreportedReplicas(image, state, this.#context))
      .some((id) => isLive(image.brokers.get(id)));
  }

  #checkAll(): void {
    for (const key of this.#pending.keys()) this.#due.add(key);
    void this.#checkDue();
  }

  /** An election that fails to commit stays pending, so the next periodic check repeats it. */
  async #checkDue(): Promise<void> {
    if (this.#isChecking) return;
    const { submit, timers, waitMs } = this.#options;
    this.#isChecking = true;
    while (this.#due.size > 0) {
      await yieldToEventLoop(timers);
      if (this.#stopped) return;
      const keys = [...this.#due].slice(0, changesPerPlanMax);
      const partitions = keys.flatMap((key) => this.#check(key) ?? []);
      if (partitions.length > 0) await submit({ kind: "electByLogs", partitions });
    }
    this.#isChecking = false;
    if (this.#stopped || this.#pending.size === 0) return;
    this.#timer ??= timers.after(waitMs / checksPerWait, () => {
      this.#timer = null;
      this.#checkAll();
    });
  }

  /** Returns the election if it should start now. */
  #check(key: PartitionKey): DueElection | null {
    this.#due.delete(key);
    const image = this.#options.image();
    const pending = this.#pending.get(key) as PendingElection;
    const { partition } = pending;
    const state = partitionOf(image, partition);
    if (state?.leaderEpoch !== partition.leaderEpoch || state.leader !== -1) {
      this.#pending.delete(key);
      return null;
    }
    if (automaticElection(image, state, this.#context) === null) {
      pending.possibleSinceMs = null;
      return null;
    }
    const now = this.#options.clock.monotonicMs();
    pending.possibleSinceMs ??= now;
    const missing = unreportedReplicas(image, state, this.#context);
    // In a rolling restart, the broker with the longest log may stop just before the wait ends.
    for (const id of pending.reporters) if (missing.includes(id)) this.#recoveringAtMs.set(id, now);
    pending.reporters = state.replicas.filter((id) => !missing.includes(id));
    const due = { ...partition, reporters: pending.reporters };
    if (missing.length === 0) return due;
    if (now - pending.possibleSinceMs >= logRecoveryWaitMsMax) return due;
    // A recovering broker may have the only intact copy, so its progress restarts the wait.
    const progressMs = missing.flatMap((id) => this.#recoveringAtMs.get(id) ?? []);
    const sinceMs = Math.max(pending.possibleSinceMs, ...progressMs);
    return now - sinceMs >= this.#options.waitMs ? due : null;
  }
}
