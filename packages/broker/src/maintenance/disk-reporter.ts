import {
  type BrokerEpoch,
  entriesPerRequestMax,
  type LogSink,
  type NodeId,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { DiskReport, Image, PartitionRef } from "@sordini/metadata";
import type { DirectoryDescription } from "../api.ts";
import type { ControllerClient } from "../controller/controller-client.ts";

/** The interval between reports. It grows with their size, which bounds the controller's work. */
const intervalMsMin = 5_000;
const intervalMsPerLog = 10;
/** The cluster-wide limit on the logs in the first disk reports after a controller failover. */
const logsAfterFailoverMax = 10_000;

export interface DiskReporterOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => BrokerEpoch;
  readonly view: { readonly image: Image };
  readonly describeDirectories: () => Promise<readonly DirectoryDescription[]>;
  /** The surplus of the default retention counts as free space, because it gives way to a move. */
  readonly surplusBytesOf: (ref: PartitionRef) => number;
  readonly client: Pick<ControllerClient, "reportDiskUsage">;
  readonly timers: Timers;
  readonly log: LogSink;
}

/**
 * Reports the broker's disk usage to the active controller, for the balancer. A report is a call of
 * its own, so neither a slow disk nor a large report holds up a heartbeat.
 */
export class DiskReporter {
  readonly #options: DiskReporterOptions;
  #timer: Timer | undefined;
  #isStarted = false;
  #isStopped = false;

  constructor(options: DiskReporterOptions) {
    this.#options = options;
  }

  /**
   * Sends a report when a session starts, because a newly elected controller has no earlier one.
   * The first session also starts the periodic reports.
   *
   * After a controller failover, all brokers report at the same time. Each then lists only its
   * largest logs, so that the total does not grow with the cluster. The next periodic report adds
   * the others.
   */
  onSession(): void {
    if (this.#isStarted) {
      const brokers = Math.max(1, this.#options.view.image.brokers.size);
      void this.#report(Math.ceil(logsAfterFailoverMax / brokers));
      return;
    }
    this.#isStarted = true;
    void this.#reportPeriodically();
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #reportPeriodically(): Promise<void> {
    const intervalMs =
      intervalMsMin + intervalMsPerLog * (await this.#report(entriesPerRequestMax));
    if (this.#isStopped) return;
    this.#timer = this.#options.timers.after(intervalMs, () => void this.#reportPeriodically());
  }

  /** Returns the number of logs in the report. The next report replaces one that fails. */
  async #report(logsMax: number): Promise<number> {
    const { nodeId, brokerEpoch, surplusBytesOf, client, log } = this.#options;
    const directories = await this.#options.describeDirectories();
    const usage = summarize(directories, { logsMax, surplusBytesOf });
    if (usage === null || this.#isStopped) return 0;
    const refusal = await client.reportDiskUsage({
      brokerId: nodeId,
      brokerEpoch: brokerEpoch(),
      ...usage,
    });
    if (refusal !== null) {
      log.debug("Failed to report the disk usage", { reason: refusal.message });
    }
    return usage.logs.length;
  }
}

/** Adds up the directories whose disks respond. Returns null if there are none. */
function summarize(
  directories: readonly DirectoryDescription[],
  { logsMax, surplusBytesOf }: Pick<DiskReporterOptions, "surplusBytesOf"> & { logsMax: number },
): Omit<DiskReport, "brokerId" | "brokerEpoch"> | null {
  let capacityBytes = 0;
  let freeBytes = 0;
  const logs: DiskReport["logs"][number][] = [];
  for (const { space, isOnline, logs: all } of directories) {
    // Blocks that the file system reserves would make an empty disk look partly full.
    capacityBytes += space ? space.totalBytes - space.reservedBytes : 0;
    const isUsable = isOnline && space !== null;
    if (isUsable) freeBytes += space.usableBytes;
    for (const log of all) {
      const surplusBytes = Math.min(log.sizeBytes, surplusBytesOf(log));
      if (isUsable) freeBytes += surplusBytes;
      if (log.sizeBytes > surplusBytes)
        logs.push({ ...log, sizeBytes: log.sizeBytes - surplusBytes });
    }
  }
  if (capacityBytes === 0) return null;
  if (logs.length > logsMax) logs.sort((a, b) => b.sizeBytes - a.sizeBytes);
  return {
    capacityBytes,
    freeBytes: Math.min(freeBytes, capacityBytes),
    logs: logs.slice(0, logsMax),
  };
}
