import { expect, test } from "vitest";
import { SordiniError } from "../../src/index.ts";
import { outcomes, PartitionLocks, toBatches } from "../../src/queue/locks.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

function setUp() {
  const lost: number[] = [];
  const locks = new PartitionLocks({
    runtime: systemRuntime({ connectTimeoutMs: 1 }),
    topicPartition: { topic: "jobs", partition: 0 },
    onLost: (each) => lost.push(...each.map(({ offset }) => offset)),
  });
  const acquire = (offset: number) => locks.acquire(offset, { attempt: 1, sinceMs: 0 });
  return { locks, lost, acquire };
}

test("one stale lock does not lose the acknowledgements that were sent with it", () => {
  const { locks, lost, acquire } = setUp();
  for (const offset of [2, 0, 1]) locks.settle(acquire(offset), outcomes.accept);
  const stale = new SordiniError("INVALID_RECORD_STATE", "The lock has expired");
  while (locks.hasDue) {
    const sent = locks.takeDue();
    expect(toBatches(sent)).toHaveLength(1);
    if (sent.some(({ offset }) => offset === 1)) locks.refuse(sent, stale);
    else locks.confirm(sent, 0);
  }
  expect({ lost, isEmpty: locks.isEmpty }).toEqual({ lost: [1], isEmpty: true });
});

test("a job that ends during its renewal is acknowledged afterwards", () => {
  const { locks, acquire } = setUp();
  const lock = acquire(0);
  locks.maintain({ nowMs: 10, durationMs: 30 });
  const renewed = locks.takeDue();
  locks.settle(lock, outcomes.accept);
  expect(locks.hasDue).toBe(false);
  locks.confirm(renewed, 10);
  expect(toBatches(locks.takeDue())).toMatchObject([{ acknowledgeTypes: [outcomes.accept.type] }]);
});

test("the result of an earlier delivery does not acknowledge a later one", () => {
  const { locks, lost, acquire } = setUp();
  const earlier = acquire(0);
  acquire(0);
  locks.settle(earlier, outcomes.accept);
  expect({ lost, hasDue: locks.hasDue }).toEqual({ lost: [0], hasDue: false });
});
