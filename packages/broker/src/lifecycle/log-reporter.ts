import {
  type BrokerEpoch,
  type LogSink,
  type NodeId,
  numbersPerRequestMax,
  type Offset,
  retryBackoffMs,
  sleep,
  type Timers,
  type Uuid,
} from "@sordini/base";
import { changesPerPlanMax, partitionOf, type ReportedPartition } from "@sordini/metadata";
import { type PartitionLog, yieldToEventLoop } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { ControllerClient } from "../controller/controller-client.ts";
import type { Partition } from "../replicas/partition.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { LogRemover } from "./log-remover.ts";

/** The latest epochs of a log that a report lists. Elections are decided near the log end. */
const epochsPerLogMax = numbersPerRequestMax / changesPerPlanMax;

export interface LogReporterOptions {
  readonly nodeId: NodeId;
  readonly incarnationId: Uuid;
  readonly brokerEpoch: () => BrokerEpoch;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly client: Pick<ControllerClient, "reportLogs">;
  readonly timers: Timers;
  readonly log: LogSink;
}

/**
 * Reports the logs of partitions without a leader to the active controller, which elects the most
 * complete one (docs/design/replication.md#elections).
 */
export class LogReporter {
  readonly #options: LogReporterOptions;
  readonly #remover: Pick<LogRemover, "isRemoving">;
  readonly #leaderless = new Set<Partition>();
  readonly #unsent = new Set<Partition>();
  #isSending = false;
  #stopped = false;

  constructor(options: LogReporterOptions, remover: Pick<LogRemover, "isRemoving">) {
    this.#remover = remover;
    this.#options = options;
  }

  /** Call it after a replica has been updated to match the metadata, or has been removed. */
  update(partition: Partition): void {
    const { view, partitions } = this.#options;
    const { ref } = partition;
    if (partitionOf(view.image, ref)?.leader !== -1 || partitions.get(ref) !== partition) {
      this.#leaderless.delete(partition);
      this.#unsent.delete(partition);
      return;
    }
    this.#leaderless.add(partition);
    this.#unsent.add(partition);
    void this.#send();
  }

  /** Repeats a report, because a slow disk may sync more records after the leader has gone. */
  onLogProgress(partition: Partition): void {
    if (this.#leaderless.has(partition)) this.update(partition);
  }

  /** Repeats all reports, for a controller that has just become active. */
  reportAll(): void {
    for (const partition of this.#leaderless) this.#unsent.add(partition);
    void this.#send();
  }

  stop(): void {
    this.#stopped = true;
  }

  async #send(): Promise<void> {
    const { nodeId: brokerId, incarnationId, client, timers, log } = this.#options;
    if (this.#isSending) return;
    this.#isSending = true;
    while (this.#unsent.size > 0) {
      await yieldToEventLoop(timers);
      if (this.#stopped) return;
      const taken = [...this.#unsent].slice(0, changesPerPlanMax);
      for (const partition of taken) this.#unsent.delete(partition);
      const partitions = taken.flatMap((partition) => this.#describe(partition) ?? []);
      if (partitions.length === 0) continue;
      const brokerEpoch = this.#options.brokerEpoch();
      const error = await client.reportLogs({ brokerId, brokerEpoch, incarnationId, partitions });
      if (error === null) continue;
      log.debug("Failed to report logs for an election; retrying", { reason: error.message });
      for (const partition of taken) this.update(partition);
      await sleep(timers, retryBackoffMs);
    }
    this.#isSending = false;
  }

  /** Returns null while the log can gain or lose records. `update` is called again afterwards. */
  #describe({ ref, log, replica, isBusy, hasBeenInSync }: Partition): ReportedPartition | null {
    const state = partitionOf(this.#options.view.image, ref);
    if (state?.leader !== -1 || replica.role !== "offline") return null;
    // A returning replica gets its new log only under a leader, so the election must not wait.
    if (isBusy && !this.#remover.isRemoving(ref)) return null;
    const { leaderEpoch } = state;
    const { highWatermark } = replica;
    return { ...ref, leaderEpoch, log: summarizeLog(log, { highWatermark, hasBeenInSync }) };
  }
}

type ReportableLog = Pick<
  PartitionLog,
  | "logStart"
  | "durableEnd"
  | "committedEnd"
  | "cleanedEnd"
  | "epochs"
  | "online"
  | "acceptsDeletions"
> & { readonly integrity: { readonly isSalvaged: boolean } };

/** Returns what a replica reports of its log for an election, or null if the log cannot lead. */
export function summarizeLog(
  log: ReportableLog | null,
  { highWatermark, hasBeenInSync }: { highWatermark: Offset; hasBeenInSync: boolean },
): ReportedPartition["log"] {
  const isFull = log?.online === false;
  // The holes of a salvaged log cannot be filled on a full disk, so it could not lead.
  if (log?.acceptsDeletions !== true || (isFull && log.integrity.isSalvaged)) return null;
  // The winner joins the ISR, so only synced records count. Otherwise a replica with a stalled
  // disk could win, lose committed records in a crash, and still be eligible afterwards.
  const { logStart, durableEnd: logEnd } = log;
  // A replica that copied a compacted log does not know the epochs of the removed offsets.
  const committedEnd = Math.min(logEnd, Math.max(highWatermark, log.cleanedEnd));
  const { entries } = log.epochs.startFrom(Math.max(logStart, committedEnd - 1));
  // An epoch that starts at the log end has no synced records. A full disk may not store it.
  const startMax = isFull ? logEnd - 1 : logEnd;
  const epochs = entries.filter(({ start }) => start <= startMax).slice(-epochsPerLogMax);
  const committedEpoch = log.epochs.epochOf(Math.min(log.committedEnd, logEnd) - 1);
  return { logStart, logEnd, epochs, committedEpoch, isFull, hasBeenInSync };
}
