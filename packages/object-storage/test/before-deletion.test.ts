import { crc32c, isFailure, sleep } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import { expect, test, vi } from "vitest";
import { chooseBackup } from "../src/restore/index.ts";
import { startUploading } from "./uploading-cluster.ts";

const call = { ...callFrom("test"), timeoutMs: 10_000 };

async function start() {
  const limits = { uploadDelayMs: 600_000, collectGraceMs: 600_000 };
  const base = await startUploading({ replicas: [1, 2] }, limits);
  const { cluster, store, time, finish } = base;
  const api = () => cluster.broker(1).api;
  await cluster.topic("b", { replicas: [2] });
  const beginRemoval = (name: string, timeoutMs = call.timeoutMs) =>
    api().deleteTopics(
      { kind: "deleteTopics", names: [name], topicIds: [] },
      { ...call, timeoutMs },
    );
  return {
    ...base,
    backUp: () => finish(api().createBackup({}, call)),
    choose: (topic?: string) => finish(chooseBackup({ store, crc32c, timers: time }, { topic })),
    beginRemoval,
    /** Returns the topics about which the operator was warned. */
    warned: async () => {
      const request = { nodeIds: [1], after: [], sinceMs: 0, types: [] };
      const reply = await finish(api().listEvents(request, call));
      if (isFailure(reply)) throw new Error(reply.message);
      return reply.events.flatMap(({ type, topic }) => (type === "topic.unsaved" ? topic : []));
    },
    remove: async (name: string, timeoutMs?: number) => {
      const reply = await finish(beginRemoval(name, timeoutMs));
      expect(JSON.stringify(reply)).not.toMatch(/"error":"[A-Z]/);
      expect(cluster.controller.image.topicIds.has(name)).toBe(false);
    },
  };
}

test("a deleted topic keeps its last records, in a backup of its own", async () => {
  const { cluster, write, backUp, remove, choose, copy } = await start();
  await write("a=1");
  await backUp();
  await write("b=2");
  await remove("a");
  const { topics, problems } = await choose("a");
  expect([problems, topics]).toMatchObject([[], [{ name: "a", partitions: [{ end: 2 }] }]]);
  expect((await copy(topics[0]!.partitions[0]!.manifest!)).records).toEqual(["a=1", "b=2"]);
  const whole = await choose();
  expect(whole.topics.map(({ name }) => name).sort()).toEqual(["a", "b"]);
  expect(cluster.controller.image.remote.state?.completeAtMs).toBe(whole.createdAtMs);
});

test("another topic's offline partition does not affect the backup of a deleted one", async () => {
  const { cluster, write, remove, choose } = await start();
  await write("a=1");
  cluster.killAndFence(2);
  await remove("a");
  expect(await choose("a")).toMatchObject({ problems: [], topics: [{ partitions: [{ end: 1 }] }] });
});

test.each([
  "the store fails",
  "the store hangs",
  "only the uploads fail",
  "the broker lacks the URL",
])("a deletion warns and goes ahead within 15 seconds if %s", async (fault) => {
  const { cluster, store, time, write, backUp, restart, remove, warned } = await start();
  await backUp();
  await write("a=1");
  if (fault === "the broker lacks the URL") await restart(1, undefined);
  else if (fault === "the store hangs") store.onCall = () => new Promise(() => {});
  else if (fault === "the store fails") store.onCall = () => "unavailable";
  else store.onCall = ({ name }) => (name.endsWith(".data") ? "unavailable" : undefined);
  const startMs = time.wallMs();
  await remove("a", 2000);
  expect(time.wallMs() - startMs).toBeLessThan(15_500);
  expect(await warned()).toEqual(["a"]);
  expect(JSON.stringify(cluster.log.lines)).toContain("Deleting a topic without a complete backup");
});

test("an offline partition's topic is deleted, and the warning names no other", async () => {
  const { cluster, beginRemoval, finish, backUp, warned } = await start();
  cluster.killAndFence(2);
  await finish(Promise.all([beginRemoval("a"), beginRemoval("b")]));
  expect(await warned()).toEqual(["b"]);
  expect(await backUp()).toMatchObject({ problems: [], topicCount: 0 });
});

test("a retry neither postpones a deletion nor repeats its warning", async () => {
  const { cluster, store, time, beginRemoval, finish, warned } = await start();
  store.onCall = () => new Promise(() => {});
  void beginRemoval("a");
  await time.advance(10_000);
  const retry = beginRemoval("a");
  await time.advance(5500);
  expect(cluster.controller.image.topicIds.has("a")).toBe(false);
  await finish(retry);
  expect(await warned()).toEqual(["a"]);
});

test("a deletion that goes ahead while an upload hangs saves the earlier uploads", async () => {
  const { store, time, upload, write, remove, choose } = await start();
  await upload("a=1");
  await write("b=2");
  const put = store.put.bind(store);
  vi.spyOn(store, "put").mockImplementation((name, ...rest) =>
    name.endsWith(".data") ? new Promise(() => {}) : put(name, ...rest),
  );
  await remove("a");
  await time.advance(5000);
  expect(await choose("a")).toMatchObject({
    problems: [expect.stringContaining("a-0 ends at offset 1")],
    topics: [{ partitions: [{ end: 1 }] }],
  });
});

test("the last records survive a deletion that goes ahead between two cuts", async () => {
  const { cluster, time, write, beginRemoval, choose, finish } = await start();
  const resource = { type: "cluster", name: "" } as const;
  const changes = [
    { resource, key: "offsets.topic.num.partitions", value: "2" },
    { resource, key: "offsets.topic.replication.factor", value: "1" },
  ];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await time.advance(10);
  await finish(cluster.broker(1).groups.coordinatorOf("app", call));
  await write("a=1");
  cluster.killAndFence(2);
  void beginRemoval("a");
  await time.advance(700);
  cluster.controller.run({ kind: "deleteTopics", names: ["a"], topicIds: [] });
  await time.advance(10_000);
  expect(await choose("a")).toMatchObject({ topics: [{ partitions: [{ end: 1 }] }] });
});

test("a deletion spares a topic that takes the name during its wait", async () => {
  const { cluster, store, time, beginRemoval, finish } = await start();
  store.onCall = () => new Promise(() => {});
  const removal = beginRemoval("a");
  await time.advance(100);
  cluster.controller.run({ kind: "deleteTopics", names: ["a"], topicIds: [] });
  const { topicId } = await cluster.topic("a");
  expect(await finish(removal)).toMatchObject({
    topics: [{ name: "a", error: "UNKNOWN_TOPIC_OR_PARTITION" }],
  });
  expect(cluster.controller.image.topicIds.get("a")).toBe(topicId);
});

test("overlapping deletions each keep their topic's last records", async () => {
  const { cluster, time, beginRemoval, finish, choose } = await start();
  cluster.network.latencyMs = 5;
  const names = ["c", "d", "e", "f", "g"];
  for (const name of names) await cluster.at(1).produce(await cluster.topic(name), ["x"]);
  const removals = [];
  for (const name of [...names, ...names]) {
    removals.push(beginRemoval(name));
    await time.advance(15);
  }
  await finish(Promise.all(removals));
  for (const name of names) {
    const { topics, problems } = await choose(name);
    expect(topics.find((each) => each.name === name)?.partitions).toMatchObject([{ end: 1 }]);
    expect(problems).toEqual([]);
  }
});

test("a short timeout does not cost the records that a slow store is still taking", async () => {
  const { store, time, write, remove, choose, warned } = await start();
  store.onCall = () => sleep(time, 300);
  const records = Array.from({ length: 15 }, (_, key) => `${key}=${"x".repeat(400)}`);
  await write(...records);
  await remove("a", 5000);
  expect(await warned()).toEqual([]);
  expect((await choose("a")).topics).toMatchObject([{ partitions: [{ end: records.length }] }]);
});

test.each([0, 100])("a broker that is cut off after %i ms spares a recreated topic", async (ms) => {
  const { cluster, store, time, beginRemoval, finish } = await start();
  const { network } = cluster;
  store.onCall = () => new Promise(() => {});
  if (ms === 0) network.cut(1, network.activeController);
  const removal = beginRemoval("b", 5_000);
  await time.advance(ms);
  network.cut(1, network.activeController);
  await time.advance(6_000);
  cluster.controller.run({ kind: "deleteTopics", names: ["b"], topicIds: [] });
  const { topicId } = await cluster.topic("b", { replicas: [2] });
  await time.advance(ms === 0 ? 3_000 : 9_500);
  network.heal();
  await finish(removal);
  await time.advance(30_000);
  expect(cluster.controller.image.topicIds.get("b")).toBe(topicId);
});
