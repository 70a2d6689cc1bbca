import { expect, test } from "vitest";
import {
  type ClusterEvent,
  type EventCursor,
  EventLog,
  eventsKeptPerTypeMax,
  eventWindowMs,
  firstSummaryDelayMs,
  listedPerSubjectMax,
  type RecordedEvent,
  restrictEvent,
} from "../src/index.ts";

/** An event log with virtual time. */
class Node {
  nowMs: number;
  readonly lines: string[] = [];
  readonly timers = new Set<{ readonly atMs: number; readonly callback: () => void }>();
  readonly log: EventLog;

  constructor(startedAtMs = 0) {
    this.nowMs = startedAtMs;
    const write = (message: string) => void this.lines.push(message);
    this.log = new EventLog({
      nodeId: 1,
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      timers: {
        after: (delayMs, callback) => {
          const timer = { atMs: this.nowMs + delayMs, callback };
          this.timers.add(timer);
          return { cancel: () => void this.timers.delete(timer) };
        },
      },
      log: { debug: write, info: write, warn: write, error: write },
    });
  }

  pass(forMs: number): void {
    this.nowMs += forMs;
    for (const timer of this.timers) {
      if (timer.atMs <= this.nowMs && this.timers.delete(timer)) timer.callback();
    }
  }

  read(after: EventCursor | null = null, entriesMax = 100_000) {
    return this.log.read({ after, sinceMs: 0, entriesMax });
  }
}

function election(topic: string, cause = "broker 2 was fenced"): ClusterEvent {
  return { type: "leader.changed", topic, cause, message: `${topic} has a new leader` };
}

function rebalance(group: string): ClusterEvent {
  return { type: "group.rebalancing", group, message: `${group} is rebalancing` };
}

test("a lone event is logged and kept at once, without a timer", () => {
  const node = new Node(5);
  node.log.record(election("orders"));
  expect(node.lines).toEqual(["orders has a new leader"]);
  expect(node.read().events).toMatchObject([{ nodeId: 1, timeMs: 5, level: "info", count: 1 }]);
  expect(node.timers.size).toBe(0);
});

test("5,000 leader changes become three examples and one summary", () => {
  const node = new Node();
  for (let i = 0; i < 5_000; i++) node.log.record(election(i < 1_000 ? "orders" : `t${i % 400}`));
  node.pass(firstSummaryDelayMs);
  expect(node.lines.slice(3)).toEqual([
    "4997 more partitions changed their leader because broker 2 was fenced " +
      "(997 in orders, 10 in t200, 10 in t201, 3980 elsewhere)",
  ]);
});

test.each([
  { brokers: [2, 2, 2, 2, 2, 2], expected: 2 },
  { brokers: [2, 2, 2, 2, 3, 2], expected: undefined },
])("a summary names a broker only if all its events do: $brokers", ({ brokers, expected }) => {
  const node = new Node();
  for (const broker of brokers) node.log.record({ ...election("orders"), broker });
  node.log.flush();
  const summary = node.read().events.at(-1);
  expect([summary?.count, summary?.broker]).toEqual([3, expected]);
});

test("a burst does not delay an event with another cause, or one in the next window", () => {
  const node = new Node();
  for (let i = 0; i < 100; i++) node.log.record(election("orders"));
  node.log.record(election("payments", "broker 3 was fenced"));
  expect(node.lines.at(-1)).toBe("payments has a new leader");
  node.pass(eventWindowMs);
  node.log.record(election("orders"));
  expect(node.lines.at(-1)).toBe("orders has a new leader");
});

test("a rebalance storm is counted in a few lines, and does not hide another group", () => {
  const node = new Node();
  for (let i = 0; i < 5_900; i++) {
    node.log.record(rebalance("storm"));
    node.pass(10);
  }
  node.log.record(rebalance("billing"));
  expect(node.lines.at(-1)).toBe("billing is rebalancing");
  node.log.flush();
  expect(node.timers.size).toBe(0);
  expect(node.lines.length).toBe(listedPerSubjectMax + 1 + 6);
  expect(node.read().events.reduce((sum, { count }) => sum + count, 0)).toBe(5_901);
});

test("a long storm of invented groups evicts only its own type, and readers learn of it", () => {
  const node = new Node();
  node.log.record(election("orders"));
  const { cursor } = node.read();
  for (let i = 0; i < 36_000; i++) {
    node.log.record(rebalance(`group-${i}`));
    node.pass(100);
  }
  expect(node.lines.length).toBeLessThan(60 * 70);
  expect(node.read().events).toHaveLength(eventsKeptPerTypeMax + 1);
  expect(node.read()).toMatchObject({ hasGap: false, events: { 0: { topic: "orders" } } });
  expect(node.read(cursor).hasGap).toBe(true);
});

test("pages return every event once, in order, across types", () => {
  const node = new Node();
  const seen: RecordedEvent[] = [];
  let after: EventCursor | null = null;
  for (let i = 0; i < 20; i++) {
    node.log.record(rebalance(`g${i}`));
    node.log.record(election(`t${i}`, `cause ${i}`));
    for (let hasMore = i % 5 === 4; hasMore;) {
      const page = node.read(after, 3);
      seen.push(...page.events);
      ({ cursor: after, hasMore } = page);
    }
  }
  expect(seen.map(({ message }) => message)).toEqual(node.lines);
});

test("a cursor from before a restart reads the new process from its beginning", () => {
  const [before, after] = [new Node(0), new Node(9)];
  before.log.record(election("old"));
  after.log.record(election("new"));
  const page = after.read(before.read().cursor);
  expect(page).toMatchObject({ hasGap: true, events: [{ topic: "new" }] });
});

test("a restricted summary says nothing about the other topics", () => {
  const node = new Node();
  for (let i = 0; i < 50; i++) node.log.record(election(i < 45 ? "secret" : "orders"));
  node.log.flush();
  const summary = node.read().events.at(-1) as RecordedEvent;
  const restricted = restrictEvent(summary, ({ topic }) => topic === "orders");
  expect(restricted?.count).toBe(5);
  expect(JSON.stringify(restricted)).not.toMatch(/secret|4[27]/);
  expect(restrictEvent(summary, () => false)).toBeNull();
});

test("text from a client is shortened", () => {
  const node = new Node();
  node.log.record(rebalance("x".repeat(30_000)));
  expect(JSON.stringify(node.read().events).length).toBeLessThan(2_500);
});

test("internal topics do not use up the examples, and a topic's filter names each leader", () => {
  const node = new Node();
  for (const topic of ["__consumer_offsets", "payments", "orders"]) {
    for (let partition = 0; partition < 3; partition++) {
      node.log.record({ ...election(topic), partition, broker: partition + 3 });
    }
  }
  node.log.flush();
  const { events } = node.read();
  const topics = events.map(({ topic }) => topic);
  expect(topics).toEqual(["__consumer_offsets", "payments", "payments", "payments", undefined]);
  const summary = restrictEvent(events.at(-1)!, ({ topic }) => topic === "orders");
  expect(summary?.message).toBe(
    "3 more partitions changed their leader because broker 2 was fenced (orders-0 is led by " +
      "broker 3, orders-1 is led by broker 4, orders-2 is led by broker 5)",
  );
});

test("a summary keeps a bounded number of partitions, and counts the others", () => {
  const node = new Node();
  for (let partition = 0; partition < 5_000; partition++) {
    node.log.record({ ...election("orders"), partition, broker: 1 });
  }
  node.log.flush();
  expect(node.lines.at(-1)).toMatch(/orders-34 is led by broker 1, 4965 more in orders\)$/);
});
