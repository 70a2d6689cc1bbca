import { SordiniError } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimProcess } from "../world/sim-process.ts";
import { loadCodecs } from "./load-batches.ts";
import { nameIn, type Recorder } from "./recorder.ts";
import { createSdk } from "./sdk-client.ts";
import { permanentTopic } from "./topics.ts";

export interface SdkLoadOptions {
  readonly cluster: SimCluster;
  readonly recorder: Recorder;
  readonly name: string;
  readonly thinkMs: number;
}

/** The shorter timeouts expire during a leader change, for only some batches of a request. */
const deliveryTimeoutsMs = [4_000, 1_500, 1_050];
/**
 * The smallest batches hold five records. A burst then has batches in flight and others queued
 * behind them, which a faulty retry would reorder.
 */
const sizes = [
  {},
  { batchBytes: 128, requestBytes: 1 },
  { batchBytes: 128, requestBytes: 300 },
  { batchBytes: 200, requestBytes: 400 },
];
/** Records with a key share a partition. Records without one change partition with each batch. */
const keys = [null, "a", "b"];

/**
 * Produces to and consumes from the permanent topic with the SDK, which retries requests. Records
 * must keep their order, and may only be duplicated if the producer is not idempotent.
 */
export class SdkLoad {
  readonly #options: SdkLoadOptions;
  readonly #process: SimProcess;
  readonly #chance: Chance;
  readonly #sdk: ReturnType<typeof createSdk>;
  readonly #producer;
  /** The maximum number of records in one burst. */
  readonly #burstMax: number;
  #isStopped = false;

  constructor(options: SdkLoadOptions) {
    const { cluster, recorder } = options;
    this.#options = options;
    this.#process = cluster.newClient();
    this.#chance = new Chance(cluster.world.stream(`sdk load ${this.#process.nodeId}`));
    this.#sdk = createSdk(cluster, this.#process, {
      requestTimeoutMs: 1_000,
      worksWithKafka: true,
    });
    const idempotent = !this.#chance.isHit(0.2);
    this.#producer = {
      number: recorder.newProducer({ repeats: !idempotent }),
      options: {
        idempotent,
        deliveryTimeoutMs: this.#chance.pick(deliveryTimeoutsMs),
        lingerMs: this.#chance.pick([0, 5]),
        compression: this.#chance.pick(loadCodecs),
        ...this.#chance.pick(sizes),
      },
    };
    this.#burstMax = this.#chance.pick([3, 3, 40]);
  }

  start(): void {
    void this.#send();
    void this.#read().catch((error: unknown) => this.#options.cluster.world.fail(error));
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #send(): Promise<void> {
    const pauseMs = this.#options.thinkMs * Math.max(2, this.#burstMax / 5);
    while (!this.#isStopped) {
      await this.#process.sleep(this.#chance.within(0, pauseMs));
      if (this.#isStopped) return;
      const key = this.#chance.pick(keys);
      for (let i = this.#chance.between(1, this.#burstMax); i > 0; i--) void this.#sendOne(key);
    }
  }

  async #sendOne(key: string | null): Promise<void> {
    const { recorder } = this.#options;
    const { number, options } = this.#producer;
    const name = recorder.sent(number);
    recorder.pending += 1;
    try {
      // Producers with equal options must keep the order of their calls, as one producer does.
      const sdk = this.#sdk.producer(options);
      const { partition, offset } = await sdk.send(permanentTopic, { key, value: `${name}` });
      recorder.recordAcknowledged(name, this.#partition(partition), offset);
    } catch (error) {
      const isFault = !(error instanceof SordiniError) || error.code === "CLIENT_FAULT";
      if (isFault) this.#options.cluster.world.fail(error);
      recorder.recordFailed(name, String(error));
    }
    recorder.pending -= 1;
  }

  /** Restarts the consumer after each retriable error, as a service would. */
  async #read(): Promise<void> {
    for (let times = 0; !this.#isStopped; times++) {
      try {
        await this.#readFromStart(`${this.#options.name}.${times}`);
      } catch (error) {
        if (!(error instanceof SordiniError) || !error.retriable) throw error;
        await this.#process.sleep(20);
      }
    }
  }

  async #readFromStart(reader: string): Promise<void> {
    const { recorder } = this.#options;
    const consumer = this.#sdk.consumer({ from: "earliest", outOfRange: "earliest" });
    for await (const { partition, offset, value } of consumer.subscribe([permanentTopic])) {
      if (this.#isStopped) return;
      const number = this.#partition(partition);
      recorder.recordRead({ reader, partition: number, offset, name: nameIn(value) });
      // The pause leaves fetched batches buffered while leaders change.
      if (this.#chance.isHit(0.02)) await this.#process.sleep(this.#chance.within(0, 300));
    }
  }

  #partition(partition: number): number {
    const topic = topicByName(this.#options.cluster.image, permanentTopic);
    return this.#options.recorder.partition(topic?.topicId ?? "unknown", partition);
  }
}
