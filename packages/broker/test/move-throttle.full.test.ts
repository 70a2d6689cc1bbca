import { FileError } from "@sordini/storage";
import type { PartitionRef } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";
import { kib, Mover } from "./moving-cluster.ts";

/** A partition of 2 MiB on brokers 1 and 2, an empty broker 3, and a rate of 1 MiB/s. */
async function start(configs: Readonly<Record<string, string>> = {}) {
  const cluster = await TestCluster.start([1, 2, 3]);
  const mover = new Mover(cluster);
  mover.setRate(1024);
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  await mover.fill(ref, 2048);
  return { cluster, mover, ref };
}

/** Writes with acks=all every 20 ms while `isRunning` holds. Returns the longest latency. */
async function writeWhile(
  cluster: TestCluster,
  { ref, sizeKib }: { readonly ref: PartitionRef; readonly sizeKib: number },
  isRunning: () => boolean,
): Promise<number> {
  let longestMs = 0;
  while (isRunning()) {
    const startMs = cluster.time.monotonicMs();
    const leader = cluster.at(cluster.state(ref).leader);
    expect(await leader.produce(ref, ["x".repeat(sizeKib * kib)])).not.toHaveProperty("error");
    longestMs = Math.max(longestMs, cluster.time.monotonicMs() - startMs);
    await cluster.time.advance(20);
  }
  return longestMs;
}

function forMs({ time }: TestCluster, durationMs: number): () => boolean {
  const endMs = time.monotonicMs() + durationMs;
  return () => time.monotonicMs() < endMs;
}

describe("the rate", () => {
  test("applies to a move without any setting on the topic", async () => {
    const { mover, ref } = await start();
    const elapsedMs = await mover.move(ref, [1, 3]);
    expect(elapsedMs).toBeGreaterThan(1_700);
    expect(elapsedMs).toBeLessThan(2_200);
  });

  test("is shared by the leaders that send to one broker", async () => {
    const { cluster, mover, ref } = await start();
    const other = await cluster.topic("other", { replicas: [2] });
    await mover.fill(other, 2048);
    mover.start(other, [3]);
    const elapsedMs = (await mover.move(ref, [1, 3])) + (await mover.finish(other));
    // Each stream's last window is not delayed, and each leader alone would need two seconds.
    expect(elapsedMs).toBeGreaterThan(2_600);
  });

  test("is shared by the followers of one broker", async () => {
    const { cluster, mover, ref } = await start();
    await cluster.startBroker(4);
    expect(await mover.move(ref, [1, 3, 4])).toBeGreaterThan(3_600);
  });

  test("can be raised during a move", async () => {
    const { cluster, mover, ref } = await start();
    mover.setRate(1);
    mover.start(ref, [1, 3]);
    await cluster.time.advance(3_000);
    mover.setRate(100_000);
    expect(await mover.finish(ref)).toBeLessThan(1_200);
  });

  test("is replaced by Kafka's rates", async () => {
    const { mover, ref } = await start();
    mover.set("leader.replication.throttled.rate", 8192 * kib, { type: "broker", name: "1" });
    mover.set("follower.replication.throttled.rate", 8192 * kib, { type: "broker", name: "3" });
    expect(await mover.move(ref, [1, 3])).toBeLessThan(400);
  });

  test.each([
    { side: "leader", list: "0:1", isThrottled: true },
    { side: "follower", list: "1:1, 0:2", isThrottled: true },
    { side: "follower", list: "*", isThrottled: true },
    { side: "leader", list: "0:2", isThrottled: false },
  ])("of Kafka's $side applies to a restarted replica in $list: $isThrottled", async (row) => {
    const { side, list, isThrottled } = row;
    const { cluster, mover, ref } = await start({
      [`${side}.replication.throttled.replicas`]: list,
    });
    mover.set(`${side}.replication.throttled.rate`, 512 * kib);
    cluster.killAndFence(2);
    await mover.fill(ref, 2048);
    await cluster.time.advance(1_000);
    await cluster.startBroker(2);
    await cluster.time.advance(1_000);
    expect(cluster.state(ref).isr).toEqual(isThrottled ? [1] : [1, 2]);
    await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  });
});

test("O8: a throttle slows no in-sync replica or consumer, and the ISR does not flap", async () => {
  const { cluster, mover, ref } = await start({
    "leader.replication.throttled.replicas": "*",
    "follower.replication.throttled.replicas": "*",
  });
  const live = await cluster.topic("live", { replicas: [1, 3] });
  const usualMs = await writeWhile(cluster, { ref: live, sizeKib: 16 }, forMs(cluster, 100));
  mover.set("leader.replication.throttled.rate", kib);
  mover.set("follower.replication.throttled.rate", kib);
  mover.start(ref, [1, 3]);
  for (const each of [live, ref]) {
    const longestMs = await writeWhile(cluster, { ref: each, sizeKib: 16 }, forMs(cluster, 1_500));
    expect(longestMs).toBeCloseTo(usualMs);
  }
  expect((await cluster.at(1).read(ref)).length).toBe(mover.logOn(1, ref)?.logEnd);
  expect(cluster.state(ref).isr).toEqual([1, 2]);
  expect(cluster.controller.proposals).toEqual([]);
});

test("O14: acks stay fast while a new replica catches up and joins the ISR", async () => {
  const { cluster, mover, ref } = await start();
  const load = { ref, sizeKib: 8 };
  const usualMs = await writeWhile(cluster, load, forMs(cluster, 100));
  mover.start(ref, [1, 2, 3]);
  const isMoving = () => cluster.state(ref).reassignment !== undefined;
  expect(await writeWhile(cluster, load, isMoving)).toBeLessThan(1.5 * usualMs);
  expect(cluster.controller.proposals.length).toBe(1);
});

test("O14: no throttle outlives its move", async () => {
  const { cluster, mover, ref } = await start();
  await mover.move(ref, [1, 3]);
  cluster.killAndFence(3);
  await mover.fill(ref, 2048);
  await cluster.startBroker(3);
  await cluster.time.until(() => cluster.state(ref).isr.includes(3), 200);
});

test("raising the replication factor does not put a partition below its minimum ISR", async () => {
  const { cluster, mover, ref } = await start({ "min.insync.replicas": "3" });
  mover.start(ref, [1, 2, 3]);
  await cluster.time.advance(100);
  expect(await cluster.at(1).produce(ref, ["a"])).not.toHaveProperty("error");
  expect(cluster.state(ref).isr).toEqual([1, 2]);
});

describe("describeMoves", () => {
  test("reports the bytes left and the rate, and nothing after the move", async () => {
    const { cluster, mover, ref } = await start();
    mover.start(ref, [1, 3]);
    await cluster.time.advance(1_000);
    const progress = await mover.progressOf(ref);
    const bytesTotal = mover.logOn(1, ref)?.sizeBytes ?? 0;
    expect(progress).toMatchObject({ brokerId: 3, bytesTotal, waitingFor: "throttle" });
    expect((progress?.bytesLeft ?? 0) / bytesTotal).toBeCloseTo(0.5, 0.6);
    expect((progress?.bytesPerSecond ?? 0) / (1024 * kib)).toBeCloseTo(1, 0.4);
    expect(cluster.broker(1).statistics.bytesLeftToMove).toBe(progress?.bytesLeft);
    await mover.finish(ref);
    expect(await mover.progressOf(ref)).toBeUndefined();
    expect(cluster.broker(1).statistics.bytesLeftToMove).toBe(0);
  });

  test("shows that a large partition waits until a small one has been copied", async () => {
    const { cluster, mover, ref } = await start();
    const small = await cluster.topic("small", { replicas: [1] });
    await mover.fill(small, 512);
    mover.start(ref, [1, 3]);
    mover.start(small, [3]);
    await cluster.time.advance(200);
    expect(await mover.progressOf(ref)).toMatchObject({ waitingFor: "queued" });
    expect(await mover.finish(small)).toBeLessThan(600);
    await mover.finish(ref);
  });

  test("O12: reports a throttle below the inflow, and a higher one ends the move", async () => {
    const { cluster, mover, ref } = await start();
    const load = { ref, sizeKib: 8 };
    mover.setRate(200);
    mover.start(ref, [1, 3]);
    await writeWhile(cluster, load, forMs(cluster, 3_000));
    expect(await mover.progressOf(ref)).toMatchObject({ waitingFor: "throttleBelowInflow" });
    mover.setRate(4096);
    await writeWhile(cluster, load, () => cluster.state(ref).reassignment !== undefined);
    expect(cluster.state(ref).isr).toEqual([1, 3]);
  });

  test.each([
    { code: "ENOSPC", waitingFor: "diskFull" },
    { code: "EIO", waitingFor: "directoryOffline" },
  ] as const)("O11: reports $waitingFor for a target that fails", async ({ code, waitingFor }) => {
    const { cluster, mover, ref } = await start();
    const later = await cluster.topic("later", { replicas: [2] });
    mover.start(ref, [1, 3]);
    await cluster.time.advance(500);
    const disk = cluster.disks.get(3)!;
    disk.free = 0;
    disk.onOperation = ({ kind, path }) => {
      if (kind === "write") throw new FileError(code, path);
    };
    await cluster.time.advance(500);
    expect(await mover.progressOf(ref)).toMatchObject({ waitingFor });
    mover.start(later, [3]);
    await cluster.time.advance(500);
    expect(await mover.progressOf(later)).toMatchObject({ waitingFor });
  });

  test("O13: reports a target that is down or unreachable, and then resumes", async () => {
    const { cluster, mover, ref } = await start();
    mover.start(ref, [1, 3]);
    await cluster.time.advance(1_000);
    cluster.network.cut(1, 3);
    await cluster.time.advance(50);
    expect(await mover.progressOf(ref)).toMatchObject({ waitingFor: "notConnected" });
    cluster.killAndFence(3);
    await cluster.time.advance(50);
    expect(await mover.progressOf(ref)).toMatchObject({ waitingFor: "brokerDown" });
    cluster.network.heal();
    await cluster.startBroker(3);
    expect(await mover.finish(ref)).toBeLessThan(1_300);
  });
});
