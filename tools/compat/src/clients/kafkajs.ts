import { createRequire } from "node:module";
import library, {
  type Admin,
  CompressionTypes,
  Kafka,
  type KafkaConfig,
  logLevel,
  Partitioners,
} from "kafkajs";
import {
  type Adapter,
  type ClientUnderTest,
  type Codec,
  heartbeatIntervalMs,
  type Questions,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { openerApart } from "./subprocess.ts";

/** It reads through consumer groups only. */
export const kafkajs: ClientUnderTest = {
  name: "kafkajs",
  partitioner: "murmur2",
  isIdempotent: true,
  prepare: async () => ({
    version: (createRequire(import.meta.url)("kafkajs/package.json") as { version: string })
      .version,
    open,
    openApart: openerApart("kafkajs"),
  }),
};

async function open(bootstrap: string): Promise<Adapter> {
  const options = {
     clientId: "compat", brokers: bootstrap.split(","), logLevel: logLevel.NOTHING,
  };
  const kafka = new Kafka({ ...options, retry: { retries: 20 } });
  const admin = kafka.admin({ retry: { retries: 5 } });
  await admin.connect();
  let leave = async (): Promise<void> => undefined;
  let progress = (): Questions["progress"]["answers"] => ({ partitions: [], values: [] });
  return {
    join: async (asked) => {
      ({ leave, progress } = await join(options, asked));
      return null;
    },
    progress: async () => progress(),
    produce: (asked) => produce(kafka, asked),
    commit: (asked) => commit(kafka, asked),
    lag: async ({ group: groupId, topic }) => {
      const [end] = await admin.fetchTopicOffsets(topic);
      const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] });
      return Number(end?.high) - Number(committed?.partitions[0]?.offset);
    },
    ...topicsBy(admin),
    ...settingsBy(admin),
    listBrokers: async () => {
      const { brokers } = await admin.describeCluster();
      return brokers.map(({ nodeId }) => nodeId);
    },
    close: async () => {
      await leave();
      await admin.disconnect();
    },
  };
}

async function join(options: KafkaConfig, asked: Questions["join"]["asks"]) {
  const { group, topic, protocol, instance } = asked;
  if (protocol !== "classic") throw new UnsupportedError(`it knows no ${protocol} groups`);
  if (instance !== null) throw new UnsupportedError("its members have no names");
  // It looks for another coordinator once it has tried the old one as often as this, and no sooner.
  const kafka = new Kafka({ ...options, retry: { initialRetryTime: 100, retries: 5 } });
  const consumer = kafka.consumer({
     groupId: group, sessionTimeout: sessionTimeoutMs, heartbeatInterval: heartbeatIntervalMs,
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

async function commit(kafka: Kafka, { group, topic, offset }: Questions["commit"]["asks"]) {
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

/** The others are plug-ins. */
const compressions: Partial<Record<Codec, CompressionTypes>> = {
  none: CompressionTypes.None,
  gzip: CompressionTypes.GZIP,
};

async function produce(
  kafka: Kafka,
  { topic, records, codec, acks }: Questions["produce"]["asks"],
) {
  const compression = compressions[codec];
  if (compression === undefined) throw new UnsupportedError(`${codec} is a plug-in`);
  const idempotent = acks === "all";
  const producer = kafka.producer({
     createPartitioner: Partitioners.DefaultPartitioner, idempotent, maxInFlightRequests: 1,
    retry: { retries: 20 },
  });
  await producer.connect();
  const messages = records.map((record) => ({ ...record, headers: { ...record.headers } }));
  for (let from = 0; from < messages.length; from += messagesPerSend) {
    const some = messages.slice(from, from + messagesPerSend);
    await producer.send({
       topic, compression, messages: some,
      acks: acks === "all" ? -1 : acks,
    });
  }
  await producer.disconnect();
  return null;
}

const messagesPerSend = 100;

function topicsBy(admin: Admin): Partial<Adapter> {
  return {
    offsets: async ({ topic, partition }) => {
      const all = await admin.fetchTopicOffsets(topic);
      const found = all.find((each) => each.partition === partition);
      return { earliest: Number(found?.low), latest: Number(found?.high) };
    },
    createTopic: async ({ topic, partitions: numPartitions, replicationFactor }) => {
      const created = { topic, numPartitions, replicationFactor };
      const isNew = await admin.createTopics({ topics: [created], waitForLeaders: true });
      if (!isNew) throw new Error("the topic exists");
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
      await admin.fetchTopicOffsets(topic); // Otherwise it knows no leader.
      await admin.deleteTopicRecords({
        topic,
        partitions: [{ partition, offset: String(offset) }],
      });
      return null;
    },
  };
}

function settingsBy(admin: Admin): Partial<Adapter> {
  const type = library.ConfigResourceTypes.TOPIC;
  return {
    setConfig: async ({ topic, name, value }) => {
      const resource = { type, name: topic, configEntries: [{ name, value }] };
      await admin.alterConfigs({ validateOnly: false, resources: [resource] });
      return null;
    },
    getConfig: async ({ topic, name }) => {
      const { resources } = await admin.describeConfigs({
         includeSynonyms: false, resources: [{ type, name: topic, configNames: [name] }],
      });
      return resources[0]?.configEntries[0]?.configValue ?? "";
    },
  };
}
