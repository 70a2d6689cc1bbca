import { utf8Decode } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";

/** Deletes all of the broker's files except meta.properties and those that `stays` selects. */
function loseFiles(cluster: TestCluster, id: number, stays: (path: string) => boolean): void {
  const disk = cluster.disks.get(id)!;
  const lost = disk
    .paths()
    .filter((path) => !path.endsWith("/meta.properties") && !stays(path))
    .map((path) => path.split("/").slice(0, 3).join("/")); // A log's whole directory.
  for (const path of new Set(lost)) disk.unlink(path);
}

const nothing = () => false;

async function written(brokers: readonly number[]) {
  const cluster = await TestCluster.start(brokers);
  const flights = await cluster.topic("flights", { replicas: brokers });
  for (const value of ["a", "b"]) await cluster.at(1).produce(flights, [value]);
  return { cluster, flights };
}

const reason = /^flights-0 is offline on broker 1: the log is not in .data, .* is missing\./;

describe("a log directory that has lost its list of logs", () => {
  test.each([
    ["stopped, with only meta.properties left", nothing, true],
    ["killed, with only meta.properties left", nothing, false],
    ["killed, with its checkpoint left", (path: string) => path.endsWith("checkpoint"), false],
  ])("%s: the only replica is treated as corrupt, not as new", async (_, stays, isClean) => {
    const { cluster, flights } = await written([1]);
    if (isClean) await cluster.shutdown(1, 100);
    else cluster.killAndFence(1);
    loseFiles(cluster, 1, stays);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(await cluster.at(1).fetch(flights)).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
      message: expect.stringMatching(reason),
    });
    // The same holds after the next restart, when a checkpoint exists again.
    cluster.killAndFence(1);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(await cluster.at(1).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  });

  test("does not make the followers truncate their logs", async () => {
    const { cluster, flights } = await written([1, 2]);
    await cluster.shutdown(2, 100);
    await cluster.at(1).produce(flights, ["c"]);
    await cluster.shutdown(1, 100);
    loseFiles(cluster, 1, nothing);
    await cluster.startBroker(1);
    await cluster.startBroker(2);
    await cluster.time.advance(1_000);
    const [replica] = [...cluster.broker(2).replicas];
    expect(replica?.log?.logEnd).toBe(2);
  });

  test("copies its logs from the leader if there is one", async () => {
    const { cluster, flights } = await written([1, 2]);
    cluster.killAndFence(2);
    loseFiles(cluster, 2, nothing);
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(flights).isr.length === 2);
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.at(2).read(flights)).toEqual(["a", "b"]);
  });

  test("rebuilds the list once it has checked every log in the metadata", async () => {
    const { cluster } = await written([1]);
    cluster.killAndFence(1);
    loseFiles(cluster, 1, nothing);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(utf8Decode(cluster.disks.get(1)!.bytesOf("/data/meta.properties"))).not.toContain(
      "lost",
    );
  });

  test("accepts new topics", async () => {
    const { cluster } = await written([1]);
    cluster.killAndFence(1);
    loseFiles(cluster, 1, nothing);
    await cluster.startBroker(1);
    const hotels = await cluster.topic("hotels");
    await cluster.at(1).produce(hotels, ["x"]);
    expect(await cluster.at(1).read(hotels)).toEqual(["x"]);
  });
});

test("a known broker with an empty log directory logs one warning", async () => {
  const { cluster } = await written([1, 2]);
  const warnings = () =>
    cluster.log.lines.filter(({ message }) => /log directory is new/.test(message));
  cluster.killAndFence(2);
  await cluster.startBroker(2);
  expect(warnings()).toEqual([]);
  cluster.killAndFence(2);
  cluster.disks.delete(2); // The next start finds an empty disk.
  await cluster.startBroker(2);
  await cluster.time.advance(1_000);
  expect(warnings()).toMatchObject([{ level: "warn", fields: { replicas: 1 } }]);
});
