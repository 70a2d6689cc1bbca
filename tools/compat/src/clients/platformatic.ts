import { once } from "node:events";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import {
  Admin,
  type ConnectionOptions,
  Consumer,
  compatibilityPartitioner,
  consumerFetchesChannel,
  type FetchOptions,
  Producer,
  stringDeserializers,
  stringSerializers,
} from "@platformatic/kafka";
import { controlBit } from "@sordini/records";
import {
  type Adapter,
  type ClientUnderTest,
  heartbeatIntervalMs,
  type Operations,
  type ReadRecord,
  type Security,
  sessionTimeoutMs,
} from "../adapter.ts";
import { nodeTlsOptions } from "./node-tls.ts";
import { subprocessOpener } from "./subprocess.ts";

/** The @platformatic/kafka client. Its streams need a group, so `read` uses the low-level fetch. */
export const platformatic: ClientUnderTest = {
  name: "@platformatic/kafka",
  partitioner: "murmur2",
  isIdempotent: true,
  prepare: async () => ({
    version: versionOf("@platformatic/kafka"),
    canReauthenticate: true,
    open,
    openInSubprocess: subprocessOpener("@platformatic/kafka"),
  }),
};

function versionOf(library: string): string {
  const entry = createRequire(import.meta.url).resolve(library);
  return (createRequire(entry)("../package.json") as { readonly version: string }).version;
}

interface Options extends Pick<ConnectionOptions, "tls" | "sasl"> {
  readonly clientId: string;
  readonly bootstrapBrokers: string[];
  readonly retries: number;
}

async function open(bootstrap: string, security?: Security): Promise<Adapter> {
  const options = {
    clientId: "compat",
    bootstrapBrokers: bootstrap.split(","),
    retries: 50,
    ...(security && securityOptions(security)),
  };
  // The library also retries permanent errors, which some checks provoke.
  const admin = new Admin({ ...options, retries: 3 });
  const consumer = new Consumer({ ...options, groupId: "none" });
  const transactions = transactionOperations(options);
  let leave = async (): Promise<void> => undefined;
  let progress = (): Operations["progress"]["response"] => ({ partitions: [], values: [] });
  return {
    join: async (request) => {
      ({ leave, progress } = await join(options, request));
      return null;
    },
    progress: async () => progress(),
    produce: (request) => produce(options, request),
    read: (request) => read(consumer, admin, request),
    commit: ({ offset, ...request }) =>
      whileReading(options, request, async (member) => {
        const topicPartition = { topic: request.topic, partition: 0, leaderEpoch: -1 };
        await member.commit({ offsets: [{ ...topicPartition, offset: BigInt(offset) }] });
        return null;
      }),
    lag: (request) =>
      whileReading(options, request, async (member) => {
        const lags = await member.getLag({ topics: [request.topic] });
        return Number(lags.get(request.topic)?.[0]);
      }),
    ...topicOperations(admin),
    ...configOperations(admin),
    ...transactions,
    close: async () => {
      await leave();
      await transactions.close();
      await consumer.close();
      await admin.close();
    },
  };
}

function securityOptions(security: Security): Pick<Options, "tls" | "sasl"> {
  const { sasl } = security;
  const tls = nodeTlsOptions(security);
  if (sasl === undefined) return { tls };
  if (sasl.mechanism !== "OAUTHBEARER") return { tls, sasl };
  return { tls, sasl: { mechanism: sasl.mechanism, token: sasl.token } };
}

async function join(options: Options, request: Operations["join"]["request"]) {
  const { group, topic, protocol, instance } = request;
  const timeouts = { sessionTimeout: sessionTimeoutMs, heartbeatInterval: heartbeatIntervalMs };
  const consumer = new Consumer({
    ...options,
    groupId: group,
    autocommit: true,
    maxWaitTime: 500,
    // The library retries once a second, and looks for a new coordinator only after the last retry.
    retries: 5,
    ...(protocol === "consumer" ? { groupProtocol: "consumer" } : timeouts),
    ...(protocol === "cooperative" ? { protocols: [cooperative] } : {}),
    ...(instance === null ? {} : { groupInstanceId: instance }),
  });
  const values: string[] = [];
  const fetching = watchFetches(consumer);
  const stream = await consumer.consume({
    topics: [topic],
    mode: "committed",
    fallbackMode: "earliest",
  });
  stream.on("data", ({ value }) => values.push(String(value)));
  return {
    leave: async () => {
      // Closing drops the offsets of records that were consumed during a commit.
      while (stream.offsetsToCommit.size > 0 && !stream.destroyed) await sleep(10);
      await stream.close();
      await consumer.close();
    },
    progress: () => {
      const assigned = consumer.assignments?.find((each) => each.topic === topic);
      return { partitions: [...new Set([...(assigned?.partitions ?? []), ...fetching()])], values };
    },
  };
}

/**
 * Returns a function that lists the partitions with a fetch in flight. The library delivers the
 * response to a fetch from before a rebalance even for partitions that have since been revoked
 * (`#pushRecords` in messages-stream.js, 2.12.1). The member therefore still holds those partitions
 * until the response arrives.
 */
function watchFetches(consumer: Consumer): () => readonly number[] {
  const inFlight = new Set<Fetch>();
  consumerFetchesChannel.start.subscribe((fetch) => {
    if ((fetch as Fetch).client === consumer) inFlight.add(fetch as Fetch);
  });
  consumerFetchesChannel.asyncEnd.subscribe((fetch) => inFlight.delete(fetch as Fetch));
  return () =>
    [...inFlight]
      .flatMap(({ options }) => options.topics)
      .flatMap(({ partitions }) => partitions.map(({ partition }) => partition));
}

interface Fetch {
  readonly client: Consumer;
  readonly options: FetchOptions<Buffer, Buffer, Buffer, Buffer>;
}

/** Calls `use` with a group member that has consumed a record and has automatic commits off. */
async function whileReading<T>(
  options: Options,
  { group: groupId, topic }: Operations["lag"]["request"],
  use: (member: Consumer) => Promise<T>,
): Promise<T> {
  const member = new Consumer({ ...options, groupId, autocommit: false, maxWaitTime: 500 });
  try {
    const from = { mode: "committed", fallbackMode: "earliest" } as const;
    await once(await member.consume({ topics: [topic], ...from }), "data");
    return await use(member);
  } finally {
    await member.close(true);
  }
}

const cooperative = { name: "cooperative-sticky", version: 1 };

async function produce(options: Options, request: Operations["produce"]["request"]): Promise<null> {
  const { topic, records, codec: compression, acks } = request;
  const producer = new Producer<string, string, string, string>({
    ...options,
    serializers: stringSerializers,
    partitioner: compatibilityPartitioner,

    autocreateTopics: true,
    compression,
    idempotent: acks === "all",
    acks: acks === "all" ? -1 : acks,
  });
  const messages = records.map(({ key, value, headers = {} }) => ({
    topic,
    headers,
    ...(key === null ? {} : { key }),
    ...(value === null ? {} : { value }),
  }));
  for (let from = 0; from < messages.length; from += messagesPerSend) {
    await producer.send({ messages: messages.slice(from, from + messagesPerSend) });
  }
  await producer.close();
  return null;
}

const messagesPerSend = 100;

type TextProducer = Producer<string, string, string, string>;
type Transaction = NonNullable<TextProducer["transaction"]>;

function transactionOperations(options: Options): Adapter {
  let producer: TextProducer | undefined;
  let transaction: Transaction;
  const begin = (transactionalId: string): Promise<Transaction> => {
    producer ??= new Producer({
      ...options,
      serializers: stringSerializers,
      idempotent: true,
      transactionalId,
      // The library also uses this as the transaction timeout.
      timeout: 60_000,
    });
    // By default the library uses producer id 0, which is fenced if the id has been used before.
    return producer.beginTransaction({ producerId: -1n, producerEpoch: -1 });
  };
  return {
    beginTransaction: async ({ transactionalId }) => {
      transaction = await begin(transactionalId);
      return null;
    },
    sendInTransaction: async ({ topic, records }) => {
      await transaction.send({ messages: records.map((record) => ({ topic, ...record })) });
      return null;
    },
    endTransaction: async ({ result }) => {
      await (result === "commit" ? transaction.commit() : transaction.abort());
      return null;
    },
    transform: async (request) => transform(options, await begin(request.transactionalId), request),
    close: async () => producer?.close(),
  };
}

async function transform(
  options: Options,
  transaction: Transaction,
  { group: groupId, input, count, topic, result }: Operations["transform"]["request"],
): Promise<null> {
  const manual = { groupId, autocommit: false, maxWaitTime: 100 };
  const member = new Consumer({ ...options, ...manual, deserializers: stringDeserializers });
  try {
    const from = { mode: "committed", fallbackMode: "earliest" } as const;
    const stream = await member.consume({ topics: [input], ...from });
    await transaction.addConsumer(member);
    let remaining = count;
    for await (const message of stream) {
      await transaction.send({ messages: [{ topic, key: message.key, value: message.value }] });
      if (--remaining > 0) continue;
      await transaction.addOffset(message);
      break;
    }
    await (result === "commit" ? transaction.commit() : transaction.abort());
    return null;
  } finally {
    await member.close(true);
  }
}

async function read(
  consumer: Consumer,
  admin: Admin,
  { topic, partition, from, count }: Operations["read"]["request"],
): Promise<readonly ReadRecord[]> {
  const metadata = await consumer.metadata({ topics: [topic] });
  const { id: topicId, partitions } = metadata.topics.get(topic) ?? { id: "", partitions: [] };
  let fetchOffset =
    "offset" in from
      ? BigInt(from.offset)
      : BigInt(await offsetOf(admin, { topic, partition, timestamp: BigInt(from.timeMs) }));
  const found: ReadRecord[] = [];
  while (found.length < count) {
    const position = { partition, currentLeaderEpoch: -1, lastFetchedEpoch: -1, fetchOffset };
    const { responses } = await consumer.fetch({
      node: partitions[partition]?.leader ?? -1,
      topics: [{ topicId, partitions: [{ ...position, partitionMaxBytes: 1 << 20 }] }],
    });
    for (const batch of responses[0]?.partitions[0]?.records ?? []) {
      // The library drops aborted batches by default, but only its streams drop markers.
      const records = (batch.attributes & controlBit) === 0 ? batch.records : [];
      for (const { offsetDelta, key, value, headers } of records) {
        const offset = Number(batch.firstOffset) + offsetDelta;
        const pairs = headers.map(([name, text]) => [String(name), String(text)]);
        const record = { offset, key: textOf(key), value: textOf(value) };
        if (offset >= fetchOffset) found.push({ ...record, headers: Object.fromEntries(pairs) });
      }
      fetchOffset = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
    }
  }
  return found.slice(0, count);
}

function textOf(bytes: Buffer | null | undefined): string | null {
  return bytes?.toString() ?? null;
}

interface OffsetQuery {
  readonly topic: string;
  readonly partition: number;
  readonly timestamp: bigint;
}

async function offsetOf(
  admin: Admin,
  { topic, partition, timestamp }: OffsetQuery,
): Promise<number> {
  const partitions = [{ partitionIndex: partition, timestamp }];
  const [listed] = await admin.listOffsets({ topics: [{ name: topic, partitions }] });
  return Number(listed?.partitions[0]?.offset);
}

function topicOperations(admin: Admin): Partial<Adapter> {
  return {
    offsets: async (topicPartition) => ({
      earliest: await offsetOf(admin, { ...topicPartition, timestamp: -2n }),
      latest: await offsetOf(admin, { ...topicPartition, timestamp: -1n }),
    }),
    createTopic: async ({ topic, partitions, replicationFactor: replicas }) => {
      await admin.createTopics({ topics: [topic], partitions, replicas });
      return null;
    },
    deleteTopic: async ({ topic }) => {
      await admin.deleteTopics({ topics: [topic] });
      return null;
    },
    addPartitions: async ({ topic: name, partitions: count }) => {
      await admin.createPartitions({ topics: [{ name, count }] });
      return null;
    },
    countPartitions: async ({ topic }) => {
      const metadata = await admin.metadata({ topics: [topic], forceUpdate: true });
      return metadata.topics.get(topic)?.partitionsCount ?? 0;
    },
    listBrokers: async () => [...(await admin.metadata({ topics: [] })).brokers.keys()],
    deleteRecords: async ({ topic: name, partition, offset }) => {
      const partitions = [{ partition, offset: BigInt(offset) }];
      await admin.deleteRecords({ topics: [{ name, partitions }] });
      return null;
    },
  };
}

const topicResourceType = 2 as const;

function configOperations(admin: Admin): Partial<Adapter> {
  return {
    setConfig: async ({ topic, name, value }) => {
      const configs = [{ name, value, configOperation: 0 as const }];
      const resource = { resourceType: topicResourceType, resourceName: topic, configs } as const;
      await admin.incrementalAlterConfigs({ resources: [resource] });
      return null;
    },
    getConfig: async ({ topic: resourceName, name }) => {
      const resource = { resourceType: topicResourceType, resourceName, configurationKeys: [name] };
      const described = await admin.describeConfigs({ resources: [resource] });
      return described[0]?.configs[0]?.value ?? "";
    },
  };
}
