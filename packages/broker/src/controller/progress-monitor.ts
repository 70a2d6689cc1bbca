import {
  type BrokerEpoch,
  type Clock,
  type DiskSample,
  type Latency,
  LatencyWindow,
  livenessCheckMs,
  type Millis,
  type NodeId,
  OperationTimer,
  progressWindowMs,
  slowFactor,
  slowMsMin,
  stallMs,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  type BrokerEndpoint,
  brokersOf,
  type Image,
  isLive,
  type LinkLatency,
  peerEndpointOf,
  type ProgressReport,
} from "@sordini/metadata";
import { busyPeerTimeoutMs } from "../limits.ts";
import type { Peers } from "../ports/ports.ts";

/** Limits the probes of healthy links, so a large cluster probes each link less often. */
const probesPerTickMax = 4;
const noLatency: Latency = { sustainedMs: 0, peakMs: 0 };

export interface ProgressMonitorOptions {
  readonly nodeId: NodeId;
  readonly view: { readonly image: Image };
  readonly peers: Pick<Peers, "ping">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly sampleDisks: () => readonly DiskSample[];
  /** Returns the brokers for which this broker's commits have waited since the last call. */
  readonly takeWaitedFor: () => readonly NodeId[];
  /** Called after each sample while something is slow, and once more, to tell the controller. */
  readonly onSlow: () => void;
}

/**
 * Measures this broker's disk, its links to the other brokers, and which replicas delay its commits
 * (docs/design/replication.md#slow-brokers).
 */
export class ProgressMonitor {
  /** The latest measurements, which every heartbeat carries. */
  report: ProgressReport = {
    disk: noLatency,
    sync: noLatency,
    slowLinks: [],
    waitedFor: [],
    stallMs: 0,
  };
  readonly #options: ProgressMonitorOptions;
  readonly #disk = new LatencyWindow();
  readonly #sync = new LatencyWindow();
  readonly #stalls = new LatencyWindow();
  /** When a commit last waited for each broker. */
  readonly #waitedAtMs = new Map<NodeId, Millis>();
  #links = new Map<BrokerEpoch, Link>();
  #brokers: Image["brokers"] | null = null;
  #timer: Timer | undefined;

  constructor(options: ProgressMonitorOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, timers } = this.#options;
    const dueAt = clock.monotonicMs() + livenessCheckMs;
    this.#timer = timers.after(livenessCheckMs, () => {
      this.start();
      this.#sample(dueAt);
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Discards the link measurements, which describe the outage for which the broker was fenced. */
  onFencing(): void {
    this.#links.clear();
    this.#brokers = null;
    this.report = { ...this.report, slowLinks: [] };
  }

  /** True if the broker has been slow to respond, or has not responded, for about 2 s. */
  isUnreachable(brokerId: NodeId): boolean {
    const { slowLinks } = this.report;
    return slowLinks.some((link) => link.brokerId === brokerId && link.sustainedMs >= slowMsMin);
  }

  #sample(dueAt: Millis): void {
    const { clock, sampleDisks, onSlow } = this.#options;
    this.#updateLinks();
    const now = clock.monotonicMs();
    const links = [...this.#links.values()];
    // A broker without peers cannot be compared or avoided, so its disk is not probed.
    const samples = links.length === 0 ? [] : sampleDisks();
    const disk = this.#disk.add(Math.max(0, ...samples.map(({ commitMs }) => commitMs)));
    const sync = this.#sync.add(Math.max(0, ...samples.map(({ syncMs }) => syncMs)));
    const slowLinks = links.flatMap((link) => link.sample(now) ?? []);
    const stall = this.#stalls.add(stallMs({ now, dueAt }));
    const waitedFor = this.#sampleWaits(now);
    const wasSlow = hasSlowPeak(this.report);
    this.report = { disk, sync, slowLinks, waitedFor, stallMs: stall.peakMs };
    const due = links.filter((link) => link.isDue(now)).sort((a, b) => a.probedAtMs - b.probedAtMs);
    for (const [index, link] of due.entries()) {
      if (index < probesPerTickMax || link.isSlow(now)) void link.probe();
    }
    if (wasSlow || hasSlowPeak(this.report)) onSlow();
  }

  #sampleWaits(now: Millis): NodeId[] {
    for (const id of this.#options.takeWaitedFor()) this.#waitedAtMs.set(id, now);
    for (const [id, atMs] of this.#waitedAtMs) {
      if (now - atMs >= progressWindowMs) this.#waitedAtMs.delete(id);
    }
    return [...this.#waitedAtMs.keys()];
  }

  #updateLinks(): void {
    const { view, nodeId } = this.#options;
    if (view.image.brokers === this.#brokers) return;
    this.#brokers = view.image.brokers;
    const live = brokersOf(view.image).filter(isLive);
    // Each broker starts with its successor, so that they do not all probe the same one at once.
    const peers = [
      ...live.filter(({ brokerId }) => brokerId > nodeId),
      ...live.filter(({ brokerId }) => brokerId < nodeId),
    ];
    const links = new Map<BrokerEpoch, Link>();
    for (const { brokerId, brokerEpoch, endpoints } of peers) {
      const endpoint = peerEndpointOf(endpoints);
      if (endpoint === undefined) continue;
      const link = this.#links.get(brokerEpoch) ?? new Link(brokerId, endpoint, this.#options);
      links.set(brokerEpoch, link);
    }
    this.#links = links;
  }
}

function hasSlowPeak(report: ProgressReport): boolean {
  const peaksMs = [report.disk, ...report.slowLinks].map(({ peakMs }) => peakMs);
  return Math.max(report.stallMs, ...peaksMs) >= slowMsMin;
}

/** The probes of another broker's inter-broker listener. A failed probe counts as still pending. */
class Link {
  probedAtMs: Millis = Number.MIN_SAFE_INTEGER;
  readonly #brokerId: NodeId;
  readonly #endpoint: BrokerEndpoint;
  readonly #options: ProgressMonitorOptions;
  readonly #timer = new OperationTimer();
  /** Null while the link is fast. */
  #window: LatencyWindow | null = null;
  #isProbing = false;

  constructor(brokerId: NodeId, endpoint: BrokerEndpoint, options: ProgressMonitorOptions) {
    this.#brokerId = brokerId;
    this.#endpoint = endpoint;
    this.#options = options;
  }

  isSlow(now: Millis): boolean {
    return this.#timer.isSlow(now);
  }

  isDue(now: Millis): boolean {
    if (this.#isProbing) return false;
    return this.#timer.isStale(now) || this.isSlow(now);
  }

  /** Returns null if the link is too fast to affect any comparison. */
  sample(now: Millis): LinkLatency | null {
    const reportedMsMin = slowMsMin / slowFactor;
    const sampleMs = this.#timer.sample(now);
    if (this.#window === null && sampleMs < reportedMsMin) return null;
    this.#window ??= new LatencyWindow();
    const latency = this.#window.add(sampleMs);
    if (latency.peakMs < reportedMsMin) this.#window = null;
    return { brokerId: this.#brokerId, ...latency };
  }

  async probe(): Promise<void> {
    const { peers, clock } = this.#options;
    this.#isProbing = true;
    this.probedAtMs = clock.monotonicMs();
    this.#timer.start(this.probedAtMs);
    const broker = { ...this.#endpoint, nodeId: this.#brokerId, role: "broker" } as const;
    const isReached = await peers.ping(broker, busyPeerTimeoutMs);
    this.#isProbing = false;
    if (isReached) this.#timer.end(clock.monotonicMs());
  }
}
