import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { expect, test } from "vitest";
import { Client, string } from "../../src/index.ts";
import { collect } from "./collect.ts";

const topic = { name: "truncated", value: string } as const;
const copies = { name: "copies", value: string } as const;
const partition = { topic: topic.name, partition: 0 };
const eventually = { timeout: isKafka ? 60_000 : 15_000 };

type Records = AsyncIterable<{ readonly value: string | null }>;

const numbered = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => `${prefix}${index}`);
const valuesOf = (records: Records) => collect(records, ({ value }) => value);

/** Reads to the end in one group with plain commits, and in one with transactions. */
async function readInGroups(client: Client) {
  const options = { from: "earliest", stopAtEnd: true } as const;
  await using copier = client.consumer({ ...options, group: "copier" });
  await copier.run(topic, ({ value }, { tx }) => tx.send(copies, { value }), {
    transactionalId: "copier",
  });
  await using reader = client.consumer({ ...options, group: "reader", autoCommitMs: 1_000 });
  return await valuesOf(reader.subscribe(topic));
}

/** Starts a `run` whose first handler blocks until the truncation, with the rest in its backlog. */
async function startSlowRun({ clientOptions }: TestCluster) {
  const truncated = Promise.withResolvers<void>();
  const warn = (_: object, message: string) => {
    if (message.includes("truncated")) truncated.resolve();
  };
  const logger = { debug: () => {}, info: () => {}, warn };
  const client = new Client({ ...clientOptions, logger });
  const handled: unknown[] = [];
  const consumer = client.consumer({
    group: "slow",
    from: "earliest",
    onLost: () => truncated.resolve(),
  });
  const running = consumer.run(
    topic,
    async ({ value }) => {
      handled.push(value);
      await truncated.promise;
    },
    // Only records that wait for their key make the backlog take all further batches.
    { concurrency: 2, orderBy: "key" },
  );
  await expect.poll(() => handled, eventually).toHaveLength(1);
  const close = async () => {
    truncated.resolve();
    await client.close();
    await running;
  };
  return { handled, [Symbol.asyncDispose]: close };
}

test("consumers skip nothing after an unclean election (KIP-320)", async () => {
  await using cluster = await startCluster();
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  const [leader, follower] = cluster.nodes;
  const assignments = [{ partition: 0, replicas: [leader!.nodeId, follower!.nodeId] }];
  const config = { "min.insync.replicas": "1", "unclean.leader.election.enable": "true" };
  await admin.createTopics([{ name: topic.name, assignments, config }]);
  await admin.createTopics([{ name: copies.name, partitions: 1, replicationFactor: 3 }]);
  const write = async (values: string[]) => {
    await using producer = client.producer({ idempotent: false });
    for (const value of values) await producer.send(topic, { key: "same", value });
  };
  const [kept, lost, added] = [numbered("kept", 2), numbered("lost", 5), numbered("new", 8)];
  await write(kept);
  expect(await readInGroups(client)).toEqual(kept);
  await follower!.kill();
  await write(lost);
  expect(await readInGroups(client)).toEqual(lost);

  // The second consumer reads no batch before the election, so ListOffsets gives it its epoch.
  const paused = (["earliest", "latest"] as const).map(async (from) => {
    const consumer = client.consumer({ from });
    const values: unknown[] = [];
    const done = collect(consumer.subscribe(topic), ({ value }) => values.push(value));
    await expect.poll(() => consumer.position(partition), eventually).toBe(7);
    consumer.pause([partition]);
    return { consumer, values, done, countBefore: values.length };
  });
  await Promise.all(paused);
  await using slow = await startSlowRun(cluster);
  await leader!.kill();
  await follower!.start();
  const elect = async () => {
    await admin.electLeaders({ partitions: [partition], unclean: true }).catch(() => []);
    return (await admin.describeTopics([topic.name]))[0]?.partitions[0]?.leader;
  };
  await expect.poll(elect, eventually).toBe(follower!.nodeId);
  await leader!.start();
  await write(added);

  for (const { consumer, values, done, countBefore } of await Promise.all(paused)) {
    consumer.resume([partition]);
    await expect.poll(() => values.at(-1), eventually).toBe(added.at(-1));
    expect(values.slice(countBefore)).toEqual(added);
    await consumer.close();
    await done;
  }
  expect(await readInGroups(client)).toEqual(added);
  await expect.poll(() => slow.handled.at(-1), eventually).toBe(added.at(-1));
  expect(slow.handled.slice(1)).toEqual([...kept, ...added]);
  const copied = () =>
    valuesOf(client.consumer({ from: "earliest", stopAtEnd: true }).subscribe(copies));
  await expect.poll(copied, eventually).toEqual([...kept, ...lost, ...added]);
}, 240_000);
