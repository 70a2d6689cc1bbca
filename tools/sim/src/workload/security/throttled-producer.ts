import type { Millis } from "@sordini/base";
import { checkUsage } from "../../checkers/security/access-rules.ts";
import { clockRateMax } from "../../cluster/shape.ts";
import { dataTopic, throttledUser } from "./accounts.ts";
import type { BrokerWatch, Mark } from "./broker-watch.ts";
import type { ScramConnection } from "./scram-connection.ts";
import { SecureClient } from "./secure-client.ts";

interface AcceptedBatch {
  readonly bytes: number;
  readonly sentAtMs: Millis;
  readonly since: Mark;
}

/** A response is checked against at most this many earlier batches, which bounds the cost. */
const batchesMax = 30;
/** A later batch could outlive its connection, and be appended during the final reads. */
const sendingMsMax = 1_500;

/** Produces faster than its quota allows, and ignores `throttle_time_ms`. */
export class ThrottledProducer extends SecureClient {
  /** When the last batch that reached its partition was sent. */
  lastProgressMs: Millis = 0;
  readonly #accepted = new WeakMap<BrokerWatch, AcceptedBatch[]>();
  /** In some runs the client tries to escape its debt by reconnecting after each batch. */
  readonly #batchesPerConnection = this.client.chance.pick([1, 20, 20]);

  protected override async next(): Promise<void> {
    await this.pause(100);
    if (this.isStopped) return;
    const connection = await this.connect(dataTopic, throttledUser, "usual");
    if (connection === null) return;
    const lastSendMs = this.cluster.nowMs + sendingMsMax;
    for (let left = this.#batchesPerConnection; left > 0 && !this.isStopped; left--) {
      if (this.cluster.nowMs > lastSendMs) break;
      if (!(await this.#produce(connection))) break;
      await this.pause(150);
    }
    connection.close();
  }

  /** Returns true if the broker has accepted the batch. */
  async #produce(connection: ScramConnection): Promise<boolean> {
    const { watch } = connection;
    const sent = { sentAtMs: this.cluster.nowMs, since: watch.mark() };
    const wallMs = this.client.process.wallMs();
    const { error, bytes } = await this.records.produce(connection, { acks: 1, wallMs });
    // A clock fault can outlast the other faults. Such a batch has passed the throttle too.
    if (error === "INVALID_TIMESTAMP") this.lastProgressMs = sent.sentAtMs;
    if (error !== "NONE") return false;
    const earlier = this.#accepted.get(watch) ?? [];
    this.#checkRate(watch, earlier);
    this.#accepted.set(watch, [{ ...sent, bytes }, ...earlier.slice(0, batchesMax)]);
    this.lastProgressMs = sent.sentAtMs;
    this.cluster.counts.add("batches of the throttled user accepted");
    return true;
  }

  /** Checks the period from each earlier batch until now. The newest batch comes first. */
  #checkRate(watch: BrokerWatch, earlier: readonly AcceptedBatch[]): void {
    const { nowMs, hasClockFaults } = this.cluster.world;
    let bytes = 0;
    for (const batch of earlier) {
      bytes += batch.bytes;
      const durationMs = (nowMs - batch.sentAtMs) * (hasClockFaults ? clockRateMax : 1);
      checkUsage(watch.statesSince(batch.since), { user: throttledUser, bytes, durationMs });
    }
  }
}
