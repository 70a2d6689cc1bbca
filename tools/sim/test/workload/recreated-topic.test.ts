import { expect, test } from "vitest";
import type { SordiniError } from "@sordini/client";
import { Chance } from "../../src/chance.ts";
import { drawShape } from "../../src/cluster/shape.ts";
import { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { withoutRealWorld } from "../../src/world/forbidden.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { World } from "../../src/world/world.ts";

type Sdk = ReturnType<typeof createSdk>;

const recreations = 3;
const finalCount = 30;
const keyCount = 6;
/** Longer than any of a run's troubles: nobody may conclude that the topic is gone for good. */
const topicTimeoutMs = 60_000;

interface Read {
  readonly partition: number;
  readonly offset: number;
  readonly key: string;
  readonly value: string;
}

/** A topic that is deleted and created again, with other partitions, while it is used. */
class RecreatingRun {
  readonly world: World;
  readonly read: Read[] = [];
  readonly failures: unknown[] = [];
  creations = 0;
  readonly #cluster: SimCluster;
  readonly #process: SimProcess;
  /** Of the program that sends and reads, and of the administrator. */
  readonly #sdk: Sdk;
  readonly #admin: ReturnType<Sdk["admin"]>;
  readonly #chance: Chance;
  #isTroubled = true;

  constructor(seed: number) {
    this.world = new World({ seed, afterEvent: () => this.#cluster.afterEvent() });
    const size = { brokers: 3, controllers: 3, combined: false, replicationFactor: 3 };
    this.#cluster = new SimCluster({
      world: this.world,
      shape: { ...drawShape(new Chance(this.world.stream("shape"))), ...size, minInsync: 2 },
      checkers: () => [],
      trace: false,
    });
    this.#process = this.#cluster.newClient();
    this.#sdk = createSdk(this.#cluster, this.#process, { requestTimeoutMs: 10_000 });
    this.#admin = createSdk(this.#cluster, this.#cluster.newClient()).admin();
    this.#chance = new Chance(this.world.stream("trouble"));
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
    const troubling = this.#trouble();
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
    this.#isTroubled = false;
    for (let i = 0; i < finalCount; i++) {
      sending.push(this.#sendOne(producer, `final ${String(i).padStart(2, "0")}`, i));
      await this.#process.sleep(this.#chance.within(0, 50));
    }
    await Promise.all([...sending, troubling]);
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

  /** Until it is there: in trouble nobody may know whether it was created. */
  async #create(): Promise<void> {
    const partitions = this.#chance.between(1, 4);
    await this.#insist("TOPIC_ALREADY_EXISTS", () =>
      this.#admin.createTopics([{ name: "t", partitions, replicationFactor: 3 }]),
    );
    this.creations++;
  }

  async #delete(): Promise<void> {
    await this.#insist("UNKNOWN_TOPIC_OR_PARTITION", () => this.#admin.deleteTopics(["t"]));
  }

  async #insist(done: string, act: () => Promise<unknown>): Promise<void> {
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

  async #trouble(): Promise<void> {
    const { network } = this.#cluster;
    while (this.#isTroubled) {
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

test.each([1, 2, 3, 4])("a name that is used again: seed %i", (seed) =>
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
    // Nothing is skipped, and only another topic begins at 0 again.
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
