import type { TopicId } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import { isLive, topicByName } from "@sordini/metadata";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { RecordName } from "../checkers/history.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient } from "./cluster-client.ts";
import { nameIn, type Recorder } from "./recorder.ts";
import { createSdk } from "./sdk-client.ts";

export interface RecurringLoadOptions {
  readonly cluster: SimCluster;
  readonly recorder: Recorder;
  readonly thinkMs: number;
}

/** A name that has another topic again and again. */
const recurringTopic = "recurring";
const submitMs = 1_000;
/** Longer than all troubles: nobody may conclude that the topic is gone for good. */
const patience = { topicTimeoutMs: 60_000 };
const keys = ["a", "b", "c", "d"];
const finalCount = 20;

interface Seen {
  readonly offset: number;
  readonly name: RecordName;
}

/**
 * The SDK on a topic that an administrator deletes and creates again, with other partitions. While
 * that goes on, nobody can say of which topic an acknowledgement speaks. So it is judged by its
 * end: when the faults are over, a last topic takes all that the same producer sends, each key in
 * its order, and the same consumer reads it from the first record on.
 */
export class RecurringLoad {
  readonly #options: RecurringLoadOptions;
  readonly #administrator: ClusterClient;
  readonly #sdk: ReturnType<typeof createSdk>;
  readonly #producer;
  /** What is sent with one key has an order, in whichever partition that is. */
  readonly #numbers: ReadonlyMap<string, number>;
  /** What the consumer was given of the newest topic, by partition. */
  readonly #seen = new Map<number, Seen[]>();
  /** Sent to the last topic: where they are, once that is known. */
  readonly #finals = new Map<RecordName, number | null>();
  readonly #unread = new Set<RecordName>();
  #isCalm = false;
  /** Nothing is deleted any more. */
  #isLast = false;
  /** The last topic was used, and holds what it should. */
  isDone = false;

  constructor(options: RecurringLoadOptions) {
    const { cluster, recorder } = options;
    this.#options = options;
    this.#administrator = new ClusterClient(cluster);
    this.#sdk = createSdk(cluster, cluster.newClient(), { requestTimeoutMs: 1_000 });
    this.#producer = this.#sdk.producer({ ...patience, deliveryTimeoutMs: 60_000 });
    this.#numbers = new Map(keys.map((key) => [key, recorder.newProducer({ repeats: true })]));
  }

  start(): void {
    const failed = (error: unknown): void => this.#options.cluster.world.fail(error);
    void this.#read().catch(failed);
    void this.#use().catch(failed);
    void this.#administrate().catch(failed);
  }

  /** The faults are over: what follows is the last topic. */
  calm(): void {
    this.#isCalm = true;
  }

  /** What is missing, for people. */
  get left(): string {
    const unanswered = [...this.#finals.values()].filter((partition) => partition === null).length;
    return `of ${finalCount} records ${unanswered} have no answer, ${this.#unread.size} are unread`;
  }

  async #administrate(): Promise<void> {
    const { process, chance } = this.#administrator;
    while (!this.#isCalm) {
      const topicId = await this.#create();
      await process.sleep(chance.within(100, 1_500));
      await this.#delete(topicId);
      await process.sleep(chance.within(0, 200));
    }
    this.#isLast = true;
    while (!this.#areBrokersThere) await process.sleep(10);
    const topicId = await this.#create();
    while (!this.#isKnownEverywhere(topicId)) await process.sleep(10);
    for (let i = 0; i < finalCount; i++) {
      void this.#sendFinal(keys[i % keys.length] as string);
      await process.sleep(chance.within(0, 10));
    }
    while (this.#unread.size > 0 || [...this.#finals.values()].includes(null)) {
      await process.sleep(10);
    }
    this.#tellWhatWasSeen(topicId);
    this.isDone = true;
    await this.#sdk.close();
  }

  async #create(): Promise<TopicId> {
    const { cluster } = this.#options;
    const { chance, process } = this.#administrator;
    const partitions = chance.between(1, 3);
    for (;;) {
      const topic = topicByName(cluster.image, recurringTopic);
      if (topic !== undefined) return topic.topicId;
      const live = [...cluster.image.brokers.values()].filter(isLive).length;
      const replicationFactor = Math.max(1, Math.min(live, cluster.shape.replicationFactor));
      const configs = ["retention.ms", "retention.bytes"].map((key) => ({ key, value: "-1" }));
      const sizes = { partitions, replicationFactor, assignments: [], configs };
      const topics = [{ name: recurringTopic, ...sizes }];
      const command = { kind: "createTopics", validateOnly: false, topics } as const;
      await this.#administrator.submit(command, submitMs);
      await process.sleep(10);
    }
  }

  /** By its id: a request that was long under way must not meet the next topic. */
  async #delete(topicId: TopicId): Promise<void> {
    const { cluster } = this.#options;
    while (topicByName(cluster.image, recurringTopic)?.topicId === topicId) {
      const command = { kind: "deleteTopics", names: [], topicIds: [topicId] } as const;
      await this.#administrator.submit(command, submitMs);
      await this.#administrator.process.sleep(10);
    }
  }

  /**
   * A partition that is given to a broker whose disk was lost, before anybody noticed, waits for
   * that disk.
   */
  get #areBrokersThere(): boolean {
    const { cluster } = this.#options;
    return [...cluster.image.brokers].every(([id, registered]) => {
      const broker = cluster.brokerAt(id);
      return !isLive(registered) || broker?.brokerEpoch === registered.brokerEpoch;
    });
  }

  #isKnownEverywhere(topicId: TopicId): boolean {
    return this.#options.cluster.nodes().every(({ broker }) => {
      if (broker === null || broker.isFenced) return true;
      const known = broker.metadata.topic(recurringTopic);
      return "topicId" in known && known.topicId === topicId;
    });
  }

  async #use(): Promise<void> {
    const { process, chance } = this.#administrator;
    while (!this.#isLast) {
      await process.sleep(chance.within(0, 4 * this.#options.thinkMs));
      const key = chance.pick(keys);
      for (let i = chance.between(1, 5); i > 0; i--) {
        void this.#send(key, this.#newName(key)).catch((error: unknown) => {
          const isFault = !(error instanceof SordiniError) || error.code === "CLIENT_FAULT";
          if (isFault) this.#options.cluster.world.fail(error);
        });
      }
    }
  }

  async #sendFinal(key: string): Promise<void> {
    const { cluster, recorder } = this.#options;
    const name = this.#newName(key);
    this.#finals.set(name, null);
    this.#unread.add(name);
    try {
      const { partition, offset } = await this.#send(key, name);
      this.#finals.set(name, partition);
      const topicId = topicByName(cluster.image, recurringTopic)?.topicId ?? "unknown";
      recorder.isAcknowledged(name, recorder.partition(topicId, partition), offset);
    } catch (error) {
      const what = `record ${name}, sent to a topic without trouble: ${String(error)}`;
      cluster.world.fail(new InvariantViolation("L4", what));
    }
  }

  #newName(key: string): RecordName {
    return this.#options.recorder.sent(this.#numbers.get(key) as number);
  }

  #send(key: string, name: RecordName) {
    return this.#producer.send(recurringTopic, { key, value: `${name}` });
  }

  async #read(): Promise<void> {
    const { process } = this.#administrator;
    while (!this.isDone) {
      this.#seen.clear();
      try {
        await this.#readFromStart();
      } catch (error) {
        if (!(error instanceof SordiniError) || !error.retriable) throw error;
        await process.sleep(20);
      }
    }
  }

  async #readFromStart(): Promise<void> {
    const { process, chance } = this.#administrator;
    const consumer = this.#sdk.consumer({ ...patience, from: "earliest" });
    for await (const { partition, offset, value } of consumer.subscribe([recurringTopic])) {
      const name = nameIn(value);
      const seen = this.#seen.get(partition) ?? [];
      // Each topic begins at 0, and nothing of it expires.
      if (offset <= (seen.at(-1)?.offset ?? 0)) seen.length = 0;
      seen.push({ offset, name });
      this.#seen.set(partition, seen);
      this.#unread.delete(name);
      // What arrived before a deletion lies there when the next topic begins.
      if (!this.#isLast && chance.isHit(0.1)) await process.sleep(chance.within(0, 300));
    }
  }

  /** Of partitions with a record of the last topic; what was seen of others may be older. */
  #tellWhatWasSeen(topicId: TopicId): void {
    const { recorder } = this.#options;
    for (const partition of new Set(this.#finals.values())) {
      if (partition === null) continue;
      const number = recorder.partition(topicId, partition);
      for (const { offset, name } of this.#seen.get(partition) ?? []) {
        recorder.wasRead({ reader: recurringTopic, partition: number, offset, name });
      }
    }
  }
}
