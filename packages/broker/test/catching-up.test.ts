import { backgroundOf } from "@sordini/base";
import { expect, onTestFinished, test, vi } from "vitest";
import { catchUpChunkBytes, catchUpWindowBytes } from "../src/limits.ts";
import type { Followers } from "../src/replicas/followers.ts";
import { CatchUpQueue } from "../src/push/catch-up-queue.ts";
import type { RateLimiter } from "../src/push/rate-limiter.ts";
import type { ReplicationThrottle } from "../src/push/replication-throttle.ts";
import { DeferredPushes } from "../src/push/deferred-pushes.ts";
import type { ReplicaPush } from "../src/ports/replication-stream.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";

/** The high watermark of every partition is 100. */
function receiver() {
  const { time } = new TestCluster();
  const applied: string[] = [];
  const pushes = new DeferredPushes<string>({ clock: time, timers: time }, (name, push) => {
    applied.push(`${name}@${push.baseOffset}`);
  });
  const receive = (name: string, baseOffset: number, recordSets = [new Uint8Array(1)]) => {
    const push: Partial<ReplicaPush> = { baseOffset, highWatermark: 100, recordSets };
    pushes.receive(name, push as ReplicaPush);
  };
  return { time, applied, pushes, receive };
}

test("a live push overtakes the history of other partitions", async () => {
  const { time, applied, receive } = receiver();
  receive("a", 0);
  receive("a", 10);
  receive("b", 0);
  receive("live", 100);
  expect(applied).toEqual(["live@100"]);
  await time.until(() => applied.length === 4);
  expect(applied).toEqual(["live@100", "a@0", "b@0", "a@10"]);
});

test("neither a live push nor one without records overtakes its own partition", () => {
  const { applied, receive } = receiver();
  for (const name of ["a", "b", "c"]) receive(name, 90);
  receive("a", 100);
  receive("b", 0, []);
  expect(applied).toEqual(["a@90", "a@100", "b@90", "b@0"]);
});

test("the deferred pushes of a closed stream are never applied", async () => {
  const { time, applied, pushes, receive } = receiver();
  receive("a", 0);
  pushes.clear();
  receive("b", 0);
  await time.until(() => applied.length > 0);
  expect(applied).toEqual(["b@0"]);
});

test("catching up waits for background time slices, and commits do not", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const { time } = cluster;
  const old = await cluster.topic("old", { replicas: [1] });
  const live = await cluster.topic("live", { replicas: [1, 2] });
  await cluster.at(1).produce(old, ["a"]);
  // Each broker has a scheduler of its own, so the method is replaced for all of them.
  const scheduler = backgroundOf({ clock: time, timers: time });
  const held = vi.spyOn(Object.getPrototypeOf(scheduler) as typeof scheduler, "enqueue");
  held.mockImplementation(() => undefined);
  onTestFinished(() => held.mockRestore());
  new Mover(cluster).start(old, [1, 2]);
  await time.advance(200);
  expect(await cluster.at(1).produce(live, ["b"])).not.toHaveProperty("error");
  expect([cluster.state(old).isr, cluster.state(live).isr]).toEqual([[1], [1, 2]]);
  const tasks = held.mock.calls.flat();
  held.mockRestore();
  for (const task of tasks) task();
  await time.until(() => cluster.state(old).isr.length === 2);
});

const defaultRate = 32 << 20;

function move(bytesPerSecond: number) {
  const { time } = new TestCluster();
  const throttle: Partial<ReplicationThrottle> = {
    isThrottled: () => true,
    limits: () => false,
    rateOf: () => bytesPerSecond,
    sending: { cancel: () => undefined } as Partial<RateLimiter> as RateLimiter,
  };
  const partition: Partial<Followers> = { isCatchingUp: () => true, unsentBytesFor: () => 1 };
  const followers = partition as Followers;
  const options = { followerId: 2, clock: time, wake: () => undefined };
  const queue = new CatchUpQueue({ ...options, throttle: throttle as ReplicationThrottle });
  queue.update(followers);
  return { time, queue, followers };
}

/** Moves a partition for 3 s. Returns its portion of the link, and the longest queue. */
async function moveOver(link: { bytesPerMs: number; roundTripMs: number }, rate: number) {
  const { time, queue, followers } = move(rate);
  let [end, linkFreeAtMs, queuedBytesMax] = [0, 0, 0];
  for (let ms = 0; ms < 3000; ms++) {
    while (queue.next() !== null) {
      const bytes = queue.pushBytesMax;
      const pushEnd = (end += bytes);
      linkFreeAtMs = Math.max(linkFreeAtMs, ms) + bytes / link.bytesPerMs;
      queuedBytesMax = Math.max(queuedBytesMax, (linkFreeAtMs - ms) * link.bytesPerMs);
      queue.onSent(followers, { end, bytes });
      const acknowledge = () => queue.onAcknowledged(followers, pushEnd);
      time.after(linkFreeAtMs - ms + link.roundTripMs, acknowledge);
    }
    await time.advance(1);
  }
  return { fraction: end / 3000 / link.bytesPerMs, queuedBytesMax, queue, followers };
}

test("with a high rate, a move fills a link with round trips of 10 ms", async () => {
  const { fraction } = await moveOver({ bytesPerMs: 300_000, roundTripMs: 10 }, 1e9);
  expect(fraction).toBeGreaterThan(0.9);
});

test("a later move starts with the smallest window, so a follower can limit it", async () => {
  const { queue, followers } = await moveOver({ bytesPerMs: 300_000, roundTripMs: 10 }, 1e9);
  queue.remove(followers);
  queue.update(followers);
  queue.onSent(followers, { end: 1, bytes: catchUpWindowBytes });
  expect(queue.next()).toBeNull();
});

test("at the default rate, a move queues only its smallest window on a slow link", async () => {
  const { queuedBytesMax } = await moveOver({ bytesPerMs: 4_000, roundTripMs: 1 }, defaultRate);
  expect(Math.round(queuedBytesMax)).toBeLessThanOrEqual(catchUpWindowBytes + catchUpChunkBytes);
});

test.each([
  { roundTripMs: 10, expectedBytes: catchUpWindowBytes + catchUpChunkBytes },
  { roundTripMs: 200, expectedBytes: catchUpChunkBytes },
])("a move pushes $expectedBytes bytes if a push takes $roundTripMs ms", async (link) => {
  const { time, queue, followers } = move(defaultRate);
  for (let end = 1; end <= 100; end++) {
    queue.onSent(followers, { end, bytes: queue.pushBytesMax });
    await time.advance(link.roundTripMs);
    queue.onAcknowledged(followers, end);
  }
  expect(queue.pushBytesMax).toBe(link.expectedBytes);
  queue.onSent(followers, { end: 101, bytes: catchUpWindowBytes });
  expect(queue.pushBytesMax).toBe(catchUpChunkBytes);
});

test("history and live pushes take turns on a transport that every message fills", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const { time, network } = cluster;
  const old = await cluster.topic("old", { replicas: [1] });
  const live = await cluster.topic("live", { replicas: [1, 2] });
  for (let i = 0; i < 6; i++) await cluster.at(1).produce(old, ["x".repeat(catchUpChunkBytes)]);
  network.hasBackpressure = true;
  new Mover(cluster).start(old, [1, 2]);
  await time.advance(200);
  for (let i = 0; i < 8; i++) {
    const sent = cluster.at(1).send(live, ["a"]);
    for (let drains = 0; drains < 2; drains++) {
      cluster.at(1).send(live, ["b"]);
      await time.advance(10);
      network.drain();
      await time.advance(10);
    }
    expect(sent.responses).toMatchObject([{ baseOffset: 3 * i }]);
  }
  expect(cluster.state(old).isr).toEqual([1, 2]);
});
