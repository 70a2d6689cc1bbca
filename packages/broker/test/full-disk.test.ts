import { FileError } from "@sordini/storage";
import { describe, expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";

/** Makes the broker's disk full. */
function fill(cluster: TestCluster, broker = 1): void {
  const disk = cluster.disks.get(broker)!;
  disk.free = 0;
  disk.onOperation = ({ kind, path }) => {
    if (kind === "write") throw new FileError("ENOSPC", `${path}: no space left on device`);
  };
}

function free(cluster: TestCluster): void {
  const disk = cluster.disks.get(1)!;
  disk.free = 1 << 30;
  disk.onOperation = undefined;
}

async function fullOn(brokers: readonly number[]) {
  const cluster = await TestCluster.start(brokers);
  const flights = await cluster.topic("flights", { replicas: brokers });
  await cluster.at(1).produce(flights, ["a"]);
  fill(cluster);
  const refused = cluster.at(1).send(flights, ["b"]);
  await cluster.time.until(() => refused.responses.length > 0);
  expect(refused.responses).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
  return { cluster, flights };
}

describe("a broker whose disk is full", () => {
  test("keeps serving reads as the only replica, and is not fenced", async () => {
    const { cluster, flights } = await fullOn([1]);
    await cluster.time.advance(10_000);
    expect(cluster.broker(1).isFenced).toBe(false);
    expect(cluster.state(flights).leader).toBe(1);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
    });
  });

  test("hands leadership over to another replica", async () => {
    const { cluster, flights } = await fullOn([1, 2]);
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    await cluster.at(2).produce(flights, ["c"]);
    const values = await cluster.at(2).read(flights);
    expect(values.filter((value) => value !== "b")).toEqual(["a", "c"]);
  });

  test("serves reads as a new leader when all disks are full", async () => {
    const brokers = [1, 2, 3];
    const cluster = await TestCluster.start(brokers);
    const flights = await cluster.topic("flights", { replicas: brokers });
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.advance(50);
    for (const broker of brokers) fill(cluster, broker);
    cluster.at(1).send(flights, ["b"]);
    await cluster.time.advance(10_000);
    const { leader, leaderEpoch } = cluster.state(flights);
    expect(leaderEpoch).toBeGreaterThan(0);
    // The leader cannot tell whether anything after "a" is committed.
    expect(await cluster.at(leader).fetch(flights)).toMatchObject({ nextOffset: 1 });
    expect(await cluster.at(leader).produce(flights, ["c"])).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
    });
  });

  test("deletes the replicas of a deleted topic", async () => {
    const { cluster, flights } = await fullOn([1]);
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    await cluster.time.advance(50);
    const paths = cluster.disks.get(1)!.paths();
    expect(paths.filter((path) => path.includes(flights.topicId))).toEqual([]);
  });

  test("requests a restart once space is free, and loses no acknowledged record", async () => {
    const { cluster, flights } = await fullOn([1]);
    await cluster.time.advance(5_000);
    expect(cluster.withFreeSpace).toEqual([]);
    free(cluster);
    await cluster.time.until(() => cluster.withFreeSpace.length > 0, 5_000);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
    await cluster.shutdown(1, 100);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).leader === 1);
    await cluster.time.advance(50);
    await cluster.at(1).produce(flights, ["c"]);
    const values = await cluster.at(1).read(flights);
    expect(values.filter((value) => value !== "b")).toEqual(["a", "c"]);
  });

  test("stops retrying the creation of logs when it shuts down", async () => {
    const { cluster } = await fullOn([1]);
    await cluster.topic("trains", { replicas: [1] });
    free(cluster);
    await cluster.time.until(() => cluster.withFreeSpace.length > 0, 5_000);
    const tries = () =>
      cluster.log.lines.filter(({ message }) => message === "Failed to create a log");
    expect(tries().length).toBeGreaterThan(0);
    await cluster.shutdown(1, 100);
    const before = tries().length;
    await cluster.time.advance(10_000);
    expect(tries()).toHaveLength(before);
  });
});
