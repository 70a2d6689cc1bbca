import { crc32c } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { FileError } from "@sordini/storage";
import { describe, expect, test, vi } from "vitest";
import type { FetchedPartition } from "../src/api.ts";
import { offsetsDelayForReadersMsMax, slowRetryMs } from "../src/limits.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { callFrom, valuesOf } from "./client.ts";
import { TestCluster } from "./cluster.ts";

/** Broker 1 leads in rack a. Brokers 2 and 3 follow in racks b and c. */
async function start() {
  const cluster = await TestCluster.start([1, 2, 3], { 1: "a", 2: "b", 3: "c" });
  const flights = await cluster.topic("flights", { replicas: [1, 2, 3] });
  return { cluster, flights };
}

/** Produces records and waits until all replicas know that they are committed. */
async function produce(cluster: TestCluster, ref: PartitionRef, values: readonly string[]) {
  for (const value of values) await cluster.at(1).produce(ref, [value]);
  await cluster.time.advance(50);
}

const here = { rack: "b" };

describe("a leader (KIP-392)", () => {
  test("redirects a consumer to the follower in its rack, without records", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a", "b"]);
    for (const offset of [0, 2]) {
      const redirected = await cluster.at(1).fetch(flights, { ...here, offset, maxWaitMs: 5000 });
      expect(redirected).toMatchObject({ preferredReplica: 2, recordSets: [], nextOffset: offset });
    }
  });

  test("serves consumers in its own rack, in no rack, or in a rack without a replica", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    for (const rack of ["a", "", "d"]) {
      const served = await cluster.at(1).fetch(flights, { rack });
      expect(served).toMatchObject({ nextOffset: 1 });
      expect(served).not.toHaveProperty("preferredReplica");
    }
  });

  test("serves a consumer whose follower is disconnected", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    cluster.network.cut(1, 2);
    await cluster.time.advance(10);
    expect(await cluster.at(1).fetch(flights, here)).toMatchObject({ nextOffset: 1 });
  });

  test("does not redirect to a fenced broker", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    cluster.killAndFence(2);
    await cluster.time.advance(10);
    expect(await cluster.at(1).fetch(flights, here)).toMatchObject({ nextOffset: 1 });
  });

  test("reports an offset out of range instead of redirecting", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    const refused = await cluster.at(1).fetch(flights, { ...here, offset: 5 });
    expect(refused).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
  });
});

describe("a follower (KIP-392)", () => {
  test("serves only the consumers in its rack", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a", "b"]);
    const served = (await cluster.at(2).fetch(flights, here)) as FetchedPartition;
    expect(served).toMatchObject({ highWatermark: 2, lastStable: 2, logStart: 0, nextOffset: 2 });
    expect(served.recordSets.flatMap(valuesOf)).toEqual(["a", "b"]);
    for (const rack of ["", "a", "c"]) {
      const refused = await cluster.at(2).fetch(flights, { rack });
      expect(refused).toMatchObject({
        error: "NOT_LEADER_OR_FOLLOWER",
        currentLeader: { leaderId: 1 },
      });
    }
  });

  test("serves nothing above its high watermark, and wakes waiting fetches (I24)", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    cluster.network.cut(1, 3); // The next record reaches broker 2 but is not committed.
    cluster.at(1).send(flights, ["b"]);
    await cluster.time.advance(50);
    const [replica] = cluster.broker(2).replicas;
    expect(replica?.log?.logEnd).toBe(2);
    const poll = cluster.at(2).poll(flights, { ...here, offset: 1, maxWaitMs: 20_000 });
    await cluster.time.advance(200);
    expect(poll.response).toBeUndefined();
    cluster.network.heal();
    await cluster.time.until(() => poll.response !== undefined);
    expect(poll.response).toMatchObject([{ nextOffset: 2, highWatermark: 2 }]);
  });

  test("serves a committed record shortly after the leader does", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    const poll = cluster.at(2).poll(flights, { ...here, offset: 1, maxWaitMs: 5000 });
    await cluster.at(1).produce(flights, ["b"]);
    expect(poll.response).toBeUndefined();
    await cluster.time.advance(offsetsDelayForReadersMsMax + 1);
    expect(poll.response).toMatchObject([{ nextOffset: 2 }]);
  });

  test("holds a fetch that is ahead of it, then returns OFFSET_NOT_AVAILABLE", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    for (const offset of [2, 9]) {
      const ahead = { ...here, offset, maxWaitMs: 300 };
      const poll = cluster.at(2).poll(flights, ahead);
      await cluster.time.advance(250);
      expect(poll.response).toBeUndefined();
      await cluster.time.advance(100);
      expect(poll.response).toMatchObject([{ error: "OFFSET_NOT_AVAILABLE" }]);
    }
    const poll = cluster.at(2).poll(flights, { ...here, offset: 2, maxWaitMs: 5000 });
    await produce(cluster, flights, ["b", "c"]);
    expect(poll.response).toMatchObject([{ nextOffset: 3 }]);
  });

  test("returns OFFSET_NOT_AVAILABLE when it is disconnected from its leader", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    const poll = cluster.at(2).poll(flights, { ...here, offset: 1, maxWaitMs: 500 });
    await cluster.time.advance(10);
    cluster.network.cut(1, 2);
    await cluster.time.advance(550);
    expect(poll.response).toMatchObject([{ error: "OFFSET_NOT_AVAILABLE" }]);
  });

  test("returns OFFSET_OUT_OF_RANGE only if the leader has also deleted the records", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a", "b", "c"]);
    const [replica] = cluster.broker(2).replicas;
    void replica?.log?.raiseLogStart(2); // Simulates the follower's own retention.
    await cluster.time.advance(50);
    const first = () => cluster.at(2).fetch(flights, here);
    expect(await first()).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
    expect(await cluster.at(1).fetch(flights, here)).toMatchObject({ logStart: 0, nextOffset: 3 });
    const request = [{ ...flights, leaderEpoch: -1, beforeOffset: 2 }];
    void cluster.at(1).deleteRecords(request, callFrom("test"));
    await cluster.time.advance(50);
    expect(await first()).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
  });

  test("fences consumers with another leader epoch (I22)", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    const { leaderEpoch } = cluster.state(flights);
    const fetch = (epoch: number) => cluster.at(2).fetch(flights, { ...here, leaderEpoch: epoch });
    expect(await fetch(leaderEpoch)).toMatchObject({ nextOffset: 1 });
    expect(await fetch(leaderEpoch + 1)).toMatchObject({ error: "UNKNOWN_LEADER_EPOCH" });
    expect(await fetch(leaderEpoch - 2)).toMatchObject({ error: "FENCED_LEADER_EPOCH" });
  });

  test("keeps serving a fetch after a leader change, even if it becomes the leader", async () => {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    const polls = [2, 3].map((id) =>
      cluster.at(id).poll(flights, { rack: id === 2 ? "b" : "c", offset: 1, maxWaitMs: 20_000 }),
    );
    cluster.killAndFence(1);
    await cluster.time.until(() => cluster.state(flights).leader !== 1);
    await cluster.time.advance(50);
    await cluster.at(cluster.state(flights).leader).produce(flights, ["b"]);
    await cluster.time.advance(50);
    for (const { response } of polls) expect(response).toMatchObject([{ nextOffset: 2 }]);
  });
});

describe("a follower of an idle partition", () => {
  /** Broker 2 has one committed record, and has yet to load its producer state. */
  async function startUnloaded() {
    const { cluster, flights } = await start();
    await produce(cluster, flights, ["a"]);
    await cluster.time.advance(5000);
    const partition = [...cluster.broker(2).replicas][0] as Partition;
    partition.producers?.unload();
    return { cluster, flights, partition };
  }

  // Without a retry, a follower of an idle partition would serve no consumers.
  test("retries a failed load of its producer state after a delay", async () => {
    const { cluster, flights, partition } = await startUnloaded();
    const loadSnapshot = vi.spyOn(partition.log!, "loadSnapshot");
    loadSnapshot.mockRejectedValueOnce(new FileError("EIO", "The read failed"));
    partition.loadProducersAsFollower();
    await cluster.time.advance(slowRetryMs / 2);
    partition.onProgress();
    await cluster.time.advance(10);
    expect(loadSnapshot).toHaveBeenCalledTimes(1);
    await cluster.time.advance(slowRetryMs);
    expect(await cluster.at(2).fetch(flights, here)).toMatchObject({ nextOffset: 1 });
  });

  test("repeats a load of its producer state that was cancelled", async () => {
    const { cluster, flights, partition } = await startUnloaded();
    partition.loadProducersAsFollower();
    partition.producers?.unload();
    partition.loadProducersAsFollower();
    await cluster.time.advance(10);
    expect(await cluster.at(2).fetch(flights, here)).toMatchObject({ nextOffset: 1 });
  });
});

describe("the page cache", () => {
  /** Returns a function that produces a record, and lists the brokers that bypassed their cache. */
  async function watchWrites(configs: Record<string, string> = {}) {
    const cluster = await TestCluster.start([1, 2, 3], { 1: "a", 2: "b", 3: "c" });
    const bypassing = new Set<number>();
    for (const [id, files] of cluster.disks) {
      const open = files.open.bind(files);
      vi.spyOn(files, "open").mockImplementation(async (path, mode) => {
        const file = await open(path, mode);
        file.writeUncached = (...args) => (bypassing.add(id), file.write(...args));
        return file;
      });
    }
    const flights = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
    const write = async () => {
      bypassing.clear();
      const builder = new BatchBuilder({ bytesMax: 1000 });
      builder.append({ key: "k", value: "a" }, 1000);
      const { responses } = cluster.at(1).sendBatches(flights, builder.build({ crc32c }));
      await cluster.time.advance(50);
      expect(responses).toMatchObject([{ baseOffset: expect.any(Number) }]);
      return [...bypassing].toSorted((a, b) => a - b);
    };
    return { cluster, flights, write };
  }

  test("is used by the leader, and by a follower once a consumer has read from it", async () => {
    const { cluster, flights, write } = await watchWrites();
    expect(await write()).toEqual([2, 3]);
    await cluster.at(2).fetch(flights, here);
    expect(await write()).toEqual([3]);
  });

  test.each([{ "sordini.durability": "page-cache" }, { "cleanup.policy": "compact" }])(
    "is used by all replicas of a topic with %j",
    async (config) => {
      const { write } = await watchWrites(config);
      await write(); // The first append of a leader epoch is always synced.
      expect(await write()).toEqual([]);
    },
  );
});
