import { setImmediate as nextTick } from "node:timers/promises";
import { Kafka, logLevel, type Message, Partitioners, type Producer } from "kafkajs";
import { kafkajsSecurityOf } from "../../cluster/credentials.ts";
import type { GeneratedRecord, Generator, GeneratorOptions, OnDelivery } from "./generator.ts";

const waitingMax = 20_000;
const batchMax = 1000;

interface QueuedRecord {
  readonly message: Message;
  readonly onDelivery: OnDelivery;
}

/**
 * Creates idempotent kafkajs producers with the default retry settings. It works around three
 * kafkajs bugs:
 * - Each `send` call covers only one partition. If a call covers several and a broker dies, kafkajs
 *   drops that broker's partitions when their new leader has already responded for others, and
 *   still resolves (`responsePerBroker` in `sendMessages.js`, 2.2.4).
 * - Calls for a partition never overlap. When a request fails, kafkajs reuses its sequence numbers
 *   for the next call, although the first records may have been stored. The broker then returns
 *   OUT_OF_ORDER_SEQUENCE_NUMBER, which kafkajs does not retry.
 * - Each partition has its own producer. If one call loses its connection to the bootstrap broker
 *   while another refreshes the metadata, kafkajs gives that broker's id to a second broker. Its
 *   requests to the second broker are then empty, and still resolve (`brokerPool.js`).
 *
 * The `requestQueue` of kafkajs also sets a negative timeout, which newer versions of Node warn
 * about. The npm scripts disable that warning.
 */
export function openKafkaJs(options: GeneratorOptions): Generator {
  return new KafkaJsGenerator(options);
}

class KafkaJsGenerator implements Generator {
  readonly #producers: readonly Producer[];
  readonly #queues: readonly PartitionQueue[];
  readonly #partitionOf: (record: GeneratedRecord) => number;
  #connecting: Promise<unknown> | undefined;

  constructor({ bootstrap, credentials, clientId, topic, partitions }: GeneratorOptions) {
    const kafka = new Kafka({
      clientId,
      brokers: bootstrap.split(","),
      ...kafkajsSecurityOf(credentials),
      logLevel: logLevel.NOTHING,
    });
    this.#producers = Array.from({ length: partitions }, () =>
      kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner }),
    );
    this.#queues = this.#producers.map((producer, partition) => {
      return new PartitionQueue(producer, topic, partition);
    });
    const choose = Partitioners.DefaultPartitioner();
    const partitionMetadata = this.#queues.map(({ partition }) => unknownLeader(partition));
    this.#partitionOf = (message) => choose({ topic, partitionMetadata, message });
  }

  async ready(): Promise<void> {
    this.#connecting ??= Promise.all(this.#producers.map((producer) => producer.connect()));
    await this.#connecting;
    await Promise.all(this.#queues.map((queue) => queue.waitForSpace()));
  }

  enqueue(record: GeneratedRecord, onDelivery: OnDelivery): boolean {
    const { key, value, headers } = record;
    const partition = this.#partitionOf(record);
    const message = { key, value, partition, ...(headers === undefined ? {} : { headers }) };
    return (this.#queues[partition] as PartitionQueue).enqueue({ message, onDelivery });
  }

  async flush(): Promise<void> {
    await Promise.all(this.#queues.map((queue) => queue.flush()));
  }

  async close(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.disconnect()));
  }
}

/** Sends the records of one partition with one call at a time, which preserves their order. */
class PartitionQueue {
  readonly partition: number;
  readonly #producer: Producer;
  readonly #topic: string;
  readonly #waiting: QueuedRecord[] = [];
  /** Settles when the queue is empty. */
  #sending: Promise<void> | undefined;

  constructor(producer: Producer, topic: string, partition: number) {
    this.#producer = producer;
    this.#topic = topic;
    this.partition = partition;
  }

  enqueue(record: QueuedRecord): boolean {
    if (this.#waiting.length >= waitingMax) return false;
    this.#waiting.push(record);
    this.#sending ??= this.#sendAll();
    return true;
  }

  async flush(): Promise<void> {
    await this.#sending;
  }

  async waitForSpace(): Promise<void> {
    if (this.#waiting.length >= waitingMax) await this.#sending;
  }

  async #sendAll(): Promise<void> {
    await nextTick(); // Records that are enqueued in the same tick go into one batch.
    while (this.#waiting.length > 0) await this.#send(this.#waiting.splice(0, batchMax));
    this.#sending = undefined;
  }

  async #send(batch: readonly QueuedRecord[]): Promise<void> {
    const { partition } = this;
    try {
      const messages = batch.map(({ message }) => message);
      const [stored] = await this.#producer.send({ topic: this.#topic, messages });
      const first = Number(stored?.baseOffset ?? -1);
      if (first < 0) throw new Error(`kafkajs returned no offset for partition ${partition}`);
      for (const [index, { onDelivery }] of batch.entries()) {
        onDelivery(null, { partition, offset: first + index });
      }
    } catch (error) {
      for (const { onDelivery } of batch) onDelivery(error as Error, { partition, offset: -1 });
    }
  }
}

function unknownLeader(partitionId: number) {
  return { partitionId, partitionErrorCode: 0, leader: 0, replicas: [], isr: [] };
}
