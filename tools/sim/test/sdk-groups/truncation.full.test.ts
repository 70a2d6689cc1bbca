import { RetryAfter, type StoredOffset, string } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { expect, test } from "vitest";
import { type GroupFixture, withCluster } from "./fixture.ts";

const topic = { name: "truncated", value: string } as const;

async function prepare(f: GroupFixture) {
  const { cluster } = f.small;
  const state = () => topicByName(cluster.image, topic.name)!.partitions.get(0)!;
  const assignments = [{ partition: 0, replicas: [1, 2] }];
  const config = {
    "retention.ms": "-1",
    "retention.bytes": "-1",
    "min.insync.replicas": "1",
    "unclean.leader.election.enable": "true",
  };
  await f.sdk.admin().createTopics([{ name: topic.name, assignments, config }]);
  const write = async (...values: string[]) => {
    await using producer = f.sdk.producer({ idempotent: false });
    for (const value of values) await producer.send(topic, { value });
  };
  const elect = async (nodeId: number) => {
    cluster.kill(cluster.node(state().leader));
    cluster.node(nodeId).start();
    await f.until(() => state().leader === nodeId);
  };
  return { cluster, state, write, elect };
}

test.each<object>([{}, { transactionalId: "reader" }])(
  "a partition's next owner skips nothing after repeated unclean elections (%j)",
  (runOptions) =>
    withCluster(1, async (f) => {
      const { cluster, state, write, elect } = await prepare(f);
      const warnings: object[] = [];
      const logger = { debug() {}, info() {}, warn: (fields: object) => warnings.push(fields) };
      const read = async () => {
        const values: unknown[] = [];
        await using consumer = f.service({ stopAtEnd: true, logger }).consumer;
        await consumer.run(topic, ({ value }) => void values.push(value), runOptions);
        return values;
      };
      await write("kept");
      expect(await read()).toEqual(["kept"]);
      cluster.kill(cluster.node(2));
      await f.until(() => state().isr.length === 1);
      await write("a", "b", "c");
      await elect(2);
      for (const value of ["x", "y"]) {
        await write(value);
        expect(await read()).toEqual([value]);
      }
      await elect(1);
      expect(await read()).toEqual(["a", "b", "c"]);
      expect(warnings).toContainEqual(expect.objectContaining({ position: 3, offset: 1 }));
    })(),
);

test(
  "a note of finished keys does not hide the records that have replaced them",
  withCluster(1, async (f) => {
    const { cluster, state, write, elect } = await prepare(f);
    const options = { orderBy: "key" } as const;
    await write("waits");
    cluster.kill(cluster.node(2));
    await f.until(() => state().isr.length === 1);
    await write("a", "b");
    const { consumer } = f.service();
    const handle = ({ value }: { value: string | null }) => {
      if (value === "waits") throw new RetryAfter(100);
      f.seen.push(value);
    };
    const ran = consumer.run(topic, handle, options);
    await f.until(() => f.seen.length === 2);
    await Promise.all([consumer.close(), ran]);
    const [lag] = await f.sdk.admin().describeGroupLag(["billing"]);
    expect(lag?.partitions).toMatchObject([{ offset: 0, frontier: 3 }]);
    await elect(2);
    await write("x", "y");
    const next = f.service({ stopAtEnd: true }).consumer;
    await next.run(topic, ({ value }) => void f.seen.push(value), options);
    expect(f.seen.map(String).sort()).toEqual(["a", "b", "waits", "x", "y"]);
  }),
);

test(
  "kept work does not hide the records that have replaced it",
  withCluster(1, async (f) => {
    const { cluster, state, write, elect } = await prepare(f);
    const { consumer, process, hookCalls } = f.service({ autoCommitMs: 60_000 });
    void consumer.run(topic, ({ value }) => void f.seen.push(value));
    await write("kept");
    await f.until(() => f.seen.length === 1);
    cluster.kill(cluster.node(2));
    await f.until(() => state().isr.length === 1);
    await write("a", "b");
    await f.until(() => f.seen.length === 3);
    process.pause();
    await elect(2);
    await write("x", "y", "z");
    await f.process.sleep(3_000);
    // The pause keeps the old ownership from fetching, so that only the new one can notice.
    consumer.pause(consumer.assignment);
    process.resume();
    await f.until(() => hookCalls.length === 3);
    consumer.resume(consumer.assignment);
    await f.until(() => f.seen.includes("z"));
    expect(f.seen).toEqual(["kept", "a", "b", "x", "y", "z"]);
  }),
);

test(
  "startAt with a batch's leader epoch finds the records that have replaced the batch",
  withCluster(1, async (f) => {
    const { cluster, state, write, elect } = await prepare(f);
    let stored: StoredOffset = 0;
    const read = async () => {
      const batches: string[] = [];
      await using consumer = f.service({ stopAtEnd: true, startAt: () => stored }).consumer;
      await consumer.runBatches(topic, ({ records, nextOffset, leaderEpoch }) => {
        batches.push(records.map(({ value }) => value).join(" "));
        stored = { offset: nextOffset, leaderEpoch };
      });
      return batches;
    };
    await write("kept");
    cluster.kill(cluster.node(2));
    await f.until(() => state().isr.length === 1);
    await write("a", "b");
    expect((await read()).join(" ")).toBe("kept a b");
    await elect(2);
    await write("x", "y", "z");
    expect(await read()).toEqual(["x y z"]);
    stored = 0;
    expect(await read()).toEqual(["kept", "x y z"]);
  }),
);

test.each(["metadata", "startAt"])("one epoch, stored with %s, skips no replaced record", (kind) =>
  withCluster(1, async (f) => {
    const { cluster, state, write, elect } = await prepare(f);
    let stored: StoredOffset | undefined;
    const read = async (outOfRange: "earliest" | "error" = "earliest") => {
      const values: unknown[] = [];
      const options = { stopAtEnd: true, outOfRange, startAt: () => stored };
      await using consumer = f.service(options).consumer;
      await consumer.runBatches(topic, async ({ records, nextOffset: offset, leaderEpoch }) => {
        values.push(...records.map(({ value }) => value));
        if (kind === "startAt") stored = { offset, leaderEpoch };
        else await consumer.commit([{ topic: topic.name, partition: 0, offset, metadata: "own" }]);
      });
      return values;
    };
    await write("kept");
    cluster.kill(cluster.node(2));
    await f.until(() => state().isr.length === 1);
    await write("a", "b");
    await elect(2);
    await write("x", "y", "z");
    expect(await read()).toEqual(["kept", "x", "y", "z"]);
    await elect(1);
    await write("c", "d");
    await expect(read("error")).rejects.toThrow("replaced");
    expect(await read()).toEqual(["kept", "a", "b", "c", "d"]);
  })(),
);
