// Each client runs with idempotence, acks=all and no compression, and otherwise with its defaults.

import { createRequire } from "node:module";
import { join } from "node:path";
import { installDirectory } from "@sordini/compat/install";
import type { Kafka } from "kafkajs";

export interface Message {
  readonly key: Buffer;
  readonly value: Buffer;
}

export interface Target {
  readonly bootstrap: string;
  readonly topic: string;
}

/** A driver never closes its client, because each measurement has a process of its own. */
export interface Driver {
  /** Returns a function that sends records and waits for their acknowledgements. */
  produce(): Promise<(messages: Message[]) => Promise<unknown>>;
  /** Reads the topic from its start in a new group, with a callback for each batch or record. */
  consume(isBatched: boolean, onValue: (value: Uint8Array | null) => void): Promise<void>;
}

export const confluentPackage = "@confluentinc/kafka-javascript";

export const drivers: Readonly<Record<string, (target: Target) => Promise<Driver>>> = {
  "@sordini/client": sordini,
  kafkajs,
  "@platformatic/kafka": platformatic,
  [confluentPackage]: confluent,
};

const group = `bench-${process.pid}`;

async function sordini({ bootstrap, topic }: Target): Promise<Driver> {
  const { Client } = await import("@sordini/client");
  const client = new Client({ bootstrap });
  return {
    async produce() {
      const producer = client.producer();
      return (messages) =>
        messages.length === 1
          ? producer.send(topic, messages[0] as Message)
          : producer.sendMany(topic, messages);
    },
    async consume(isBatched, onValue) {
      const consumer = client.consumer({ group, from: "earliest" });
      if (isBatched) {
        for await (const batch of consumer.batches(topic)) {
          for (const { value } of batch) onValue(value);
        }
      } else {
        for await (const { value } of consumer.subscribe(topic)) onValue(value);
      }
    },
  };
}

async function kafkajs({ bootstrap, topic }: Target): Promise<Driver> {
  const { default: library } = await import("kafkajs");
  const kafka = new library.Kafka({ brokers: [bootstrap], logLevel: library.logLevel.NOTHING });
  const options = {
    producer: { idempotent: true },
    consumer: { groupId: group },
    subscription: { fromBeginning: true },
  };
  return kafkajsStyle(kafka, topic, options);
}

/** Confluent's client has the API of kafkajs, with the settings of librdkafka. */
async function confluent({ bootstrap, topic }: Target): Promise<Driver> {
  const { KafkaJS } = loadConfluent();
  return kafkajsStyle(new KafkaJS.Kafka({ "bootstrap.servers": bootstrap, log_level: 0 }), topic, {
    // The other clients do not linger either, and they return whole fetches as batches.
    producer: { "enable.idempotence": true, "linger.ms": 0 },
    consumer: {
      "group.id": group,
      "auto.offset.reset": "earliest",
      "js.consumer.max.batch.size": -1,
    },
    subscription: {},
  });
}

/** Throws unless the package and its native module have been installed. */
export function loadConfluent(): { KafkaJS: { Kafka: new (config: object) => Kafka } } {
  return createRequire(join(installDirectory("confluent-js"), "index.js"))(confluentPackage);
}

function kafkajsStyle(
  kafka: Kafka,
  topic: string,
  options: Record<"producer" | "consumer" | "subscription", object>,
): Driver {
  return {
    async produce() {
      const producer = kafka.producer(options.producer);
      await producer.connect();
      return (messages) => producer.send({ topic, messages });
    },
    async consume(isBatched, onValue) {
      const consumer = kafka.consumer(options.consumer as { groupId: string });
      await consumer.connect();
      await consumer.subscribe({ topics: [topic], ...options.subscription });
      if (!isBatched)
        return consumer.run({ eachMessage: async ({ message }) => onValue(message.value) });
      return consumer.run({
        async eachBatch({ batch }) {
          for (const { value } of batch.messages) onValue(value);
        },
      });
    },
  };
}

async function platformatic({ bootstrap, topic }: Target): Promise<Driver> {
  const { Consumer, Producer } = await import("@platformatic/kafka");
  const options = { clientId: "bench", bootstrapBrokers: [bootstrap] };
  return {
    async produce() {
      const producer = new Producer({ ...options, idempotent: true });
      return (messages) =>
        producer.send({ messages: messages.map(({ key, value }) => ({ topic, key, value })) });
    },
    async consume(isBatched, onValue) {
      const consumer = new Consumer({ ...options, groupId: group });
      const stream = await consumer.consume({ topics: [topic], mode: "earliest" });
      // The library has no batches. Events are its fastest way to read.
      if (isBatched) stream.on("data", ({ value }) => onValue(value));
      else for await (const { value } of stream) onValue(value);
    },
  };
}
