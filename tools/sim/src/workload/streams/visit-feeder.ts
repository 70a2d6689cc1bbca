import { type Producer, SordiniError } from "@sordini/client";
import {
  appPartitions,
  appTopics,
  futureMs,
  type Visit,
  visitSettings,
} from "../../checkers/streams/app.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";

const pages = ["a1", "a2", "d1", "d2"];
/** Bounds the cost of a run whose cluster recovers slowly. */
const visitsMax = 120;

/**
 * Produces input that is ordered within the grace period. Event time advances only once all earlier
 * sends are acknowledged, so no record is late even if its partition was idle before.
 */
export class VisitFeeder extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #producer: Producer;
  /** The id of the only visit whose time is far in the future. Many runs end before it. */
  readonly #futureId: number;
  /** The partitions that receive records at the moment. */
  #partitions: readonly number[] = appPartitions;
  #nextId = 0;
  #eventTimeMs = 1_000;
  #isSending = false;

  constructor(cluster: SimCluster) {
    super();
    this.#client = new ClusterClient(cluster);
    const sdk = createSdk(cluster, this.#client.process, { requestTimeoutMs: 2_000 });
    this.#producer = sdk.producer({ deliveryTimeoutMs: 10_000 });
    this.#futureId = this.#client.chance.between(0, visitsMax);
  }

  get isDone(): boolean {
    return this.isStopped && !this.#isSending;
  }

  /** Writes the history that the app finds when it first starts. */
  async sendBacklog(): Promise<void> {
    const count = this.#client.chance.pick([0, 15, 40]);
    while (this.#nextId < count && !this.isStopped) await this.#sendSome();
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(0, 400));
    if (!this.isStopped) await this.#sendSome();
    if (this.#nextId >= visitsMax) this.stop();
  }

  async #sendSome(): Promise<void> {
    const { chance } = this.#client;
    if (chance.isHit(0.15)) {
      this.#partitions = chance.isHit(0.5) ? appPartitions : [chance.pick(appPartitions)];
    }
    this.#eventTimeMs += chance.between(0, visitSettings.sizeMs);
    this.#isSending = true;
    await Promise.all(Array.from({ length: chance.between(1, 5) }, () => this.#send()));
    this.#isSending = false;
  }

  async #send(): Promise<void> {
    const { chance } = this.#client;
    const id = this.#nextId++;
    const delayMs = chance.pick([0, 0, 7, visitSettings.graceMs]);
    const visit: Visit = {
      id,
      timeMs: id === this.#futureId ? futureMs : this.#eventTimeMs - delayMs,
      page: chance.pick(pages),
      isPurchase: chance.isHit(0.3),
    };
    const record = { value: JSON.stringify(visit), partition: chance.pick(this.#partitions) };
    try {
      await this.#producer.send(appTopics.visits, record);
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
      // The record may still be written, and would be out of order if the time advanced.
      this.stop();
    }
  }
}
