import { randomUUID } from "node:crypto";
import { kafkaVersion, startCluster } from "@sordini/compat/test-cluster";
import { consumerAssignment, consumerSubscription } from "@sordini/wire";
import { Kafka, logLevel, type PartitionAssigner } from "kafkajs";
import { afterAll, describe, expect, test, vi } from "vitest";
import { Client, type Consumer, type ConsumerOptions } from "../../src/index.ts";

const settings = { "group.initial.rebalance.delay.ms": "0" };
const cluster = await startCluster({ brokers: 1, settings });
const client = new Client({ bootstrap: cluster.bootstrap });

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

async function createTopic(partitions: number, name = `groups-${randomUUID()}`): Promise<string> {
  await client.admin().createTopics([{ name, partitions }]);
  return name;
}

/** Sends one record to each partition. */
async function send(topic: string, partitions: number): Promise<void> {
  await using producer = client.producer();
  const records = Array.from({ length: partitions }, (_, partition) => ({ partition, value: "v" }));
  await producer.sendMany(topic, records);
}

function join(sources: string | RegExp | string[], options: ConsumerOptions) {
  const seen: string[] = [];
  const consumer = client.consumer({ from: "earliest", ...options });
  const ended = consumer.run(sources, ({ partition, offset }) =>
    seen.push(`${partition}@${offset}`),
  );
  const close = async () => void (await Promise.all([consumer.close(), ended]));
  return { consumer, seen, ended, close, [Symbol.asyncDispose]: close };
}

function until(check: () => void): Promise<void> {
  return vi.waitFor(check, { timeout: 25_000 });
}

function untilEachHas(count: number, ...members: { consumer: Consumer }[]): Promise<void> {
  return until(() => {
    for (const { consumer } of members) expect(consumer.assignment).toHaveLength(count);
  });
}

describe.concurrent.each([undefined, "classic"] as const)("groupProtocol %s", (groupProtocol) => {
  test.each(["uniform", "range"] as const)("%s hands partitions over cleanly", async (assignor) => {
    const group = await createTopic(4);
    const options = { group, groupProtocol, assignor, autoCommitMs: 60_000 };
    await send(group, 4);
    await using first = join(group, options);
    await until(() => expect(first.seen).toHaveLength(4));
    await using second = join(group, options);
    await untilEachHas(2, first, second);
    await first.close();
    await send(group, 4);
    await until(() => expect(second.seen.toSorted()).toEqual(["0@1", "1@1", "2@1", "3@1"]));
    expect(first.seen).toHaveLength(4);
  });

  test("a new group gets the records that are sent once it is ready", async () => {
    const group = await createTopic(2);
    await using member = join(group, { group, groupProtocol, from: "latest" });
    await vi.waitUntil(() => member.consumer.probe().isReady, { timeout: 25_000, interval: 1 });
    expect(member.consumer.assignment).toHaveLength(2);
    await send(group, 2);
    await until(() => expect(member.seen).toHaveLength(2));
  });

  test("a pattern finds new topics and partitions, but no internal topic", async () => {
    const group = await createTopic(1);
    await using member = join(new RegExp(`^${group}|^__consumer`), { group, groupProtocol });
    await untilEachHas(1, member);
    await createTopic(1, `${group}-new`);
    await untilEachHas(2, member);
    await client.admin().createPartitions([{ name: group, count: 2 }]);
    await untilEachHas(3, member);
  });

  test("a static member restarts without a rebalance", async () => {
    const group = await createTopic(2);
    let assignments = 0;
    const onAssigned = () => assignments++;
    await using named = join(group, { group, groupProtocol, instanceId: "a" });
    await untilEachHas(2, named);
    await using other = join(group, { group, groupProtocol, onAssigned });
    await untilEachHas(1, named, other);
    const before = named.consumer.assignment;
    await named.close();
    await using again = join(group, { group, groupProtocol, instanceId: "a" });
    await until(() => expect(again.consumer.assignment).toEqual(before));
    expect(assignments).toBe(1);
  });

  test("stopAtEnd waits for the partitions that another member must release", async () => {
    const group = await createTopic(2);
    await send(group, 2);
    await using first = join(group, { group, groupProtocol, autoCommitMs: false });
    await untilEachHas(2, first);
    await using second = join(group, { group, groupProtocol, stopAtEnd: true });
    await second.ended;
    expect(second.seen).toHaveLength(1);
  });

  test("a commit after a loop succeeds, unless another member has taken over", async () => {
    const group = await createTopic(1);
    await client.producer().sendMany(group, [{ value: "a" }, { value: "b" }]);
    const options = { group, groupProtocol, autoCommitMs: false } as const;
    await using consumer = client.consumer({ ...options, stopAtEnd: true });
    const commit = (offset: number) => consumer.commit([{ topic: group, partition: 0, offset }]);
    expect(await Array.fromAsync(consumer.subscribe(group))).toHaveLength(2);
    await commit(1);
    await using other = join(group, options);
    await until(() => expect(other.seen).toEqual(["0@1"]));
    await expect(commit(2)).rejects.toMatchObject({ code: "NON_EMPTY_GROUP" });
  });

  test("runBatches starts where startAt says, and otherwise at the committed offset", async () => {
    const group = await createTopic(1);
    const values = Array.from({ length: 5 }, () => ({ value: "v" }));
    await client.producer().sendMany(group, values);
    const readFrom = async (start: number | undefined) => {
      const batches: string[] = [];
      const options = { group, groupProtocol, from: "earliest", stopAtEnd: true } as const;
      await using consumer = client.consumer({ ...options, startAt: async () => start });
      await consumer.runBatches(
        group,
        ({ records, nextOffset }) =>
          batches.push(`${records.map(({ offset }) => offset).join()} next ${nextOffset}`),
        { maxRecords: 3 },
      );
      return batches;
    };
    expect(await readFrom(3)).toEqual(["3,4 next 5"]);
    expect(await readFrom(1)).toEqual(["1,2,3 next 4", "4 next 5"]);
    await send(group, 1);
    expect(await readFrom(undefined)).toEqual(["5 next 6"]);
  });

  test("copartitioned keeps equal partition numbers together, as Streams needs", async () => {
    const topics = await Promise.all([5, 2, 5].map((count) => createTopic(count)));
    const options = { group: topics[0], groupProtocol, assignor: "copartitioned" } as const;
    const members: ReturnType<typeof join>[] = [];
    const numbersOf = (name: string | undefined) =>
      members.map(({ consumer }) =>
        consumer.assignment.flatMap(({ topic, partition }) => (topic === name ? [partition] : [])),
      );
    while (members.length < 3) {
      members.push(join(topics, options));
      await until(() => {
        expect(topics.flatMap(numbersOf).flat()).toHaveLength(12);
        expect(numbersOf(topics[0])).not.toContainEqual([]);
      });
      const [left, right] = [topics[0], topics[2]].map((name) =>
        numbersOf(name).map((each) => new Set(each)),
      );
      expect(left).toEqual(right);
    }
    await Promise.all(members.map(({ close }) => close()));
  });

  test.each(["kafkajs", "the SDK"])("shares a group with kafkajs if %s is first", async (first) => {
    const group = await createTopic(4);
    const kafka = new Kafka({ ...cluster.kafkajsOptions, logLevel: logLevel.NOTHING });
    const other = kafka.consumer({ groupId: group, heartbeatInterval: 200, maxWaitTimeInMs: 200 });
    await using _ = { [Symbol.asyncDispose]: () => other.disconnect() };
    let theirs: number[] = [];
    other.on(other.events.GROUP_JOIN, ({ payload }) => {
      theirs = payload.memberAssignment[group] ?? [];
    });
    const startOther = async () => {
      await other.subscribe({ topic: group });
      await other.run({ eachMessage: async () => {} });
    };
    if (first === "kafkajs") await startOther();
    await using member = join(group, { group, groupProtocol });
    if (first !== "kafkajs") await untilEachHas(4, member).then(startOther);
    await until(() => {
      const ours = member.consumer.assignment.map(({ partition }) => partition);
      expect([ours.length, theirs.length, new Set([...ours, ...theirs]).size]).toEqual([2, 2, 4]);
    });
    await other.disconnect();
    await untilEachHas(4, member);
  });
});

test("a member falls back to classic in a group that cannot be converted", async () => {
  const group = await createTopic(1);
  // User data in an assignment prevents the conversion on Kafka.
  const userData = Uint8Array.of(1);
  const assignedPartitions = [{ topic: group, partitions: [0] }];
  const memberAssignment = Buffer.from(consumerAssignment.encode({ assignedPartitions, userData }));
  const metadata = Buffer.from(consumerSubscription.encode({ topics: [group], userData }, 0));
  // On Sordini, a subscription with fewer fields than its version declares does.
  if (kafkaVersion === undefined) metadata.writeInt16BE(1);
  let memberCount = 0;
  const custom: PartitionAssigner = () => ({
    name: "range",
    version: 0,
    protocol: () => ({ name: "range", metadata }),
    async assign({ members }) {
      memberCount = members.length;
      return members.map(({ memberId }) => ({ memberId, memberAssignment }));
    },
  });
  const kafka = new Kafka({ ...cluster.kafkajsOptions, logLevel: logLevel.NOTHING });
  const times = { heartbeatInterval: 200, maxWaitTimeInMs: 200 };
  const other = kafka.consumer({ groupId: group, partitionAssigners: [custom], ...times });
  await using _ = { [Symbol.asyncDispose]: () => other.disconnect() };
  await other.subscribe({ topic: group });
  await other.run({ eachMessage: async () => {} });
  await using member = join(group, { group });
  await untilEachHas(1, member);
  expect(memberCount).toBe(2);
});

test("groupProtocol consumer fails at once where KIP-848 is missing", async () => {
  const group = await createTopic(1);
  const { ended } = join(group, { group, groupProtocol: "consumer", stopAtEnd: true });
  const outcome = await ended.then(() => "joined", String);
  expect(outcome).toContain(kafkaVersion?.startsWith("3.") ? "KIP-848" : "joined");
});

test("a commit can have more metadata than fits into one request", async () => {
  const group = await createTopic(100);
  await using member = join(group, { group, autoCommitMs: false });
  await untilEachHas(100, member);
  const { consumer } = member;
  const metadata = "€".repeat(4_000);
  const offsets = consumer.assignment.map((partition) => ({ ...partition, offset: 0, metadata }));
  await consumer.commit(offsets);
  expect(await consumer.committed()).toEqual(offsets);
});
