import {
  type Clock,
  isFailure,
  type LogSink,
  type Millis,
  type NodeId,
  retryBackoffMs,
  slowMsMin,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  type BrokerImage,
  brokersOf,
  type DegradeBroker,
  type DegradeBrokerReply,
  type Image,
  isDegraded,
  isLive,
  type ProgressReport,
  type Redirect,
  type ReplicaIndex,
  replicasOn,
} from "@sordini/metadata";
import type { ControllerConfig } from "../config.ts";
import { findSlowBrokers } from "./slow-brokers.ts";

/** The first probation lasts this many session timeouts. Each further one is twice as long. */
const probationSessions = 5;
/** The longest probation. The doubling is reset once a broker has been fast for twice as long. */
const probationMsMax = 300_000;
/** A slow broker with this latency ends the probations of all others. */
const stalledMsMin = 1_500;

export interface DegradedBrokersOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
  readonly config: Pick<ControllerConfig, "heartbeatIntervalMs" | "sessionTimeoutMs">;
  readonly image: () => Image;
  readonly submit: (command: DegradeBroker) => Promise<DegradeBrokerReply | Redirect>;
}

interface ReceivedReport extends ProgressReport {
  readonly atMs: Millis;
  /** Since when the broker has been reporting without a gap. */
  readonly sinceMs: Millis;
}

interface Probation {
  readonly durationMs: Millis;
  readonly isRepeated: boolean;
  /** When the broker was last seen to be slow. */
  sinceMs: Millis;
  /** The image in which its partitions were last checked. */
  checkedImage: Image | null;
}

/**
 * Compares the progress reports in the brokers' heartbeats during one term. It marks a slow broker
 * as degraded, and removes the mark once the broker has been fast for a probation period
 * (docs/adr/0076).
 */
export class DegradedBrokers {
  readonly #options: DegradedBrokersOptions;
  readonly #reports = new Map<NodeId, ReceivedReport>();
  readonly #probations = new Map<NodeId, Probation>();
  /** Caches the result of `#replicaSetsOf` until the broker's replicas change. */
  readonly #replicaSets = new WeakMap<ReplicaIndex, readonly NodeId[][]>();
  /** Set while a check is scheduled or running. */
  #timer: Timer | null = null;
  #isStopped = false;

  constructor(options: DegradedBrokersOptions) {
    this.#options = options;
  }

  /** Stores a report. In a healthy cluster, that is all the work that a heartbeat causes. */
  onReport(brokerId: NodeId, report: ProgressReport): void {
    const { clock, timers } = this.#options;
    const image = this.#options.image();
    if (!isLive(image.brokers.get(brokerId))) {
      this.#reports.delete(brokerId);
      return;
    }
    const atMs = clock.monotonicMs();
    const sinceOf = (id: NodeId) => this.#recentReportOf(id, atMs)?.sinceMs ?? atMs;
    // A process that has just resumed after a pause needs a moment to respond to its peers.
    const slowLinks = report.slowLinks.filter((link) => atMs - sinceOf(link.brokerId) >= slowMsMin);
    this.#reports.set(brokerId, { disk: report.disk, slowLinks, atMs, sinceMs: sinceOf(brokerId) });
    const isSlow = [report.disk, ...report.slowLinks].some((each) => each.sustainedMs >= slowMsMin);
    if (!isSlow && !isDegraded(image, brokerId)) return;
    this.#timer ??= timers.after(retryBackoffMs, () => {
      void this.#check().then(() => (this.#timer = null));
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const image = this.#options.image();
    const now = this.#options.clock.monotonicMs();
    this.#forgetOutdated(image, now);
    const live = brokersOf(image).filter(isLive);
    const slow = findSlowBrokers({
      reports: this.#reports,
      isDegraded: (id) => isDegraded(image, id),
      peersOf: (id) => this.#peersOf(id, live),
      replicaSetsOf: (id) => this.#replicaSetsOf(id),
    });
    // A probation ends early if the broker may have to replace one that has just become slow. A
    // repeated probation ends early only if a broker has stalled. Otherwise, a load that slows down
    // every leader would move the leadership back and forth.
    const hasStalled = [...slow.keys()].some((id) => this.#isStalled(id));
    const hasNewlySlow = [...slow.keys()].some((id) => !isDegraded(image, id));
    const changes = live.flatMap((broker) => {
      const { brokerId, degraded } = broker;
      const reason = degraded ?? slow.get(brokerId);
      if (reason === undefined) return [];
      const probation = this.#probationOf(broker, now);
      const endsEarly = hasStalled || (hasNewlySlow && !probation.isRepeated);
      if (slow.has(brokerId) || !this.#reports.has(brokerId)) probation.sinceMs = now;
      else if (endsEarly || now - probation.sinceMs >= probation.durationMs) {
        return [this.#submit(broker, null)];
      }
      // The command is repeated after a change, because a new partition, a replica that has caught
      // up or a lower `min.insync.replicas` may allow the broker to leave more ISRs.
      if (probation.checkedImage === image) return [];
      probation.checkedImage = image;
      return [this.#submit(broker, reason)];
    });
    await Promise.all(changes);
  }

  #isStalled(brokerId: NodeId): boolean {
    return [...this.#reports]
      .flatMap(([id, { disk, slowLinks }]) =>
        id === brokerId
          ? [disk, ...slowLinks]
          : slowLinks.filter((link) => link.brokerId === brokerId),
      )
      .some(({ peakMs }) => peakMs >= stalledMsMin);
  }

  /** A broker without a recent report is left to its session timeout. */
  #recentReportOf(brokerId: NodeId, now: Millis): ReceivedReport | undefined {
    const ageMsMax = this.#options.config.heartbeatIntervalMs + 2 * slowMsMin;
    const report = this.#reports.get(brokerId);
    return report !== undefined && now - report.atMs <= ageMsMax ? report : undefined;
  }

  #forgetOutdated(image: Image, now: Millis): void {
    for (const id of this.#reports.keys()) {
      if (this.#recentReportOf(id, now) === undefined || !isLive(image.brokers.get(id)))
        this.#reports.delete(id);
    }
    for (const [id, { sinceMs }] of this.#probations) {
      if (now - sinceMs > 2 * probationMsMax) this.#probations.delete(id);
    }
  }

  /** Returns the running probation of a degraded broker, or starts one. */
  #probationOf({ brokerId, degraded }: BrokerImage, now: Millis): Probation {
    const previous = this.#probations.get(brokerId);
    if (previous !== undefined && degraded !== undefined) return previous;
    const firstMs = probationSessions * this.#options.config.sessionTimeoutMs;
    const durationMs = Math.min(previous ? 2 * previous.durationMs : firstMs, probationMsMax);
    const isRepeated = previous !== undefined;
    const probation = { durationMs, isRepeated, sinceMs: now, checkedImage: null };
    this.#probations.set(brokerId, probation);
    return probation;
  }

  /** Returns the brokers that store the same partitions, or all others if there are none. */
  #peersOf(brokerId: NodeId, live: readonly BrokerImage[]): NodeId[] {
    const others = live.map((broker) => broker.brokerId).filter((id) => id !== brokerId);
    const sharing = new Set(this.#replicaSetsOf(brokerId).flat());
    const peers = others.filter((id) => sharing.has(id));
    return peers.length > 0 ? peers : others;
  }

  #replicaSetsOf(brokerId: NodeId): readonly NodeId[][] {
    const image = this.#options.image();
    const index = image.replicasByBroker.get(brokerId);
    if (index === undefined) return [];
    const cached = this.#replicaSets.get(index);
    if (cached !== undefined) return cached;
    const all = replicasOn(image, brokerId).map(({ replicas }) =>
      replicas.filter((id) => id !== brokerId),
    );
    const distinct = [...new Map(all.map((ids) => [ids.join(), ids])).values()];
    this.#replicaSets.set(index, distinct);
    return distinct;
  }

  async #submit({ brokerId, brokerEpoch }: BrokerImage, reason: string | null): Promise<void> {
    const { submit, log } = this.#options;
    const reply = await submit({ kind: "degradeBroker", brokerId, brokerEpoch, reason });
    if (!isFailure(reply) || this.#isStopped) return;
    // Without its probation, the broker is handled again by the next check.
    this.#probations.delete(brokerId);
    log.warn("Failed to change a broker's state", { brokerId, change: "degradeBroker", ...reply });
  }
}
