import { SordiniError } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { Chance } from "../chance.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimProcess } from "../world/sim-process.ts";
import { loadCodecs } from "./load-batches.ts";
import { nameIn, type Recorder } from "./recorder.ts";
import { createSdk } from "./sdk-client.ts";
import { lastingTopic } from "./topics.ts";

export interface SdkLoadOptions {
  readonly cluster: SimCluster;
  readonly recorder: Recorder;
  readonly name: string;
  readonly thinkMs: number;
}

/** The shorter ones end while a leader is being replaced: some batches of a request, not all. */
const deliveryTimeoutsMs = [4_000, 1_500, 1_050];
/**
 * With the smallest, a batch is full after five records: of a burst some are under way, and others
 * closed behind them, whose order is lost as soon as a retry forgets that they are there.
 */
const sizes = [
  {},
  { batchBytes: 128, requestBytes: 1 },
  { batchBytes: 128, requestBytes: 300 },
  { batchBytes: 200, requestBytes: 400 },
];
/** Records of one key share a partition; those without one change theirs with each batch. */
const keys = [null, "a", "b"];

/**
 * The SDK as a service uses it: sends and reads the lasting topic. It repeats what got no answer:
 * an idempotent producer's record stands there once nonetheless, that of another one perhaps twice,
 * and none out of order.
 */
export class SdkLoad {
  readonly #options: SdkLoadOptions;
  readonly #process: SimProcess;
  readonly #chance: Chance;
  readonly #sdk: ReturnType<typeof createSdk>;
  readonly #producer;
  /** Records at a time. */
  readonly #burstMax: number;
  #isStopped = false;

  constructor(options: SdkLoadOptions) {
    const { cluster, recorder } = options;
    this.#options = options;
    this.#process = cluster.newClient();
    this.#chance = new Chance(cluster.world.stream(`sdk load ${this.#process.nodeId}`));
    this.#sdk = createSdk(cluster, this.#process, { requestTimeoutMs: 1_000 });
    const idempotent = !this.#chance.isHit(0.2);
    this.#producer = {
      number: recorder.newProducer({ repeats: !idempotent }),
      sdk: this.#sdk.producer({
        idempotent,
        deliveryTimeoutMs: this.#chance.pick(deliveryTimeoutsMs),
        lingerMs: this.#chance.pick([0, 5]),
        compression: this.#chance.pick(loadCodecs),
        ...this.#chance.pick(sizes),
      }),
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
    const { number, sdk } = this.#producer;
    const name = recorder.sent(number);
    recorder.pending += 1;
    try {
      const { partition, offset } = await sdk.send(lastingTopic, { key, value: `${name}` });
      recorder.isAcknowledged(name, this.#partition(partition), offset);
    } catch (error) {
      const isFault = !(error instanceof SordiniError) || error.code === "CLIENT_FAULT";
      if (isFault) this.#options.cluster.world.fail(error);
      recorder.hasFailed(name, String(error));
    }
    recorder.pending -= 1;
  }

  /** A service that starts anew after an error from which the SDK says that it may pass. */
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
    for await (const { partition, offset, value } of consumer.subscribe([lastingTopic])) {
      if (this.#isStopped) return;
      const number = this.#partition(partition);
      recorder.wasRead({ reader, partition: number, offset, name: nameIn(value) });
      // What arrives meanwhile lies there while leaders change.
      if (this.#chance.isHit(0.02)) await this.#process.sleep(this.#chance.within(0, 300));
    }
  }

  #partition(partition: number): number {
    const topic = topicByName(this.#options.cluster.image, lastingTopic);
    return this.#options.recorder.partition(topic?.topicId ?? "unknown", partition);
  }
}
