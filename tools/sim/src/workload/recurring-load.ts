import type { TopicId } from "@sordini/base";
import { type Producer, SordiniError } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import type { RecordName } from "@sordini/toolkit/history";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimProcess } from "../world/sim-process.ts";
import { ClusterClient } from "./cluster-client.ts";
import { nameIn, type Recorder } from "./recorder.ts";
import { createSdk } from "./sdk-client.ts";
import { isLive } from "../checkers/definitions.ts";

export interface RecurringLoadOptions {
  readonly cluster: SimCluster;
  readonly recorder: Recorder;
  readonly thinkMs: number;
}

/** The topic that is repeatedly deleted and recreated. */
const recurringTopic = "recurring";
const submitMs = 1_000;
/** This outlasts all faults, so that the SDK never concludes that the topic is gone for good. */
const timeouts = { topicTimeoutMs: 60_000 };
const producerTimeouts = { ...timeouts, deliveryTimeoutMs: 60_000 };
const keys = ["a", "b", "c", "d"];
const finalCount = 20;
/** The keys of the second producer. */
const otherKeys = ["e", "f", "g", "h"];

interface Seen {
  readonly offset: number;
  readonly name: RecordName;
}

/**
 * Uses the SDK on a topic that is repeatedly deleted and recreated with different partition counts.
 * During that phase, an acknowledgement cannot be attributed to a topic id, so only the end is
 * checked. After the faults, the final topic must store everything that the same producer sends, in
 * order per key, and the same consumer must read it from the first record.
 */
export class RecurringLoad {
  readonly #options: RecurringLoadOptions;
  readonly #administrator: ClusterClient;
  readonly #process: SimProcess;
  readonly #sdk: ReturnType<typeof createSdk>;
  readonly #producer;
  /** One producer number per key, because order is guaranteed per key. */
  readonly #numbers: ReadonlyMap<string, number>;
  /** The records that the consumer received from the newest topic, by partition. */
  readonly #seen = new Map<number, Seen[]>();
  /** The records sent to the final topic, each with its partition once it is acknowledged. */
  readonly #finals = new Map<RecordName, number | null>();
  readonly #unread = new Set<RecordName>();
  #isChurnStopped = false;
  /** True once the topic is no longer deleted. */
  #isLast = false;
  /** True once the final records have been acknowledged and read. */
  isDone = false;

  constructor(options: RecurringLoadOptions) {
    const { cluster, recorder } = options;
    this.#options = options;
    this.#administrator = new ClusterClient(cluster);
    this.#process = cluster.newClient();
    this.#sdk = createSdk(cluster, this.#process, { requestTimeoutMs: 1_000 });
    this.#producer = this.#sdk.producer(producerTimeouts);
    this.#numbers = new Map(
      [...keys, ...otherKeys].map((key) => [key, recorder.newProducer({ repeats: true })]),
    );
  }

  start(): void {
    const failed = (error: unknown): void => this.#options.cluster.world.fail(error);
    void this.#read().catch(failed);
    void this.#use().catch(failed);
    void this.#administrate().catch(failed);
  }

  /** Signals the end of the faults. The next topic is the final one. */
  stopRecreating(): void {
    this.#isChurnStopped = true;
  }

  /** Describes the work that is still outstanding. */
  get outstanding(): string {
    const pending = [...this.#finals.values()].filter((partition) => partition === null).length;
    const { size } = this.#finals;
    return `${pending} of ${size} records are unacknowledged, ${this.#unread.size} unread`;
  }

  async #administrate(): Promise<void> {
    const { process, chance } = this.#administrator;
    while (!this.#isChurnStopped) {
      const topicId = await this.#create();
      await process.sleep(chance.within(100, 1_500));
      await this.#delete(topicId);
      await process.sleep(chance.within(0, 200));
    }
    this.#isLast = true;
    while (!this.#areRegistrationsCurrent) await process.sleep(10);
    if (chance.isHit(0.5)) this.#process.pause();
    const topicId = await this.#create();
    while (!this.#isKnownEverywhere(topicId)) await process.sleep(10);
    if (this.#process.isPaused) await this.#fillBeforeResuming();
    for (let i = 0; i < finalCount; i++) {
      void this.#sendFinal(this.#producer, keys[i % keys.length] as string);
      await process.sleep(chance.within(0, 10));
    }
    while (this.#unread.size > 0 || [...this.#finals.values()].includes(null)) {
      await process.sleep(10);
    }
    // A last send of `#use` must not arrive while the final readers compare the log.
    await this.#producer.close();
    this.#recordReads(topicId);
    this.isDone = true;
    await this.#sdk.close();
  }

  /**
   * Lets a second producer fill the final topic before the consumer learns of it. The consumer
   * shares its metadata with the first producer, so it would otherwise always find an empty log,
   * in which an offset of the deleted topic is out of range and does no harm.
   */
  async #fillBeforeResuming(): Promise<void> {
    const { cluster } = this.#options;
    const sdk = createSdk(cluster, cluster.newClient(), { requestTimeoutMs: 1_000 });
    const producer = sdk.producer(producerTimeouts);
    const sends = Array.from({ length: finalCount }, (_, i) =>
      this.#sendFinal(producer, otherKeys[i % otherKeys.length] as string),
    );
    await Promise.all(sends);
    await sdk.close();
    this.#process.resume();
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

  /** Deletes by id, so that a delayed request cannot hit the next topic. */
  async #delete(topicId: TopicId): Promise<void> {
    const { cluster } = this.#options;
    while (topicByName(cluster.image, recurringTopic)?.topicId === topicId) {
      const command = { kind: "deleteTopics", names: [], topicIds: [topicId] } as const;
      await this.#administrator.submit(command, submitMs);
      await this.#administrator.process.sleep(10);
    }
  }

  /**
   * True if every live broker in the metadata is still the running process. A partition that is
   * assigned to a broker whose disk loss is still unnoticed would wait for that disk forever.
   */
  get #areRegistrationsCurrent(): boolean {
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
        const record = recordOf(key, this.#newName(key));
        void this.#producer.send(recurringTopic, record).catch((error: unknown) => {
          const isFault = !(error instanceof SordiniError) || error.code === "CLIENT_FAULT";
          if (isFault) this.#options.cluster.world.fail(error);
        });
      }
    }
  }

  async #sendFinal(producer: Producer, key: string): Promise<void> {
    const { cluster, recorder } = this.#options;
    const name = this.#newName(key);
    this.#finals.set(name, null);
    this.#unread.add(name);
    try {
      const { partition, offset } = await producer.send(recurringTopic, recordOf(key, name));
      this.#finals.set(name, partition);
      const topicId = topicByName(cluster.image, recurringTopic)?.topicId ?? "unknown";
      recorder.recordAcknowledged(name, recorder.partition(topicId, partition), offset);
    } catch (error) {
      const what = `record ${name} failed after the faults had ended: ${String(error)}`;
      cluster.world.fail(new InvariantViolation("L4", what));
    }
  }

  #newName(key: string): RecordName {
    return this.#options.recorder.sent(this.#numbers.get(key) as number);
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
    const consumer = this.#sdk.consumer({ ...timeouts, from: "earliest" });
    for await (const { partition, offset, value } of consumer.subscribe([recurringTopic])) {
      const name = nameIn(value);
      const seen = this.#seen.get(partition) ?? [];
      // Each topic starts at offset 0, and its records never expire.
      if (offset <= (seen.at(-1)?.offset ?? 0)) seen.length = 0;
      seen.push({ offset, name });
      this.#seen.set(partition, seen);
      this.#unread.delete(name);
      // The pause leaves batches of the deleted topic buffered when the next topic is created.
      if (!this.#isLast && chance.isHit(0.1)) await process.sleep(chance.within(0, 300));
    }
  }

  /** Only records partitions with a final record, since the others may show an older topic. */
  #recordReads(topicId: TopicId): void {
    const { recorder } = this.#options;
    for (const partition of new Set(this.#finals.values())) {
      if (partition === null) continue;
      const number = recorder.partition(topicId, partition);
      for (const { offset, name } of this.#seen.get(partition) ?? []) {
        recorder.recordRead({ reader: recurringTopic, partition: number, offset, name });
      }
    }
  }
}

function recordOf(key: string, name: RecordName) {
  return { key, value: `${name}` };
}
