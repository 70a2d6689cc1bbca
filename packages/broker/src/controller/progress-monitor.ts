import {
  type Clock,
  type Latency,
  LatencyWindow,
  livenessCheckMs,
  type Millis,
  type NodeId,
  OperationTimer,
  slowFactor,
  slowMsMin,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  type BrokerEndpoint,
  brokersOf,
  type Image,
  isLive,
  type LinkLatency,
  type ProgressReport,
} from "@sordini/metadata";
import { internalTimeoutMs } from "../limits.ts";
import type { Peers } from "../ports.ts";

/** Limits the probes of healthy links, so a large cluster probes each link less often. */
const probesPerTickMax = 4;
/** How often this broker probes a client listener that it has never reached. */
const unreachedRetryMs = 60_000;
const noLatency: Latency = { sustainedMs: 0, peakMs: 0 };

export interface ProgressMonitorOptions {
  readonly nodeId: NodeId;
  readonly replicationListener: string;
  readonly view: { readonly image: Image };
  readonly peers: Pick<Peers, "ping" | "canConnect">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly sampleDisk: () => Millis;
  /** Called after each sample while something is slow, so that the controller hears of it soon. */
  readonly onSlow: () => void;
}

/** Measures this broker's disk and its links to the other brokers' listeners (docs/adr/0076). */
export class ProgressMonitor {
  /** The latest measurements, which every heartbeat carries. */
  report: ProgressReport = { disk: noLatency, slowLinks: [] };
  readonly #options: ProgressMonitorOptions;
  readonly #disk = new LatencyWindow();
  /** The links by broker epoch and listener. */
  #links = new Map<string, Link>();
  #brokers: Image["brokers"] | null = null;
  #timer: Timer | undefined;

  constructor(options: ProgressMonitorOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.timers.after(livenessCheckMs, () => {
      this.start();
      this.#sample();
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

  #sample(): void {
    const { clock, sampleDisk, onSlow } = this.#options;
    this.#updateLinks();
    const now = clock.monotonicMs();
    const links = [...this.#links.values()];
    // A broker without peers cannot be compared or avoided, so its disk is not probed.
    const disk = this.#disk.add(links.length === 0 ? 0 : sampleDisk());
    const slowLinks = links.flatMap((link) => link.sample(now) ?? []);
    this.report = { disk, slowLinks };
    const due = links.filter((link) => link.isDue(now)).sort((a, b) => a.probedAtMs - b.probedAtMs);
    for (const [index, link] of due.entries()) {
      if (index < probesPerTickMax || link.isSlow(now)) void link.probe();
    }
    if ([disk, ...slowLinks].some(({ peakMs }) => peakMs >= slowMsMin)) onSlow();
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
    const links = new Map<string, Link>();
    for (const { brokerId, brokerEpoch, endpoints } of peers) {
      for (const endpoint of endpoints) {
        const key = `${brokerEpoch} ${endpoint.listener}`;
        links.set(key, this.#links.get(key) ?? new Link(brokerId, endpoint, this.#options));
      }
    }
    this.#links = links;
  }
}

/** The probes of one listener of another broker. A failed probe counts as still pending. */
class Link {
  probedAtMs: Millis = Number.MIN_SAFE_INTEGER;
  readonly #brokerId: NodeId;
  readonly #endpoint: BrokerEndpoint;
  readonly #options: ProgressMonitorOptions;
  readonly #timer = new OperationTimer();
  /** Null while the link is fast. */
  #window: LatencyWindow | null = null;
  #isProbing = false;
  /** Brokers often have no route to a client listener, so it counts only once it was reached. */
  #isExpected: boolean;

  constructor(brokerId: NodeId, endpoint: BrokerEndpoint, options: ProgressMonitorOptions) {
    this.#brokerId = brokerId;
    this.#endpoint = endpoint;
    this.#options = options;
    this.#isExpected = endpoint.listener === options.replicationListener;
  }

  isSlow(now: Millis): boolean {
    return this.#timer.isSlow(now);
  }

  isDue(now: Millis): boolean {
    if (this.#isProbing) return false;
    if (!this.#isExpected) return now - this.probedAtMs >= unreachedRetryMs;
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
    return { brokerId: this.#brokerId, listener: this.#endpoint.listener, ...latency };
  }

  async probe(): Promise<void> {
    const { peers, clock, replicationListener } = this.#options;
    const { host, port, listener } = this.#endpoint;
    this.#isProbing = true;
    this.probedAtMs = clock.monotonicMs();
    if (this.#isExpected) this.#timer.start(this.probedAtMs);
    const isReached = await (listener === replicationListener
      ? peers.ping({ nodeId: this.#brokerId, role: "broker", host, port }, internalTimeoutMs)
      : peers.canConnect({ host, port }, internalTimeoutMs));
    this.#isProbing = false;
    if (!isReached) return;
    this.#isExpected = true;
    this.#timer.end(clock.monotonicMs());
  }
}
