// The clients of the original cluster. Each runs until its process is killed.

import type { Offset } from "@sordini/base";
import type { Producer } from "@sordini/client";
import type { TransactionVersion } from "@sordini/model";
import { apis } from "@sordini/wire";
import { ClusterClient } from "../workload/cluster-client.ts";
import { groupKeyType, KafkaClient } from "../workload/transactions/kafka-client.ts";
import { KafkaProducer } from "../workload/transactions/kafka-producer.ts";
import { type Load, SdkClient } from "./load.ts";
import {
  consumed,
  eventPartitions,
  itemOf,
  offsetItemOf,
  positionsMax,
  schemaItemOf,
  type TextTopic,
  topics,
} from "./topics.ts";

const { events, balances, prices, tiered, trimmed, jobs, reminders } = topics;
const dayMs = 86_400_000;

interface Change {
  readonly topic: TextTopic;
  readonly partition: number;
  readonly key: string;
  readonly value: string | null;
}

/** Writes one record after another, to partitions with different leaders. */
export async function writeRecords(load: Load): Promise<void> {
  const client = new SdkClient(load.cluster);
  const producer = client.sdk.producer();
  for (;;) {
    await load.pause(client);
    for (const topic of [events, client.chance.pick([tiered, jobs, balances]), prices]) {
      const change = drawChange(load, client, topic);
      const isTombstone = isCompacted(topic) && client.chance.isHit(0.2);
      await send(load, producer, isTombstone ? { ...change, value: null } : change);
    }
  }
}

/** Keeps replacing the only record of a topic. */
export async function trimRecords(load: Load): Promise<void> {
  const client = new SdkClient(load.cluster);
  const producer = client.sdk.producer();
  for (;;) {
    const change = drawChange(load, client, trimmed);
    const beforeOffset = (await send(load, producer, change)) + 1;
    await load.pause(client);
    await client.process.sleep(client.chance.within(0, 100));
    const deletion = { topic: trimmed.name, partition: 0, beforeOffset };
    await load.write([itemOf(trimmed, change.key), null], () =>
      client.retry(async () => {
        await client.admin.deleteRecords([deletion]);
      }),
    );
  }
}

/** Schedules records that are due at once or tomorrow, and cancels some of the latter. */
export async function scheduleRecords(load: Load): Promise<void> {
  const client = new SdkClient(load.cluster);
  const { chance } = client;
  const queue = client.sdk.queue(reminders, { group: "reminded" });
  for (;;) {
    await load.pause(client);
    const id = load.newName();
    const delayMs = chance.isHit(0.3) ? dayMs : chance.between(1, 80);
    if (delayMs === dayMs) load.distantIds.push(id);
    await load.write([itemOf(reminders, id), id], () =>
      client.retry(() => queue.add({ key: id, value: id }, { id, delayMs })),
    );
    await load.pause(client);
    if (delayMs < dayMs || chance.isHit(0.5)) continue;
    await load.write([itemOf(reminders, id), null], () => client.retry(() => queue.cancel(id)));
  }
}

/** Registers one new schema after another, each under a subject of its own. */
export async function registerSchemas(load: Load): Promise<void> {
  const client = new SdkClient(load.cluster);
  const registry = client.sdk.schemaRegistry();
  for (;;) {
    await load.pause(client);
    const subject = `Value${load.newName()}`;
    const schema = JSON.stringify({ type: "record", name: subject, fields: [] });
    const { id } = await load.write([schemaItemOf(subject), schema], () =>
      client.retry(() => registry.register(subject, { schema })),
    );
    load.schemaIds.set(subject, id);
  }
}

/** Commits ascending offsets outside of transactions. */
export async function commitOffsets(load: Load): Promise<void> {
  const kafka = new KafkaClient(new ClusterClient(load.cluster));
  let group = newGroup(load);
  for (let offset = 1; offset <= positionsMax; offset++) {
    await load.pause(kafka.client);
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: "" }];
    const sender = { groupId: group.key, generationIdOrMemberEpoch: -1, memberId: "" };
    const body = { ...sender, topics: [{ name: consumed.topic, partitions }] };
    const isCommitted = await load.write([offsetItemOf(group.key), `${offset}`], async () => {
      const reply = await kafka.sendToCoordinator(
        group,
        { api: apis.offsetCommit, version: 8, body },
        (response) => response.topics[0]?.partitions[0]?.errorCode,
      );
      return reply?.error === "NONE";
    });
    // A failed commit may still arrive, and would then replace a later one.
    if (!isCommitted) group = newGroup(load);
  }
}

/** Writes to several topics and commits an offset in each transaction. Some stay open for long. */
export async function transact(load: Load, version: TransactionVersion): Promise<void> {
  const client = new ClusterClient(load.cluster);
  const { chance, process } = client;
  const group = newGroup(load);
  const options = {
    kafka: new KafkaClient(client),
    transactionalId: `teller-${version}`,
    version,
    transactionTimeoutMs: () => 3_000,
    isStopped: () => false,
  };
  let producer = new KafkaProducer(options);
  let isUsable = await producer.init();
  for (let offset = 1; offset <= positionsMax; offset++) {
    await load.pause(client);
    while (!isUsable) {
      producer = new KafkaProducer(options);
      isUsable = await producer.init();
    }
    const targets = [events, chance.pick([events, tiered, balances, balances])];
    const changes = targets.map((topic) => drawChange(load, client, topic));
    const operation = load.prepare([
      ...changes.map(({ topic, key, value }) => [itemOf(topic, key), value] as const),
      [offsetItemOf(group.key), `${offset}`],
    ]);
    let isSent = await producer.sendOffset(group, { ...consumed, offset });
    for (const { topic, partition, key, value } of changes) {
      const record = { key, value, offset: null as Offset | null };
      isSent &&= await producer.send({ topic: topic.name, partition }, [[record]]);
      if (record.offset !== null) load.positions.set(value, `${partition}:${record.offset}`);
    }
    if (chance.isHit(0.1)) await process.sleep(chance.within(0, 1_500));
    const commit = async () => (await producer.commit()) === "committed";
    const commits = isSent && chance.isHit(0.8);
    isUsable = await (commits ? load.perform(operation, commit) : producer.abort());
  }
}

/** Each client has its own keys in a compacted topic, so the order of their values is known. */
function drawChange(load: Load, { chance, process }: ClusterClient, topic: TextTopic) {
  const value = load.newName();
  const key = isCompacted(topic) ? `${process.nodeId}.${chance.between(1, 3)}` : value;
  const partition = topic === events ? chance.between(0, eventPartitions - 1) : 0;
  return { topic, partition, key, value };
}

async function send(load: Load, producer: Producer, { topic, ...record }: Change): Promise<Offset> {
  const { key, value, partition } = record;
  const sent = await load.write([itemOf(topic, key), value], () => producer.send(topic, record));
  if (value !== null) load.positions.set(value, `${partition}:${sent.offset}`);
  return sent.offset;
}

function isCompacted(topic: TextTopic): boolean {
  return topic === balances || topic === prices;
}

function newGroup(load: Load) {
  return { keyType: groupKeyType, key: `readers-${load.newName()}` } as const;
}
