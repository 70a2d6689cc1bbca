import { expect, test } from "vitest";
import { SordiniError } from "../../src/index.ts";
import { type Lock, outcomes, PartitionLocks } from "../../src/queue/locks.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

const first = { deliveryCount: 1, recordToken: 1 };
const accepted = [{ outcome: outcomes.accept }];

function setUp({ isSordini = true } = {}) {
  const lost: number[] = [];
  const time = { nowMs: 0 };
  const runtime = systemRuntime({ connectTimeoutMs: 1 });
  const locks = new PartitionLocks({
    runtime: { ...runtime, clock: { ...runtime.clock, monotonicMs: () => time.nowMs } },
    topicPartition: { topic: "jobs", partition: 0 },
    isSordini,
    onLost: (each) => lost.push(...each.map(({ offset }) => offset)),
  });
  const acquire = (offset: number, delivery = first) => locks.acquire(offset, delivery, 0) as Lock;
  return { locks, lost, time, acquire };
}

test("on Kafka, one stale lock loses neither its own success nor those sent with it", () => {
  const { locks, lost, acquire } = setUp({ isSordini: false });
  for (const offset of [2, 0, 1]) locks.settle(acquire(offset), outcomes.accept);
  const stale = new SordiniError("INVALID_RECORD_STATE", "The lock has expired");
  while (locks.hasDue) {
    const sent = locks.takeDue();
    expect(sent.batches).toHaveLength(1);
    if (sent.batches[0]?.locks.some(({ offset }) => offset === 1)) locks.refuse(sent, stale);
    else locks.confirm(sent, 0);
  }
  expect({ lost, isEmpty: locks.isEmpty }).toEqual({ lost: [1], isEmpty: true });
  expect(acquire(1)).toBeNull();
  expect(locks.takeDue().batches).toMatchObject(accepted);
});

test("a result does not wait for the response to its job's renewal", () => {
  const { locks, acquire } = setUp();
  const lock = acquire(0);
  locks.renew();
  const renewed = locks.takeDue();
  locks.settle(lock, outcomes.accept);
  expect(locks.takeDue().batches).toMatchObject(accepted);
  locks.confirm(renewed, 10);
  expect(locks).toMatchObject({ hasDue: false, isEmpty: false });
});

test("on Kafka, a job that ends during its renewal is acknowledged afterwards", () => {
  const { locks, acquire } = setUp({ isSordini: false });
  const lock = acquire(0);
  locks.renew();
  const renewed = locks.takeDue();
  locks.settle(lock, outcomes.accept);
  expect(locks.hasDue).toBe(false);
  locks.confirm(renewed, 10);
  expect(locks.takeDue().batches).toMatchObject(accepted);
});

test("the result of a job does not acknowledge another job at its offset", () => {
  const { locks, lost, acquire } = setUp();
  const earlier = acquire(0);
  acquire(0, { ...first, recordToken: 2 });
  locks.settle(earlier, outcomes.accept);
  expect({ lost, hasDue: locks.hasDue }).toEqual({ lost: [0], hasDue: false });
});

test("a running job takes over a further delivery, whatever its earlier renewal returns", () => {
  const { locks, lost, acquire } = setUp();
  acquire(0);
  locks.renew();
  const renewed = locks.takeDue();
  expect(acquire(0, { ...first, deliveryCount: 2 })).toBeNull();
  locks.confirm(renewed, 0, [{ firstOffset: 0, lastOffset: 0 }]);
  expect(lost).toEqual([]);
});

test("only a success is reported after a stale renewal", () => {
  const { locks, acquire } = setUp();
  const [succeeded, failed] = [acquire(0), acquire(1)];
  locks.renew();
  locks.confirm(locks.takeDue(), 0, [{ firstOffset: 0, lastOffset: 1 }]);
  locks.settle(succeeded, outcomes.accept);
  locks.settle(failed, outcomes.unstarted);
  expect(locks.takeDue().batches).toMatchObject(accepted);
});

test.each([
  { afterMs: 5_000, delayMs: 60_000 },
  { afterMs: 10_000, delayMs: undefined },
])("$afterMs ms after a block, a renewal asks for $delayMs ms more", ({ afterMs, delayMs }) => {
  const { locks, time, acquire } = setUp();
  locks.durationMs = 30_000;
  acquire(0);
  locks.snapshot(60_000);
  time.nowMs += afterMs;
  locks.renew();
  expect(locks.takeDue().batches.map(({ outcome }) => outcome.delayMs)).toEqual([delayMs]);
});
