import { describe, expect, test } from "vitest";
import { Budget, createLease } from "../src/index.ts";

function waitFor(budget: Budget, client: string): string[] {
  const calls: string[] = [];
  budget.onceAvailable(client, () => calls.push(client));
  return calls;
}

test("a waiter is called once, when its client has capacity", () => {
  const budget = new Budget({ total: 100, perClient: 10 });
  expect(waitFor(budget, "a")).toEqual(["a"]);
  budget.acquire("a", 12);
  const later = waitFor(budget, "a");
  budget.release("a", 1);
  expect([budget.hasCapacity("a"), later]).toEqual([false, []]);
  budget.release("a", 2);
  budget.release("a", 2);
  expect([budget.hasCapacity("a"), later]).toEqual([true, ["a"]]);
  expect(() => budget.release("a", 8)).toThrow("released more than it had acquired");
  expect(() => budget.acquire("a", 0.1)).toThrow("non-negative integers");
});

test("a client that exceeds its portion does not block the others", () => {
  const budget = new Budget({ total: 100, perClient: 10 });
  budget.acquire("greedy", 50);
  budget.acquire("modest", 5);
  expect([budget.hasCapacity("greedy"), budget.hasCapacity("modest")]).toEqual([false, true]);
});

test.each([
  { reserved: 0, expected: [false, false, true] },
  { reserved: 9, expected: [true, false, true] },
])("a full budget admits only clients that use at most $reserved", ({ reserved, expected }) => {
  const budget = new Budget({ total: 20, perClient: 15, reserved });
  budget.acquire("a", 9);
  budget.acquire("b", 11);
  expect(["a", "b", "new"].map((client) => budget.hasCapacity(client))).toEqual(expected);
});

test("other clients are woken once usage is well below the total", () => {
  const budget = new Budget({ total: 20 });
  budget.acquire("a", 18);
  budget.acquire("b", 4);
  const calls = waitFor(budget, "b");
  budget.release("a", 4);
  expect([budget.hasCapacity("b"), calls]).toEqual([true, []]);
  budget.release("a", 4);
  expect(calls).toEqual(["b"]);
});

describe("eviction", () => {
  function setUp() {
    const time = { nowMs: 0, monotonicMs: () => time.nowMs };
    const stall = { clock: time, timeoutMs: 1000 };
    const eviction = { subject: "Buffers", total: 100, perClient: 60, stall };
    const budget = new Budget({ total: 50, eviction });
    const evicted: string[] = [];
    const open = (client: string, name: string, bytes: number) => {
      const lease = createLease(client, (reason) => {
        evicted.push(`${name}: ${reason}`);
        budget.resize(lease, 0);
      });
      budget.resize(lease, bytes);
      return lease;
    };
    return { time, budget, evicted, open };
  }

  test("a client over its hard limit loses its largest lease, not its latest", () => {
    const { budget, evicted, open } = setUp();
    open("a", "large", 50);
    open("a", "small", 11);
    expect(evicted).toEqual(["large: Buffers exceed 60 bytes on this connection"]);
    expect(budget.used).toBe(11);
  });

  test("over the total hard limit, the largest client is evicted", () => {
    const { evicted, open } = setUp();
    open("a", "a", 48);
    open("b", "b", 50);
    open("c", "c", 5);
    expect(evicted).toEqual(["b: Buffers exceed 100 bytes on all connections"]);
  });

  test("a lease is stalled unless it has released something recently", () => {
    const { time, budget, evicted, open } = setUp();
    const growing = open("a", "growing", 10);
    const draining = open("a", "draining", 10);
    time.nowMs = 900;
    budget.resize(growing, 11);
    budget.resize(draining, 9);
    time.nowMs = 1100;
    budget.evictStalled();
    expect(evicted).toEqual(["growing: Buffers made no progress for 1000 ms"]);
  });
});
