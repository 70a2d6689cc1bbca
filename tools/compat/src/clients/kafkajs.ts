import { randomUUID } from "node:crypto";
import { createRequire } from "node:module";
import library, {
  type Admin,
  CompressionTypes,
  Kafka,
  type KafkaConfig,
  logLevel,
  Partitioners,
  type Producer,
  type SASLOptions,
  type Transaction,
} from "kafkajs";
import {
  type Adapter,
  type ClientUnderTest,
  type Codec,
  heartbeatIntervalMs,
  NotTestedError,
  type Operations,
  type ReadRecord,
  type Security,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { nodeTlsOptions } from "./node-tls.ts";
import { subprocessOpener } from "./subprocess.ts";

/** The kafkajs client. It has no manual partition assignment, so every read uses a group. */
export const kafkajs: ClientUnderTest = {
  name: "kafkajs",
  partitioner: "murmur2",
  isIdempotent: true,
  prepare: async () => ({
    version: (createRequire(import.meta.url)("kafkajs/package.json") as { version: string })
      .version,
    canReauthenticate: true,
    open,
    openInSubprocess: subprocessOpener("kafkajs"),
  }),
};

async function open(bootstrap: string, security?: Security): Promise<Adapter> {
  const options = {
    clientId: "compat",
    brokers: bootstrap.split(","),
    logLevel: logLevel.NOTHING,
    ...(security && securityOptions(security)),
  };
  const kafka = new Kafka({ ...options, retry: { retries: 20 } });
  const admin = kafka.admin({ retry: { retries: 5 } });
  await admin.connect();
  const transactions = transactionOperations(kafka);
  let leave = async (): Promise<void> => undefined;
  let progress = (): Operations["progress"]["response"] => ({ partitions: [], values: [] });
  return {
    join: async (request) => {
      ({ leave, progress } = await join(options, request));
      return null;
    },
    progress: async () => progress(),
    produce: (request) => produce(kafka, request),
    read: (request) => read(kafka, admin, request),
    commit: (request) => commit(kafka, request),
    lag: async ({ group: groupId, topic }) => {
      const [end] = await admin.fetchTopicOffsets(topic);
      const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] });
      return Number(end?.high) - Number(committed?.partitions[0]?.offset);
    },
    ...topicOperations(admin),
    ...configOperations(admin),
    ...transactions,
    listBrokers: async () => {
      const { brokers } = await admin.describeCluster();
      return brokers.map(({ nodeId }) => nodeId);
    },
    close: async () => {
      await leave();
      await transactions.close();
      await admin.disconnect();
    },
  };
}

function securityOptions(security: Security): Partial<KafkaConfig> {
  const { sasl } = security;
  return {
    ssl: nodeTlsOptions(security),
    ...(sasl && { sasl: saslOptions(sasl) }),
    // With the default of 10 s, kafkajs would repeat a shorter login before every request.
    reauthenticationThreshold: 1_000,
  };
}

function saslOptions(sasl: NonNullable<Security["sasl"]>): SASLOptions {
  if (sasl.mechanism === "OAUTHBEARER") {
    return { mechanism: "oauthbearer", oauthBearerProvider: async () => ({ value: sasl.token }) };
  }
  return { ...sasl, mechanism: sasl.mechanism.toLowerCase() } as SASLOptions;
}

async function join(options: KafkaConfig, request: Operations["join"]["request"]) {
  const { group, topic, protocol, instance } = request;
  if (protocol === "cooperative") throw new UnsupportedError("cooperative rebalancing");
  if (protocol === "consumer") throw new UnsupportedError("the KIP-848 protocol");
  if (instance !== null) throw new UnsupportedError("static membership");
  // kafkajs looks for a new coordinator only after it has used up its retries on the old one.
  const kafka = new Kafka({ ...options, retry: { initialRetryTime: 100, retries: 5 } });
  const consumer = kafka.consumer({
    groupId: group,
    sessionTimeout: sessionTimeoutMs,
    heartbeatInterval: heartbeatIntervalMs,
    // kafkajs sends heartbeats only between fetches, which by default wait for most of our session.
    maxWaitTimeInMs: 500,
  });
  let partitions: readonly number[] = [];
  const values: string[] = [];
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    partitions = payload.memberAssignment[topic] ?? [];
  });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => void values.push(String(message.value)),
  });
  return { leave: () => consumer.disconnect(), progress: () => ({ partitions, values }) };
}

async function commit(kafka: Kafka, { group, topic, offset }: Operations["commit"]["request"]) {
  const consumer = kafka.consumer({ groupId: group, maxWaitTimeInMs: 500 });
  const first = Promise.withResolvers<void>();
  await consumer.connect();
  try {
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    await consumer.run({ autoCommit: false, eachMessage: async () => first.resolve() });
    await first.promise;
    await consumer.commitOffsets([{ topic, partition: 0, offset: String(offset) }]);
    return null;
  } finally {
    await consumer.disconnect();
  }
}

/** Reads with `consumer.seek`, as the only member of a new group. It reads committed by default. */
async function read(kafka: Kafka, admin: Admin, request: Operations["read"]["request"]) {
  const { topic, partition, count } = request;
  const offset = await startOffset(admin, request);
  const consumer = kafka.consumer({
    groupId: `seek-${randomUUID()}`,
    maxWaitTimeInMs: 100,
    retry: { retries: 5, restartOnFailure: async () => false },
  });
  const records: ReadRecord[] = [];
  const done = Promise.withResolvers<void>();
  consumer.on(consumer.events.CRASH, ({ payload: { error } }) => {
    const needsPlugin = error.message.includes("compression not implemented");
    done.reject(needsPlugin ? new NotTestedError(codecPluginsMissing) : error);
  });
  await consumer.connect();
  try {
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    const running = consumer.run({
      autoCommit: false,
      eachMessage: async (received) => {
        if (received.partition === partition) records.push(toRecord(received.message));
        if (records.length >= count) done.resolve();
      },
    });
    // kafkajs allows a seek only after `run`. Seeking before the `await` ensures that the seek
    // precedes the first fetch.
    consumer.seek({ topic, partition, offset });
    await Promise.all([running, done.promise]);
    return records.slice(0, count);
  } finally {
    await consumer.disconnect();
  }
}

async function startOffset(admin: Admin, request: Operations["read"]["request"]): Promise<string> {
  const { topic, partition, from } = request;
  if ("offset" in from) return String(from.offset);
  const offsets = await admin.fetchTopicOffsetsByTimestamp(topic, from.timeMs);
  const found = offsets.find((each) => each.partition === partition);
  if (found === undefined) throw new Error(`Partition ${topic}-${partition} does not exist`);
  return found.offset;
}

function toRecord({ offset, key, value, headers = {} }: library.KafkaMessage): ReadRecord {
  const entries = Object.entries(headers).map(([name, bytes]) => [name, String(bytes)] as const);
  return {
    offset: Number(offset),
    key: key?.toString() ?? null,
    value: value?.toString() ?? null,
    headers: Object.fromEntries(entries),
  };
}

const codecPluginsMissing =
  "Only gzip is built in, and the test does not install the Snappy, LZ4 and zstd plugins.";

/** The codecs that are built into kafkajs. */
const compressions: Partial<Record<Codec, CompressionTypes>> = {
  none: CompressionTypes.None,
  gzip: CompressionTypes.GZIP,
};

async function produce(
  kafka: Kafka,
  { topic, records, codec, acks }: Operations["produce"]["request"],
) {
  const compression = compressions[codec];
  if (compression === undefined) throw new NotTestedError(codecPluginsMissing);
  const idempotent = acks === "all";
  const producer = kafka.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    idempotent,
    maxInFlightRequests: 1,
    retry: { retries: 20 },
  });
  await producer.connect();
  const messages = records.map((record) => ({ ...record, headers: { ...record.headers } }));
  for (let from = 0; from < messages.length; from += messagesPerSend) {
    const chunk = messages.slice(from, from + messagesPerSend);
    await producer.send({
      topic,
      compression,
      messages: chunk,
      acks: acks === "all" ? -1 : acks,
    });
  }
  await producer.disconnect();
  return null;
}

const messagesPerSend = 100;

function transactionOperations(kafka: Kafka): Adapter {
  let producer: Producer | undefined;
  let transaction: Transaction;
  const begin = async (transactionalId: string): Promise<Transaction> => {
    producer ??= kafka.producer({
      createPartitioner: Partitioners.DefaultPartitioner,
      transactionalId,
      idempotent: true,
      maxInFlightRequests: 1,
      // The suite of shell tools keeps a transaction open for several minutes.
      transactionTimeout: 900_000,
    });
    await producer.connect();
    return producer.transaction();
  };
  return {
    beginTransaction: async ({ transactionalId }) => {
      transaction = await begin(transactionalId);
      return null;
    },
    sendInTransaction: async ({ topic, records }) => {
      await transaction.send({ topic, messages: [...records] });
      return null;
    },
    endTransaction: async ({ result }) => {
      await transaction[result]();
      return null;
    },
    transform: async (request) => transform(kafka, await begin(request.transactionalId), request),
    close: async () => producer?.disconnect(),
  };
}

async function transform(
  kafka: Kafka,
  transaction: Transaction,
  { group, input, count, topic, result }: Operations["transform"]["request"],
) {
  const consumer = kafka.consumer({ groupId: group, maxWaitTimeInMs: 100 });
  const consumed: library.KafkaMessage[] = [];
  const done = Promise.withResolvers<void>();
  await consumer.connect();
  try {
    await consumer.subscribe({ topics: [input], fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ message }) => {
        if (consumed.push(message) === count) done.resolve();
      },
    });
    await done.promise;
    await transaction.send({ topic, messages: consumed.map(({ key, value }) => ({ key, value })) });
    const partitions = [{ partition: 0, offset: String(Number(consumed.at(-1)?.offset) + 1) }];
    await transaction.sendOffsets({
      consumerGroupId: group,
      topics: [{ topic: input, partitions }],
    });
    await transaction[result]();
    return null;
  } finally {
    await consumer.disconnect();
  }
}

function topicOperations(admin: Admin): Partial<Adapter> {
  return {
    offsets: async ({ topic, partition }) => {
      const all = await admin.fetchTopicOffsets(topic);
      const found = all.find((each) => each.partition === partition);
      return { earliest: Number(found?.low), latest: Number(found?.high) };
    },
    createTopic: async ({ topic, partitions: numPartitions, replicationFactor }) => {
      const created = { topic, numPartitions, replicationFactor };
      const isNew = await admin.createTopics({ topics: [created], waitForLeaders: true });
      if (!isNew) throw new Error("Topic already exists");
      return null;
    },
    deleteTopic: async ({ topic }) => {
      await admin.deleteTopics({ topics: [topic] });
      return null;
    },
    addPartitions: async ({ topic, partitions: count }) => {
      await admin.createPartitions({ topicPartitions: [{ topic, count }] });
      return null;
    },
    countPartitions: async ({ topic }) => {
      const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
      return topics[0]?.partitions.length ?? 0;
    },
    deleteRecords: async ({ topic, partition, offset }) => {
      // This loads the partition leaders into kafkajs's cache.
      await admin.fetchTopicOffsets(topic);
      await admin.deleteTopicRecords({
        topic,
        partitions: [{ partition, offset: String(offset) }],
      });
      return null;
    },
  };
}

function configOperations(admin: Admin): Partial<Adapter> {
  const type = library.ConfigResourceTypes.TOPIC;
  return {
    setConfig: async ({ topic, name, value }) => {
      const resource = { type, name: topic, configEntries: [{ name, value }] };
      await admin.alterConfigs({ validateOnly: false, resources: [resource] });
      return null;
    },
    getConfig: async ({ topic, name }) => {
      const { resources } = await admin.describeConfigs({
        includeSynonyms: false,
        resources: [{ type, name: topic, configNames: [name] }],
      });
      return resources[0]?.configEntries[0]?.configValue ?? "";
    },
  };
}
