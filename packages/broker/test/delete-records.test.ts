import type { PartitionRef } from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import type { DeletedRecords } from "../src/api.ts";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

interface Deletion {
  result: DeletedRecords | undefined;
}

function ask(
  { cluster, flights: ref }: { readonly cluster: TestCluster; readonly flights: PartitionRef },
  beforeOffset: number,
  { at = 1, timeoutMs = 5_000 } = {},
): Deletion {
  const partitions = [{ ...ref, leaderEpoch: -1, beforeOffset }];
  const deletion: Deletion = { result: undefined };
  void cluster
    .broker(at)
    .deleteRecords(partitions, callFrom("test", timeoutMs))
    .then(([result]) => (deletion.result = result));
  return deletion;
}

async function deleteBefore(...asked: Parameters<typeof ask>): Promise<DeletedRecords | undefined> {
  const deletion = ask(...asked);
  await asked[0].cluster.time.until(() => deletion.result !== undefined, 10_000);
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

describe("deleted records", () => {
  test("are gone on every replica when the answer comes", async () => {
    const world = await replicated([1, 2, 3], ["a", "b", "c", "d"]);
    const { cluster, flights } = world;
    expect(await deleteBefore(world, 2)).toEqual({ lowWatermark: 2 });
    expect(starts(cluster, [1, 2, 3])).toEqual([2, 2, 2]);
    expect(await cluster.at(1).fetch(flights, { offset: 1 })).toMatchObject({
      error: "OFFSET_OUT_OF_RANGE",
    });
    expect(await cluster.at(1).read(flights, 2)).toEqual(["c", "d"]);
  });

  test("stay deleted under the next leader, and after a loss of power", async () => {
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

  describe("are still known by their producer", () => {
    const sequences = [0, 1];

    /** Each answer must name the place of the first copy. */
    async function sendAll({ cluster, flights }: World, { at }: { readonly at: number }) {
      for (const baseSequence of sequences) {
        const batch = batchOf([`${baseSequence}`], { id: 7, epoch: 0, baseSequence });
        const { answers } = cluster.at(at).sendBatches(flights, batch);
        await cluster.time.until(() => answers.length > 0);
        expect(answers[0]).toMatchObject({ baseOffset: baseSequence });
      }
    }

    async function fail({ cluster }: World) {
      cluster.killAndFence(1);
      await cluster.time.until(() => [...cluster.broker(2).replicas][0]?.replica.role === "leader");
    }

    test.each([1, 2])("after a start of their leader (%i of 2)", async (end) => {
      const world = await replicated([1], []);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, end);
      await sendAll(world, { at: 1 });
      world.cluster.losePower(1);
      await world.cluster.startBroker(1);
      await world.cluster.time.advance(10);
      await sendAll(world, { at: 1 });
    });

    test("by a follower that started anew and leads", async () => {
      const world = await replicated([1, 2], []);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, 2);
      world.cluster.losePower(2);
      await world.cluster.startBroker(2);
      await world.cluster.time.until(() => world.cluster.state(world.flights).isr.length === 2);
      await fail(world);
      await sendAll(world, { at: 2 });
    });

    test("by a follower that never had them and leads", async () => {
      const world = await replicated([1, 2], []);
      world.cluster.network.cut(1, 2);
      await sendAll(world, { at: 1 });
      await deleteBefore(world, 2);
      world.cluster.network.heal();
      await world.cluster.time.until(() => world.cluster.state(world.flights).isr.length === 2);
      await fail(world);
      await sendAll(world, { at: 2 });
    });
  });

  test("may be all that are committed, and nothing above", async () => {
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
    await cluster.time.until(() => sent.answers.length > 0);
    expect(await deleteBefore(world, -1)).toEqual({ lowWatermark: 3 });
    await cluster.at(1).produce(flights, ["next"]);
    expect(await cluster.at(1).read(flights, 3)).toEqual(["next"]);
  });

  test("below the log's start need no deletion", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    await deleteBefore(world, 2);
    expect(await deleteBefore(world, 1)).toEqual({ lowWatermark: 2 });
  });

  test("are waited for while a replica in sync has them, and no longer than asked", async () => {
    const world = await replicated([1, 2], ["a", "b"]);
    const { cluster } = world;
    cluster.network.cut(1, 2);
    const short = ask(world, 1, { timeoutMs: 100 });
    const long = ask(world, 2);
    await cluster.time.until(() => short.result !== undefined);
    expect(short.result).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(long.result).toBeUndefined();
    cluster.network.heal();
    await cluster.time.until(() => long.result !== undefined);
    expect(long.result).toEqual({ lowWatermark: 2 });
    expect(starts(cluster, [1, 2])).toEqual([2, 2]);
  });

  test("several at once end at the highest", async () => {
    const world = await replicated([1, 2, 3], ["a", "b", "c", "d"]);
    const { cluster } = world;
    const all = [3, 1, 2, 4].map((before) => ask(world, before));
    await cluster.time.until(() => all.every(({ result }) => result !== undefined));
    for (const { result } of all) expect(result).not.toHaveProperty("error");
    expect(starts(cluster, [1, 2, 3])).toEqual([4, 4, 4]);
  });

  test("by a follower that is still busy with an earlier deletion", async () => {
    const world = await replicated([1, 2], ["a", "b", "c"]);
    const { cluster } = world;
    const slow = () => new Promise<void>((resolve) => void cluster.time.after(200, resolve));
    cluster.disks.get(2)!.onOperation = ({ kind }) => (kind === "sync" ? slow() : undefined);
    const first = ask(world, 1);
    await cluster.time.advance(100);
    const second = ask(world, 2);
    await cluster.time.until(() => second.result !== undefined);
    expect([first.result, second.result]).toEqual([{ lowWatermark: 1 }, { lowWatermark: 2 }]);
  });

  test("up to the middle of a batch, from which a follower begins that has nothing", async () => {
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

  test("are found by no time, though the rest of their batch is", async () => {
    const world = await replicated([1], []);
    const { cluster, flights } = world;
    await cluster.at(1).produce(flights, ["a", "b", "c"]); // of 1000, 1001, 1002
    await deleteBefore(world, 1);
    const asked = [0, 1000, 1002, -2].map((timestampMs) => {
      return { ...flights, timestampMs, leaderEpoch: -1 };
    });
    const listed = await cluster.broker(1).listOffsets(asked, callFrom("test"));
    expect(listed).toMatchObject([{ offset: 1 }, { offset: 1 }, { offset: 2 }, { offset: 1 }]);
  });

  test("by many requests at once cost two rises of the log start, not one each", async () => {
    const world = await replicated([1], ["a", "b", "c", "d", "e", "f"]);
    const [replica] = world.cluster.broker(1).replicas;
    const raise = vi.spyOn(replica!.log!, "raiseLogStart");
    const deletions = [1, 2, 3, 5, 4].map((offset) => ask(world, offset));
    await world.cluster.time.until(() => deletions.every(({ result }) => result !== undefined));
    expect(raise.mock.calls).toEqual([[1], [5]]);
    expect(deletions.at(-1)?.result).toEqual({ lowWatermark: 5 });
  });

  test("only where the partition is led", async () => {
    const world = await replicated([1, 2], ["a"]);
    const { cluster } = world;
    expect(await deleteBefore(world, 1, { at: 2 })).toMatchObject({
      error: "NOT_LEADER_OR_FOLLOWER",
      currentLeader: { leaderId: 1 },
    });
    const waiting = ask(world, 1);
    cluster.network.cut(1, 2);
    const fenced = ask(world, 1);
    cluster.broker(1).stop();
    await cluster.time.until(() => fenced.result !== undefined && waiting.result !== undefined);
    expect(fenced.result).toMatchObject({ error: "NOT_LEADER_OR_FOLLOWER" });
  });
});

test.each([
  { policy: "compact", answer: { error: "POLICY_VIOLATION" } },
  { policy: "compact,delete", answer: { lowWatermark: 0 } },
])("with cleanup.policy=$policy the answer is $answer", async ({ policy, answer }) => {
  const cluster = await TestCluster.start([1]);
  const configs = { "cleanup.policy": policy };
  const flights = await cluster.topic("flights", { replicas: [1], configs });
  expect(await deleteBefore({ cluster, flights }, -1)).toMatchObject(answer);
});

test("a deletion that an unclean election overtakes comes to nothing", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { "unclean.leader.election.enable": "true" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.at(1).produce(flights, ["a"]);
  cluster.network.cut(1, 2);
  for (const value of ["b", "c"]) await cluster.at(1).produce(flights, [value]);
  const slow = () => new Promise<void>((resolve) => void cluster.time.after(5_000, resolve));
  cluster.disks.get(1)!.onOperation = ({ kind }) => (kind === "list" ? slow() : undefined);
  ask({ cluster, flights }, 3);
  await cluster.time.settle();
  cluster.controller.fence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  cluster.network.heal();
  await cluster.time.advance(11_000);
  expect([...cluster.broker(1).replicas][0]?.log).toMatchObject({ logStart: 0, logEnd: 1 });
  expect(await cluster.at(2).read(flights)).toEqual(["a"]);
});
