import {
  type BrokerProbe,
  hasProcessEnded,
  type NodeId,
  retryBackoffMs,
  type Timers,
} from "@sordini/base";
import type { BrokerImage } from "@sordini/metadata";
import { absenceProbeDelayMs, absenceProbeGrowth } from "../limits.ts";

export interface AbsentBrokersOptions {
  readonly probe: BrokerProbe;
  readonly timers: Timers;
  /** Returns the broker if it is unfenced and has no session, otherwise undefined. */
  readonly absent: (brokerId: NodeId) => BrokerImage | undefined;
  readonly onGone: (broker: BrokerImage) => void;
}

/**
 * Probes unfenced brokers that have no session, either because their stream broke or because this
 * controller has just become active. Without a probe, a broker that crashed together with the
 * previous controller would be fenced only after a full session timeout. The kernel refuses
 * connections to a dead process but still accepts them for a slow one, so a slow broker is not
 * mistaken for a dead one.
 */
export class AbsentBrokers {
  readonly #options: AbsentBrokersOptions;
  readonly #watches = new Map<NodeId, symbol>();
  #stopped = false;

  constructor(options: AbsentBrokersOptions) {
    this.#options = options;
  }

  /** Probes the broker repeatedly until it reconnects, is found dead, or is fenced. */
  watch(brokerId: NodeId): void {
    const watch = Symbol(`broker ${brokerId}`);
    this.#watches.set(brokerId, watch);
    this.#probeAfter(absenceProbeDelayMs, { brokerId, watch });
  }

  stop(): void {
    this.#stopped = true;
    this.#watches.clear();
  }

  #probeAfter(delayMs: number, watched: Watched): void {
    this.#options.timers.after(delayMs, () => void this.#probe(watched, delayMs));
  }

  async #probe({ brokerId, watch }: Watched, delayMs: number): Promise<void> {
    const before = this.#stillAbsent({ brokerId, watch });
    if (before === undefined) return;
    const { probe, onGone } = this.#options;
    const isGone = await hasProcessEnded(probe, before.endpoints);
    const broker = this.#stillAbsent({ brokerId, watch });
    if (broker === undefined) return;
    if (!isGone || broker.brokerEpoch !== before.brokerEpoch) {
      this.#probeAfter(Math.min(delayMs * absenceProbeGrowth, retryBackoffMs), { brokerId, watch });
      return;
    }
    this.#watches.delete(brokerId);
    onGone(broker);
  }

  #stillAbsent({ brokerId, watch }: Watched): BrokerImage | undefined {
    if (this.#stopped || this.#watches.get(brokerId) !== watch) return undefined;
    const broker = this.#options.absent(brokerId);
    if (broker === undefined) this.#watches.delete(brokerId);
    return broker;
  }
}

interface Watched {
  readonly brokerId: NodeId;
  readonly watch: symbol;
}
