import { isFailure } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import { FileError, logDirectoryName, repairDirectoryName } from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { removedReplicaOverdueMs } from "../src/limits.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";

const call = callFrom("test");
const unknownStray = `/data/${"A".repeat(22)}-0.1-stray`;

/** Broker 2 has one item of each kind for "flights", and a stray log of an unknown topic. */
async function start() {
  const cluster = await TestCluster.start([2]);
  const audited: AuditEvent[] = [];
  const hidden = new Set<string>();
  cluster.brokerOptions = {
    audit: { record: (event) => void audited.push(event) },
    authorizer: {
      authorize: (_, { resource }) => !hidden.has(resource.name),
      authorizeAny: () => true,
    },
  };
  const { api } = await cluster.startBroker(1);
  const ref = await cluster.topic("flights", {
    replicas: [1, 2],
    configs: { "retention.ms": "-1" },
  });
  await cluster.at(1).produce(ref, ["a"]);
  const log = logDirectoryName(ref);
  const disk = cluster.disks.get(2)!;
  const paths = [
    ...["1-stray", "1-damaged"].map((suffix) => `/data/${log}.${suffix}`),
    `/data/${repairDirectoryName(ref)}`,
    ...["committed", "unconfirmed"].map((status) => `/data/quarantine/${log}.0-1.0-${status}`),
    unknownStray,
  ];
  for (const [index, path] of paths.entries()) {
    await disk.makeDirectory(path);
    disk.plant(`${path}/0.log`, new Uint8Array(10 - index));
  }
  const finish = async <T>(work: Promise<T>, ms = 20) => {
    await cluster.time.advance(ms);
    return work;
  };
  const list = async () => {
    const nodes = await finish(api.listQuarantine({ nodeIds: [2] }, call));
    const node = isFailure(nodes) ? nodes : nodes[0]!;
    if (isFailure(node)) throw new Error(node.message);
    return node.items;
  };
  const remove = (path: string, nodeId = 2) =>
    finish(api.deleteQuarantined({ nodeId, path }, call));
  const deleteTopic = (name: string) =>
    cluster.controller.run({ kind: "deleteTopics", names: [name], topicIds: [] });
  return { cluster, api, ref, log, disk, audited, hidden, finish, list, remove, deleteTopic };
}

test("another broker lists every kind with its size, without forbidden topics", async () => {
  const { list, hidden } = await start();
  expect((await list()).map(({ kind, topic, sizeBytes }) => [kind, topic, sizeBytes])).toEqual([
    ["stray-log", "flights", 10],
    ["corrupt-log", "flights", 9],
    ["unfinished-repair", "flights", 8],
    ["committed-records", "flights", 7],
    ["unconfirmed-records", "flights", 6],
    ["stray-log", null, 5],
  ]);
  hidden.add("flights");
  expect(await list()).toMatchObject([{ path: unknownStray }]);
});

test("only a listed path can be deleted, and each attempt is audited", async () => {
  const { log, disk, audited, list, remove } = await start();
  const before = disk.paths();
  const escapes = [`${unknownStray}/..`, `${unknownStray}/../${log}`, `${unknownStray}/0.log`];
  for (const path of ["", "/data", "/data/quarantine", `/data/${log}`, ...escapes]) {
    expect(await remove(path)).toMatchObject({ error: "INVALID_REQUEST" });
  }
  expect(await remove(unknownStray, 9)).toMatchObject({
    message: expect.stringContaining("Node 9"),
  });
  expect(disk.paths()).toEqual(expect.arrayContaining(before));
  expect(await remove(unknownStray)).toEqual({ sizeBytes: 5 });
  expect(await list()).toHaveLength(5);
  expect(audited.slice(-2)).toMatchObject([
    { operation: "deleteQuarantined", result: "failure" },
    { result: "success", detail: `node 2: ${unknownStray}` },
  ]);
});

test.each(["up", "down", "moved away"])(
  "a deletion takes only its topic's items (broker %s)",
  async (state) => {
    const { cluster, ref, list, deleteTopic } = await start();
    const mover = new Mover(cluster);
    if (state === "moved away") await mover.move(ref, [1]);
    if (state === "down") await cluster.shutdown(2, 100);
    await cluster.time.advance(500);
    deleteTopic("flights");
    if (state === "down") await cluster.startBroker(2);
    await cluster.time.until(() => mover.filesOn(2, ref).length === 0, 5_000);
    expect(await list()).toMatchObject([{ path: unknownStray }]);
  },
);

test("the deletion of a topic's items is retried after an error", async () => {
  const { cluster, disk, list, deleteTopic } = await start();
  disk.onOperation = ({ kind, path }) => {
    if (kind === "remove" && path.endsWith("-damaged")) throw new FileError("EIO", path);
  };
  deleteTopic("flights");
  await cluster.time.advance(3_000);
  expect(await list()).toContainEqual(expect.objectContaining({ kind: "corrupt-log" }));
  disk.onOperation = undefined;
  await cluster.time.advance(1_500);
  expect(await list()).toHaveLength(1);
});

test("a hung disk fails the listing, and health keeps the last known items", async () => {
  const { cluster, api, disk, finish, list } = await start();
  await list();
  disk.onOperation = ({ kind }) => (kind === "list" ? new Promise(() => undefined) : undefined);
  const listing = api.listQuarantine({ nodeIds: [1, 2] }, call);
  expect(await finish(listing, 5_000)).toMatchObject([
    { items: [] },
    { error: "KAFKA_STORAGE_ERROR" },
  ]);
  expect(await finish(cluster.broker(2).api.describeBrokerHealth({}, call), 1_000)).toMatchObject({
    quarantined: expect.arrayContaining([expect.objectContaining({ count: 2, sizeBytes: 15 })]),
  });
});

test("a removed replica that waits long is reported, and can be deleted", async () => {
  const { cluster, ref, log, disk, list, remove } = await start();
  const mover = new Mover(cluster);
  const reads = Promise.withResolvers<undefined>();
  cluster.disks.get(1)!.onOperation = ({ kind }) => (kind === "read" ? reads.promise : undefined);
  await mover.move(ref, [1]);
  const path = `/data/${log}`;
  expect((await list())[0]).toMatchObject({ kind: "removed-replica", path, routine: true });
  await cluster.time.advance(removedReplicaOverdueMs);
  expect((await list())[0]).toMatchObject({ kind: "removed-replica", routine: false });
  expect(await remove(path)).toHaveProperty("sizeBytes");
  expect(disk.paths().join()).not.toContain(`${path}/`);
  reads.resolve(undefined);
  await mover.move(ref, [2]);
  expect(await cluster.at(2).read(ref)).toEqual(["a"]);
});

test.each(["shutdown", "crash"])(
  "a late leader keeps its tail only after a crash (%s)",
  async (how) => {
    const cluster = await TestCluster.start([1, 2]);
    const configs = { "min.insync.replicas": "2" };
    const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
    await cluster.at(1).produce(ref, ["a"]);
    await cluster.shutdown(2, 100);
    await cluster.at(1).produce(ref, ["never committed"], { acks: 1 });
    await cluster.time.advance(2_000);
    if (how === "shutdown") await cluster.shutdown(1, 100);
    cluster.killAndFence(1);
    await cluster.startBroker(2);
    await cluster.electAlone(ref, 2);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(ref).isr.length === 2);
    expect(cluster.disks.get(1)!.paths().join().includes("-unconfirmed")).toBe(how === "crash");
  },
);

test("a disk that is rolled back to the middle of a failover proves nothing (I80)", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { network, time, disks } = cluster;
  const configs = { "min.insync.replicas": "2" };
  const ref = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
  await cluster.at(1).produce(ref, ["a"]);
  for (const other of [1, 3]) network.cut(2, other);
  cluster.at(1).send(ref, ["b"]);
  // Broker 2 begins an epoch without "b", and broker 3 then commits "b" in the next one.
  for (const leader of [1, 2]) {
    await time.advance(50);
    cluster.killAndFence(leader);
  }
  const backup = new MemoryFiles();
  for (const path of disks.get(2)!.paths()) {
    await backup.makeDirectory(path.slice(0, path.lastIndexOf("/")));
    backup.plant(path, disks.get(2)!.bytesOf(path).slice());
  }
  network.heal();
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await time.advance(50);
  expect(await cluster.at(3).read(ref)).toEqual(["a", "b"]);
  for (const id of [3, 2]) cluster.killAndFence(id);
  disks.set(2, backup);
  await cluster.startBroker(2);
  await cluster.electAlone(ref, 2);
  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await time.advance(50);
  expect(await cluster.at(2).read(ref)).toEqual(["a"]);
  expect(disks.get(1)!.paths().join()).toContain("-unconfirmed");
});

test("a committed record of a later epoch proves that a tail was replaced", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { network, time } = cluster;
  const configs = { "min.insync.replicas": "2" };
  const ref = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
  for (const other of [2, 3]) network.cut(1, other);
  await cluster.at(1).produce(ref, ["never committed"], { acks: 0 });
  cluster.killAndFence(1);
  network.heal();
  await time.advance(50);
  await cluster.at(2).produce(ref, ["a"]);
  await cluster.shutdown(2, 100);
  cluster.killAndFence(3);
  await cluster.startBroker(2);
  await cluster.electAlone(ref, 2);
  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  expect(cluster.disks.get(1)!.paths().join()).not.toContain("-unconfirmed");
});
