import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import type { SordiniError } from "@sordini/client";
import { drawShape } from "../../src/cluster/draw-shape.ts";
import { keepsAll } from "../../src/cluster/shape.ts";
import { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { withoutRealWorld } from "../../src/world/forbidden.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { World } from "../../src/world/world.ts";

type Sdk = ReturnType<typeof createSdk>;

const recreations = 3;
const finalCount = 30;
const keyCount = 6;
/** This outlasts all faults, so that the SDK never concludes that the topic is gone for good. */
const topicTimeoutMs = 60_000;

interface Read {
  readonly partition: number;
  readonly offset: number;
  readonly key: string;
  readonly value: string;
}

/** Deletes and recreates a topic with different partition counts while the SDK uses it. */
class RecreatingRun {
  readonly world: World;
  readonly read: Read[] = [];
  readonly failures: unknown[] = [];
  creations = 0;
  readonly #cluster: SimCluster;
  readonly #process: SimProcess;
  /** The client that produces and consumes. The administrator has a separate one. */
  readonly #sdk: Sdk;
  readonly #admin: ReturnType<Sdk["admin"]>;
  readonly #chance: Chance;
  #hasFaults = true;

  constructor(seed: number) {
    this.world = new World({ seed, afterEvent: () => this.#cluster.afterEvent() });
    const size = { brokers: 3, controllers: 3, combined: false, replicationFactor: 3 };
    this.#cluster = new SimCluster({
      world: this.world,
      shape: {
        ...drawShape(new Chance(this.world.stream("shape")), { hasStore: false }),
        ...size,
        minInsync: 2,
        retention: keepsAll,
      },
      checkers: () => [],
      trace: false,
    });
    this.#process = this.#cluster.newClient();
    this.#sdk = createSdk(this.#cluster, this.#process, { requestTimeoutMs: 10_000 });
    this.#admin = createSdk(this.#cluster, this.#cluster.newClient()).admin();
    this.#chance = new Chance(this.world.stream("faults"));
  }

  async go(): Promise<void> {
    let isDone = false;
    this.#cluster.startFirst();
    this.#process.run(() => {
      this.#scenario().then(
        () => (isDone = true),
        (error: unknown) => this.world.fail(error),
      );
    });
    const inTime = await this.world.run(this.world.nowMs + 240_000, () => isDone);
    if (!inTime) throw new Error(`${this.creations} creations, ${this.read.length} read`);
  }

  async #scenario(): Promise<void> {
    await this.#create();
    const producer = this.#sdk.producer({ topicTimeoutMs, deliveryTimeoutMs: 120_000 });
    const consumer = this.#sdk.consumer({ from: "earliest", topicTimeoutMs });
    const reading = this.#readAll(consumer);
    const injecting = this.#injectFaults();
    const sending: Promise<unknown>[] = [];
    for (let i = 0; i < recreations; i++) {
      for (let j = 0; j < 20; j++) {
        sending.push(this.#sendOne(producer, `${i}.${j}`, j));
        await this.#process.sleep(this.#chance.within(0, 50));
      }
      await this.#delete();
      await this.#process.sleep(this.#chance.within(0, 500));
      await this.#create();
    }
    this.#hasFaults = false;
    for (let i = 0; i < finalCount; i++) {
      sending.push(this.#sendOne(producer, `final ${String(i).padStart(2, "0")}`, i));
      await this.#process.sleep(this.#chance.within(0, 50));
    }
    await Promise.all([...sending, injecting]);
    const finals = (): number => new Set(this.read.filter(isFinal).map(({ value }) => value)).size;
    for (let i = 0; i < 600 && finals() < finalCount; i++) await this.#process.sleep(100);
    await this.#sdk.close();
    await reading;
  }

  async #sendOne(
    producer: ReturnType<Sdk["producer"]>,
    value: string,
    number: number,
  ): Promise<void> {
    try {
      await producer.send("t", { key: String(number % keyCount), value });
    } catch (error) {
      this.failures.push(error);
    }
  }

  async #readAll(consumer: ReturnType<Sdk["consumer"]>): Promise<void> {
    const decoder = new TextDecoder();
    for await (const { partition, offset, key, value } of consumer.subscribe(["t"])) {
      const text = decoder.decode(value ?? undefined);
      this.read.push({ partition, offset, key: decoder.decode(key ?? undefined), value: text });
    }
  }

  /** Retries until the topic exists, because faults can leave the outcome unknown. */
  async #create(): Promise<void> {
    const partitions = this.#chance.between(1, 4);
    await this.#retry("TOPIC_ALREADY_EXISTS", () =>
      this.#admin.createTopics([{ name: "t", partitions, replicationFactor: 3 }]),
    );
    this.creations++;
  }

  async #delete(): Promise<void> {
    await this.#retry("UNKNOWN_TOPIC_OR_PARTITION", () => this.#admin.deleteTopics(["t"]));
  }

  async #retry(done: string, act: () => Promise<unknown>): Promise<void> {
    for (;;) {
      try {
        await act();
        return;
      } catch (error) {
        if ((error as SordiniError).code === done) return;
        await this.#process.sleep(100);
      }
    }
  }

  async #injectFaults(): Promise<void> {
    const { network } = this.#cluster;
    while (this.#hasFaults) {
      await this.#process.sleep(this.#chance.within(100, 1_000));
      const node = this.#cluster.node(this.#chance.pick(this.#cluster.brokerIds));
      if (this.#chance.isHit(0.5)) {
        this.#cluster.kill(node);
        await this.#process.sleep(this.#chance.within(1, 1_500));
        node.start();
      } else network.reset(this.#process.nodeId, node.nodeId);
    }
  }
}

function isFinal({ value }: Read): boolean {
  return value.startsWith("final");
}

test.each([1, 2, 3, 4])("the SDK keeps working on a recreated topic: seed %i", (seed) =>
  withoutRealWorld(async () => {
    const run = new RecreatingRun(seed);
    await run.go();
    expect(run.failures).toEqual([]);
    const finals = run.read.filter(isFinal);
    expect(new Set(finals.map(({ value }) => value)).size).toBe(finalCount);
    for (const ofKey of Map.groupBy(finals, ({ key }) => key).values()) {
      const firsts = [...new Set(ofKey.map(({ value }) => value))];
      expect(firsts).toEqual(firsts.toSorted());
    }
    // No offset is skipped, and only a new topic restarts at offset 0.
    for (const read of Map.groupBy(run.read, ({ partition }) => partition).values()) {
      const offsets = read.map(({ offset }) => offset);
      const gaps = offsets.filter(
        (offset, i) => offset !== 0 && offset !== (offsets[i - 1] ?? -1) + 1,
      );
      expect(gaps).toEqual([]);
      const beginnings = offsets.filter((offset) => offset === 0);
      expect(beginnings.length).toBeLessThanOrEqual(run.creations);
    }
  }),
);
