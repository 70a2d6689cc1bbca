import { crc32 } from "node:zlib";
import { type Bytes, type Producer, SordiniError } from "@sordini/client";
import {
  appPartitions,
  appTopics,
  malformedPrefix,
  type Reading,
} from "../../checkers/streams/app.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";

/** The binary keys differ only in a byte that is not UTF-8, and two of them share a partition. */
const meters = ["m1", "m2", ...[200, 201, 202].map((id) => Uint8Array.of(0, 0, 0, id))];
const accounts = ["a1", "a2", "a3", "a4", "a5"];
/** Bounds the cost of a run whose cluster recovers slowly. */
const readingsMax = 120;

/** Produces the app's input. A send may fail, because the checkers read what was committed. */
export class Feeder extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #producer: Producer;
  #nextId = 0;
  #eventTimeMs = 1_000;
  #pending = 0;

  constructor(cluster: SimCluster) {
    super();
    this.#client = new ClusterClient(cluster);
    const sdk = createSdk(cluster, this.#client.process, { requestTimeoutMs: 2_000 });
    this.#producer = sdk.producer({ deliveryTimeoutMs: 3_000 });
  }

  get isDone(): boolean {
    return this.isStopped && this.#pending === 0;
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(0, 400));
    for (let left = chance.between(1, 4); left > 0 && !this.isStopped; left--) {
      void this.#send(chance.pick(meters), this.#nextValue());
    }
    if (this.#nextId >= readingsMax) this.stop();
  }

  #nextValue(): string {
    const { chance } = this.#client;
    const id = this.#nextId++;
    if (chance.isHit(0.03)) return `${malformedPrefix} ${id}`;
    this.#eventTimeMs += chance.between(0, 40);
    const reading: Reading = {
      id,
      timeMs: this.#eventTimeMs - (chance.isHit(0.25) ? chance.between(0, 300) : 0),
      account: chance.pick(accounts),
      amount: chance.between(1, 1_000),
      isItemized: id % 3 === 0,
      failsIn: chance.isHit(0.12)
        ? chance.pick(["process", "sink", "broker", "mapAsync"] as const)
        : null,
    };
    return JSON.stringify(reading);
  }

  async #send(key: Bytes, value: string): Promise<void> {
    const headers = this.#nextId % 2 === 0 ? { trace: `${this.#nextId}` } : {};
    this.#pending += 1;
    try {
      // This is the default partitioner of librdkafka.
      const partition = crc32(key) % appPartitions.length;
      await this.#producer.send(appTopics.readings, { key, value, headers, partition });
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
    }
    this.#pending -= 1;
  }
}
