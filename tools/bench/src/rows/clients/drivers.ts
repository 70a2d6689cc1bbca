// The program that a user of each client would write, with idempotence, acks=all and otherwise the
// defaults. With `isTuned`, it uses what the client offers for throughput.

import { createRequire } from "node:module";
import type * as Platformatic from "@platformatic/kafka";
import type * as Sdk from "@sordini/client";
import type { Kafka, KafkaMessage } from "kafkajs";
import { type ClientName, handlerCount, type Program } from "./programs.ts";

export interface PageView {
  readonly id: number;
  readonly user: string;
  readonly path: string;
  readonly cents: number;
  readonly note: string;
}

export interface Target extends Program {
  readonly bootstrap: string;
  readonly topic: string;
  /** The path or the name of the client's module. */
  readonly module: string;
}

/** A driver never closes its client, because each measurement has a process of its own. */
export interface Driver {
  /** Returns a function that sends records and waits for their acknowledgements. */
  produce(): Promise<(views: readonly PageView[]) => Promise<unknown>>;
  /** Reads the topic from its start in a new group. */
  consume(handle: (key: string | null, value: unknown) => void): Promise<void>;
}

export const drivers: Readonly<Record<ClientName, (target: Target) => Driver>> = {
  sordini,
  kafkajs,
  confluent,
  platformatic,
};

const load = createRequire(import.meta.url);
const group = `bench-${process.pid}`;

function recordOf<Value>({ user }: PageView, value: Value) {
  return { key: user, value, headers: { source: "web" } };
}

/** Returns what a program with this kind of value passes to its client, besides JSON. */
function plainOf(kind: "strings" | "bytes"): (view: PageView) => string | Buffer {
  const buffers = new Map<string, Buffer>();
  if (kind === "strings") return ({ note }) => note;
  return ({ note }) => buffers.getOrInsertComputed(note, () => Buffer.from(note));
}

function sordini({ bootstrap, topic: name, module, value, codec, api }: Target): Driver {
  const { Client, json, string } = load(module) as typeof Sdk;
  const client = new Client({ bootstrap });
  const serdes = { json: { value: json() }, strings: { value: string }, bytes: {} };
  const topic = { name, key: string, ...(serdes[value] as { value: Sdk.Serde<unknown> }) };
  const valueOf = value === "json" ? (view: PageView) => view : plainOf(value);
  return {
    async produce() {
      const producer = client.producer(codec === "none" ? {} : { compression: codec });
      return (views) => {
        const records = views.map((view) => recordOf(view, valueOf(view)));
        const [first] = records;
        if (first !== undefined && records.length === 1) return producer.send(topic, first);
        return producer.sendMany(topic, records);
      };
    },
    async consume(handle) {
      const options = { group, from: "earliest" } as const;
      if (api === "loop") {
        const consumer = client.consumer({ ...options, autoCommitMs: 5_000 });
        for await (const each of consumer.subscribe(topic)) handle(each.key, each.value);
      } else if (api === "batches") {
        await client.consumer(options).runBatches(topic, async ({ records }) => {
          for (const each of records) handle(each.key, each.value);
        });
      } else
        await client.consumer(options).run(topic, async (each) => handle(each.key, each.value));
    },
  };
}

function kafkajs(target: Target): Driver {
  const library = load(target.module) as { Kafka: typeof Kafka };
  return kafkajsStyle(new library.Kafka({ brokers: [target.bootstrap], logLevel: 0 }), target, {
    producer: { idempotent: true },
    consumer: { groupId: group },
    subscription: { fromBeginning: true },
  });
}

/** Confluent's client has the API of kafkajs, with the settings of librdkafka. */
function confluent(target: Target): Driver {
  const { KafkaJS } = load(target.module) as { KafkaJS: { Kafka: new (config: object) => Kafka } };
  const kafka = new KafkaJS.Kafka({ "bootstrap.servers": target.bootstrap, log_level: 0 });
  // These come from the client's MIGRATION.md, and from librdkafka's CONFIGURATION.md.
  const tuning = {
    producer: { "linger.ms": 0 },
    consumer: { "js.consumer.max.batch.size": -1, "fetch.queue.backoff.ms": 10 },
  };
  const chosen = target.isTuned ? tuning : undefined;
  return kafkajsStyle(kafka, target, {
    producer: { "enable.idempotence": true, ...chosen?.producer },
    consumer: { "group.id": group, "auto.offset.reset": "earliest", ...chosen?.consumer },
    subscription: {},
  });
}

function kafkajsStyle(
  kafka: Kafka,
  { topic, isTuned }: Target,
  options: Record<"producer" | "consumer" | "subscription", object>,
): Driver {
  return {
    async produce() {
      const producer = kafka.producer(options.producer);
      await producer.connect();
      return (views) => {
        const messages = views.map((view) => recordOf(view, JSON.stringify(view)));
        return producer.send({ topic, messages });
      };
    },
    async consume(handle) {
      const consumer = kafka.consumer(options.consumer as { groupId: string });
      await consumer.connect();
      await consumer.subscribe({ topics: [topic], ...options.subscription });
      const parse = ({ key, value }: KafkaMessage): void =>
        handle(key && key.toString(), value && JSON.parse(value.toString()));
      if (!isTuned) return consumer.run({ eachMessage: async ({ message }) => parse(message) });
      return consumer.run({ eachBatch: async ({ batch }) => batch.messages.forEach(parse) });
    },
  };
}

function platformatic({ bootstrap, topic, module, isTuned, value: kind, codec }: Target): Driver {
  const library = load(module) as typeof Platformatic;
  const raw = kind === "bytes" && { value: (bytes: unknown) => bytes as never };
  const serializers = { ...library.stringSerializers, ...raw };
  const deserializers = { ...library.stringDeserializers, ...raw };
  const valueOf = kind === "json" ? JSON.stringify : plainOf(kind);
  const parse = kind === "json" ? JSON.parse : (value: string) => value;
  const options = { clientId: "bench", bootstrapBrokers: [bootstrap] };
  const messageOf = (view: PageView) => {
    return { topic, key: view.user, value: valueOf(view) as string, headers: { source: "web" } };
  };
  return {
    async produce() {
      const producer = new library.Producer({
        ...options,
        idempotent: true,
        serializers,
        compression: codec,
      });
      if (!isTuned) return (views) => producer.send({ messages: views.map(messageOf) });
      // Only its stream batches the records of several callers. This is the stream's best case,
      // because a batch is full as soon as every handler waits. The reports arrive in order.
      const stream = producer.asStream({
        batchSize: handlerCount,
        highWaterMark: 2 * handlerCount, // The default of 16 would keep batches from filling.
        reportMode: "message",
      });
      const waiting: (() => void)[] = [];
      stream.on("delivery-report", () => waiting.shift()?.());
      return ([view]) =>
        new Promise<void>((resolve) => {
          waiting.push(resolve);
          stream.write(messageOf(view as PageView));
        });
    },
    async consume(handle) {
      const consumer = new library.Consumer({ ...options, groupId: group, deserializers });
      const stream = await consumer.consume({ topics: [topic], mode: "earliest" });
      if (isTuned) stream.on("data", ({ key, value }) => handle(key, parse(value)));
      else for await (const { key, value } of stream) handle(key, parse(value));
    },
  };
}
