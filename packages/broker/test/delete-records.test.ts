import type { PartitionRef } from "@sordini/metadata";
import { FileError, type PartitionLog } from "@sordini/storage";
import { describe, expect, test, vi } from "vitest";
import type { DeletedRecords } from "../src/api.ts";
import { CommitHold } from "../src/replicas/commit-hold.ts";
import type { PartitionTable } from "../src/replicas/partition-table.ts";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

interface Deletion {
  result: DeletedRecords | undefined;
}

function startDeletion(
  { cluster, flights: ref }: { readonly cluster: TestCluster; readonly flights: PartitionRef },
  beforeOffset: number,
  { at = 1, timeoutMs = 5_000 } = {},
): Deletion {
  const partitions = [{ ...ref, leaderEpoch: -1, beforeOffset }];
  const deletion: Deletion = { result: undefined };
  void cluster
    .at(at)
    .deleteRecords(partitions, callFrom("test", timeoutMs))
    .then(([result]) => (deletion.result = result));
  return deletion;
}

async function deleteBefore(
  ...args: Parameters<typeof startDeletion>
): Promise<DeletedRecords | undefined> {
  const deletion = startDeletion(...args);
  await args[0].cluster.time.until(() => deletion.result !== undefined, 10_000);
  return deletion.result;
}

type World = Awaited<ReturnType<typeof replicated>>;

async function replicated(replicas: readonly number[], values: readonly string[]) {
  const cluster = await TestCluster.start(replicas);
  const flights = await cluster.topic("flights", { replicas });
  await cluster.time.until(() => cluster.state(flights).isr.length === replicas.length);
  for (const value of values) await cluster.at(1).produce(flights, [value]);
  return { cluster, flights };
}

function starts(cluster: TestCluster, ids: readonly number[]): (number | undefined)[] {
  return ids.map((id) => [...cluster.broker(id).replicas][0]?.log?.logStart);
}

describe("DeleteRecords", () => {
  test("responds after every replica has deleted the records", async () => {
    const world = await replicated([1, 2, 3], ["a", "b", "c", "d"]);
    const { cluster, flights } = world;
    expect(await deleteBefore(world, 2)).toEqual({ lowWatermark: 2 });
    expect(starts(cluster, [1, 2, 3])).toEqual([2, 2, 2]);
    expect(await cluster.at(1).fetch(flights, { offset: 1 })).toMatchObject({
      error: "OFFSET_OUT_OF_RANGE",
    });
    expect(await cluster.at(1).read(flights, 2)).toEqual(["c", "d"]);
  });

  // The attempt fails if it meets a corrupt batch. The follower cannot wait for a push to try
  // again, because a partition below its minimum ISR gets no records to push.
  test("a follower that fails to delete tries again, and rejoins an idle partition", async () => {
    const world = await replicated([1, 2], ["a", "b", "c"]);
    const { cluster, flights } = world;
    await cluster.shutdown(2);
    await deleteBefore(world, 2, { timeoutMs: 100 });
    let isFailing = true;
    cluster.disks.get(2)!.onOperation = ({ kind, path }) => {
      const isSegment = kind === "open" && path.endsWith(".log");
      if (isSegment && isFailing) throw new FileError("EMFILE", "too many open files");
    };
    await cluster.startBroker(2);
    await cluster.time.advance(500);
    expect(starts(cluster, [2])).toEqual([0]);

    isFailing = false;

    await cluster.time.until(() => cluster.state(flights).isr.length === 2, 5_000);
    expect(starts(cluster, [2])).toEqual([2]);
  });

  test("responds only after a hold of the commits has ended", async () => {
    const world = await replicated([1], ["a", "b"]);
    const { cluster } = world;
    const list = [...cluster.broker(1).replicas];
    const partitions = { list, get: () => list[0] } as unknown as PartitionTable;
    const hold = new CommitHold({ partitions, timers: cluster.time }, 1_000);
    expect(await deleteBefore(world, 1)).toEqual({ lowWatermark: 1 });
    expect(hold.isActive).toBe(false);
  });

  test("survives a leader change and a power loss", async () => {
    const world = await replicated([1, 2], ["a", "b", "c"]);
    const { cluster, flights } = world;
    await deleteBefore(world, 1);
    await deleteBefore(world, 2);
    cluster.killAndFence(1);
    await cluster.time.until(() => [...cluster.broker(2).replicas][0]?.replica.role === "leader");
    expect(await cluster.at(2).read(flights, 2)).toEqual(["c"]);
    expect(starts(cluster, [2])).toEqual([2]);
    cluster.losePower(2);
    await cluster.startBroker(2);
    await cluster.time.until(() => starts(cluster, [2])[0] === 2);
  });

  describe("keeps the producer state of the deleted records", () => {
    const sequences = [0, 1];

    /** Sends both batches. Each response must have the offset of the first copy. */
    async function sendAll({ cluster, flights }: World, { at }: { readonly at: number }) {
      for (const baseSequence of sequences) {
        const batch = batchOf([`${baseSequence}`], { id: 7, epoch: 0, baseSequence });
        const { responses } = cluster.at(at).sendBatches(flights, batch);
        await cluster.time.until(() => responses.length > 0);
        expect(responses[0]).toMatchObject({ baseOffset: baseSequence });
      }
    }

    async function failOver({ cluster }: World) {
      cluster.killAndFence(1);
      await cluster.time.until(() => [...cluster.broker(2).replicas][0]?.replica.role === "leader");
    }

    test.each([1, 2])("after a restart of the leader (%i of 2 deleted)", async (end) => {
      const world = await replicated([1], []);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, end);
      await sendAll(world, { at: 1 });
      world.cluster.losePower(1);
      await world.cluster.startBroker(1);
      await world.cluster.time.advance(10);
      await sendAll(world, { at: 1 });
    });

    test("on a restarted follower that becomes the leader", async () => {
      const world = await replicated([1, 2], []);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, 2);
      world.cluster.losePower(2);
      await world.cluster.startBroker(2);
      await world.cluster.time.until(() => world.cluster.state(world.flights).isr.length === 2);
      await failOver(world);
      await sendAll(world, { at: 2 });
    });

    test("on a new leader that never had the records", async () => {
      const world = await replicated([1, 2], []);
      world.cluster.network.cut(1, 2);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, 2);
      world.cluster.network.heal();
      await world.cluster.time.until(() => world.cluster.state(world.flights).isr.length === 2);
      await failOver(world);
      await sendAll(world, { at: 2 });
    });
  });

  test("can delete up to the high watermark, but not beyond it", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    const { cluster, flights } = world;
    expect(await deleteBefore(world, 3)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
    expect(await deleteBefore(world, -2)).toMatchObject({
      error: "OFFSET_OUT_OF_RANGE",
    });
    cluster.network.cut(1, 2);
    const sent = cluster.at(1).send(flights, ["not committed"]);
    expect(await deleteBefore(world, 3)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
    cluster.network.heal();
    await cluster.time.until(() => sent.responses.length > 0);
    expect(await deleteBefore(world, -1)).toEqual({ lowWatermark: 3 });
    await cluster.at(1).produce(flights, ["next"]);
    expect(await cluster.at(1).read(flights, 3)).toEqual(["next"]);
  });

  test("deletes only what was requested while the high watermark cannot advance", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    const { cluster } = world;
    const resource = { type: "topic", name: "flights" } as const;
    const changes = [{ resource, key: "min.insync.replicas", value: "2" }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    cluster.killAndFence(2);
    await cluster.time.advance(100);
    for (const offset of [3, -2]) {
      expect(await deleteBefore(world, offset)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
    }
    expect(await deleteBefore(world, 0)).toEqual({ lowWatermark: 0 });
    expect(starts(cluster, [1])).toEqual([0]);
  });

  test("keeps the files of a log that accepts no deletions", async () => {
    const world = await replicated([1], ["a", "b"]);
    const log = [...world.cluster.broker(1).replicas][0]?.log as PartitionLog;
    vi.spyOn(log, "acceptsDeletions", "get").mockReturnValue(false);
    expect(await deleteBefore(world, 2)).toHaveProperty("error");
    expect(log.logStart).toBe(0);
  });

  test("succeeds for an offset below the log start", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    await deleteBefore(world, 2);
    expect(await deleteBefore(world, 1)).toEqual({ lowWatermark: 2 });
  });

  test("waits for every in-sync replica, but only until its timeout", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    const { cluster } = world;
    cluster.network.cut(1, 2);
    const short = startDeletion(world, 1, { timeoutMs: 100 });
    const long = startDeletion(world, 2);
    await cluster.time.until(() => short.result !== undefined);
    expect(short.result).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(long.result).toBeUndefined();
    cluster.network.heal();
    await cluster.time.until(() => long.result !== undefined);
    expect(long.result).toEqual({ lowWatermark: 2 });
    expect(starts(cluster, [1, 2])).toEqual([2, 2]);
  });

  test("ends at the highest offset of concurrent requests", async () => {
    const world = await replicated([1, 2, 3], ["a", "b", "c", "d"]);
    const { cluster } = world;
    const all = [3, 1, 2, 4].map((before) => startDeletion(world, before));
    await cluster.time.until(() => all.every(({ result }) => result !== undefined));
    for (const { result } of all) expect(result).not.toHaveProperty("error");
    expect(starts(cluster, [1, 2, 3])).toEqual([4, 4, 4]);
  });

  test("reaches a follower that is still busy with an earlier deletion", async () => {
    const world = await replicated([1, 2], ["a", "b", "c"]);
    const { cluster } = world;
    const slow = () => new Promise<void>((resolve) => void cluster.time.after(200, resolve));
    cluster.disks.get(2)!.onOperation = ({ kind }) => (kind === "sync" ? slow() : undefined);
    const first = startDeletion(world, 1);
    await cluster.time.advance(100);
    const second = startDeletion(world, 2);
    await cluster.time.until(() => second.result !== undefined);
    expect([first.result, second.result]).toEqual([{ lowWatermark: 1 }, { lowWatermark: 2 }]);
  });

  test("can end inside a batch, and an empty follower can replicate from there", async () => {
    const world = await replicated([1, 2], []);
    const { cluster, flights } = world;
    cluster.network.cut(1, 2);
    await cluster.at(1).produce(flights, ["a", "b", "c", "d"]);
    expect(await deleteBefore(world, 2)).toEqual({ lowWatermark: 2 });
    cluster.network.heal();
    await cluster.time.until(() => cluster.state(flights).isr.length === 2);
    expect(starts(cluster, [1, 2])).toEqual([2, 2]);
    cluster.killAndFence(1);
    await cluster.time.until(() => [...cluster.broker(2).replicas][0]?.replica.role === "leader");
    await cluster.at(2).produce(flights, ["e"]);
    expect((await cluster.at(2).read(flights, 2)).slice(-3)).toEqual(["c", "d", "e"]);
  });

  test("hides the deleted part of a batch from timestamp lookups", async () => {
    const world = await replicated([1], []);
    const { cluster, flights } = world;
    await cluster.at(1).produce(flights, ["a", "b", "c"]); // Timestamps 1000, 1001 and 1002.
    await deleteBefore(world, 1);
    const args = [0, 1000, 1002, -2].map((timestampMs) => {
      return { ...flights, timestampMs, leaderEpoch: -1 };
    });
    const listed = await cluster.at(1).listOffsets(args, callFrom("test"));
    expect(listed).toMatchObject([{ offset: 1 }, { offset: 1 }, { offset: 2 }, { offset: 1 }]);
  });

  test("combines concurrent requests into two raises of the log start offset", async () => {
    const world = await replicated([1], ["a", "b", "c", "d", "e", "f"]);
    const [replica] = world.cluster.broker(1).replicas;
    const raise = vi.spyOn(replica!.log!, "raiseLogStart");
    const deletions = [1, 2, 3, 5, 4].map((offset) => startDeletion(world, offset));
    await world.cluster.time.until(() => deletions.every(({ result }) => result !== undefined));
    expect(raise.mock.calls).toEqual([[1], [5]]);
    expect(deletions.at(-1)?.result).toEqual({ lowWatermark: 5 });
  });

  test("is accepted only by the leader", async () => {
    const world = await replicated([1, 2], ["a"]);
    const { cluster } = world;
    expect(await deleteBefore(world, 1, { at: 2 })).toMatchObject({
      error: "NOT_LEADER_OR_FOLLOWER",
      currentLeader: { leaderId: 1 },
    });
    const waiting = startDeletion(world, 1);
    cluster.network.cut(1, 2);
    const fenced = startDeletion(world, 1);
    cluster.broker(1).stop();
    await cluster.time.until(() => fenced.result !== undefined && waiting.result !== undefined);
    expect(fenced.result).toMatchObject({ error: "NOT_LEADER_OR_FOLLOWER" });
  });
});

test.each([
  { policy: "compact", response: { error: "POLICY_VIOLATION" } },
  { policy: "compact,delete", response: { lowWatermark: 0 } },
])("with cleanup.policy=$policy, DeleteRecords returns $response", async ({ policy, response }) => {
  const cluster = await TestCluster.start([1]);
  const configs = { "cleanup.policy": policy };
  const flights = await cluster.topic("flights", { replicas: [1], configs });
  expect(await deleteBefore({ cluster, flights }, -1)).toMatchObject(response);
});

test("a deletion has no effect if an unclean election overtakes it", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { "unclean.leader.election.enable": "true" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.at(1).produce(flights, ["a"]);
  cluster.network.cut(1, 2);
  for (const value of ["b", "c"]) await cluster.at(1).produce(flights, [value]);
  const slow = () => new Promise<void>((resolve) => void cluster.time.after(5_000, resolve));
  cluster.disks.get(1)!.onOperation = ({ kind }) => (kind === "list" ? slow() : undefined);
  startDeletion({ cluster, flights }, 3);
  await cluster.time.settle();
  cluster.controller.fence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  cluster.network.heal();
  await cluster.time.advance(30_000);
  expect([...cluster.broker(1).replicas][0]?.log).toMatchObject({ logStart: 0, logEnd: 1 });
  expect(await cluster.at(2).read(flights)).toEqual(["a"]);
});
