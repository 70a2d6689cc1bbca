import { utf8Decode } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";

/** All that is left of the broker's folder is the name of whose it is, and what `stays` says. */
function loseFiles(cluster: TestCluster, id: number, stays: (path: string) => boolean): void {
  const disk = cluster.disks.get(id)!;
  const lost = disk
    .paths()
    .filter((path) => !path.endsWith("/meta.properties") && !stays(path))
    .map((path) => path.split("/").slice(0, 3).join("/")); // a log's whole folder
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

describe("a log directory that lost track of its logs", () => {
  test.each([
    ["stopped, and only its name is left", nothing, true],
    ["killed, and only its name is left", nothing, false],
    ["killed, and its checkpoint is left", (path: string) => path.endsWith("checkpoint"), false],
  ])("%s: the only replica is damaged, not new", async (_, stays, isClean) => {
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
    // Not at the next start either, when a checkpoint is there again.
    cluster.killAndFence(1);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(await cluster.at(1).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  });

  test("takes nothing from the replicas that follow it", async () => {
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

  test("that may be filled anew by a leader is", async () => {
    const { cluster, flights } = await written([1, 2]);
    cluster.killAndFence(2);
    loseFiles(cluster, 2, nothing);
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(flights).isr.length === 2);
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.at(2).read(flights)).toEqual(["a", "b"]);
  });

  test("knows its logs again once the metadata has named them all", async () => {
    const { cluster } = await written([1]);
    cluster.killAndFence(1);
    loseFiles(cluster, 1, nothing);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(utf8Decode(cluster.disks.get(1)!.bytesOf("/data/meta.properties"))).not.toContain(
      "lost",
    );
  });

  test("takes new topics", async () => {
    const { cluster } = await written([1]);
    cluster.killAndFence(1);
    loseFiles(cluster, 1, nothing);
    await cluster.startBroker(1);
    const hotels = await cluster.topic("hotels");
    await cluster.at(1).produce(hotels, ["x"]);
    expect(await cluster.at(1).read(hotels)).toEqual(["x"]);
  });
});

test("a log directory that is new on a broker that had another one is told of, once", async () => {
  const { cluster } = await written([1, 2]);
  const told = () => cluster.facts.facts.filter(({ fact }) => /log directory is new/.test(fact));
  cluster.killAndFence(2);
  await cluster.startBroker(2);
  expect(told()).toEqual([]);
  cluster.killAndFence(2);
  cluster.disks.delete(2); // the next start finds nothing
  await cluster.startBroker(2);
  await cluster.time.advance(1_000);
  expect(told()).toMatchObject([{ level: "warn", fields: { replicas: 1 } }]);
});
