import type { Millis, Offset } from "@sordini/base";
import type { ReplicaView } from "@sordini/broker";
import { type ClusterView, InvariantViolation } from "./cluster-view.ts";

/** An acknowledged batch of an idempotent producer. No replica appended it before `sentMs`. */
export interface AcknowledgedBatch {
  readonly producerId: number;
  readonly offset: Offset;
  readonly sentMs: Millis;
}

/**
 * Checks that the producers of a topic with one partition expire on every replica, and never too
 * early (I30).
 */
export class ProducerExpiryChecker {
  readonly #cluster: Pick<ClusterView, "nowMs" | "nodes">;
  readonly #topic: string;
  readonly #retainedMs: () => Millis;
  #recent: AcknowledgedBatch[] = [];

  /**
   * `retainedMs` returns the shortest idle time after which a producer may expire, even on a broker
   * whose clock runs fast.
   */
  constructor(
    cluster: Pick<ClusterView, "nowMs" | "nodes">,
    { topic, retainedMs }: { readonly topic: string; readonly retainedMs: () => Millis },
  ) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#retainedMs = retainedMs;
  }

  acknowledged(batch: AcknowledgedBatch): void {
    this.#recent.push(batch);
  }

  /** Throws if a retry that just completed within the idle time got a different offset. */
  checkRetry(batch: AcknowledgedBatch, offset: Offset): void {
    if (offset === batch.offset || !this.#isRetained(batch)) return;
    throw new InvariantViolation("I27", `${this.#describe(batch)} was stored again at ${offset}`);
  }

  /** Throws if a replica has committed a recent batch and does not know its producer. */
  checkRetained(): void {
    this.#recent = this.#recent.filter((batch) => this.#isRetained(batch));
    if (this.#recent.length === 0) return;
    for (const [nodeId, { producers, replica }] of this.#replicas()) {
      for (const batch of this.#recent) {
        if (batch.offset >= replica.highWatermark) continue;
        if (producers?.table?.has(batch.producerId) !== false) continue;
        const text = `broker ${nodeId} has expired the producer of ${this.#describe(batch)}`;
        throw new InvariantViolation("I30", text);
      }
    }
  }

  /** Returns the brokers that still hold producer state although their whole log is committed. */
  brokersWithProducers(): number[] {
    const holders = this.#replicas().filter(([, { producers, replica, log }]) => {
      const isCommitted = log?.online === true && replica.highWatermark >= log.logEnd;
      return isCommitted && (producers?.table?.size ?? 0) > 0;
    });
    return holders.map(([nodeId]) => nodeId);
  }

  #replicas(): (readonly [number, ReplicaView])[] {
    return [...this.#cluster.nodes()].flatMap(({ nodeId, broker }) =>
      [...(broker?.replicas ?? [])]
        .filter(({ name, isBusy }) => name === `${this.#topic}-0` && !isBusy)
        .map((replica) => [nodeId, replica] as const),
    );
  }

  #isRetained({ sentMs }: AcknowledgedBatch): boolean {
    return this.#cluster.nowMs - sentMs < this.#retainedMs();
  }

  #describe({ producerId, offset, sentMs }: AcknowledgedBatch): string {
    const ageMs = Math.round(this.#cluster.nowMs - sentMs);
    return `the batch at ${this.#topic}-0:${offset} (producer ${producerId}, sent ${ageMs} ms ago)`;
  }
}
