import { Prng, isFailure } from "@sordini/base";
import { emptyImage, plan, type QuotaEntity, partsOfEntity } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import type { Caller } from "../src/admission/caller.ts";
import { BucketTable, limitOf } from "../src/quotas/bucket-table.ts";
import { ClientQuotas } from "../src/quotas/client-quotas.ts";
import { RequestTimer } from "../src/quotas/request-timer.ts";
import { Throttle } from "../src/quotas/throttle.ts";
import { TokenBucket } from "../src/quotas/token-bucket.ts";
import { callerAt } from "./client.ts";
import { VirtualTime } from "./virtual-time.ts";

const key = "producer_byte_rate";

describe("a token bucket", () => {
  const newBucket = () => new TokenBucket(100, { burstMs: 1_000 });

  test("allows one burst, however long it was idle, and then goes into debt", () => {
    const bucket = newBucket();
    bucket.take(100, 60_000);
    expect(bucket.debtMs(60_000)).toBe(0);
    bucket.take(250, 60_000);
    expect([60_000, 62_000, 62_500].map((nowMs) => bucket.debtMs(nowMs))).toEqual([2_500, 500, 0]);
    expect([63_499, 63_501].map((nowMs) => bucket.isFull(nowMs))).toEqual([false, true]);
  });

  test("repays its debt sooner at a higher rate, and no later at a lower one", () => {
    const bucket = newBucket();
    bucket.take(1_100, 0);
    bucket.setRate(1, 0);
    expect(bucket.debtMs(0)).toBe(10_000);
    bucket.setRate(5.5, 0);
    expect(bucket.debtMs(0)).toBe(1_000);
  });

  test("forgives debt beyond its limit", () => {
    const bucket = new TokenBucket(100, { burstMs: 1_000, debtMsMax: 2_000 });
    bucket.take(1_000_000, 0);
    expect(bucket.debtMs(0)).toBe(2_000);
  });
});

test("a full table keeps every debt, and makes each user's new client ids share a bucket", () => {
  const table = new BucketTable(2);
  const bucketOf = (user: string, clientId: string, nowMs: number) => {
    const entity = { user: null, "client-id": null };
    const sharedBy = { user, "client-id": clientId };
    return table.bucketOf(limitOf(key, { entity, sharedBy, value: 100 }), nowMs);
  };
  bucketOf("mallory", "debtor", 0).take(10_100, 0);
  for (let id = 0; id < 101; id++) bucketOf("mallory", String(id), 0).take(2, 0);
  expect(table.size).toBe(3);
  expect(bucketOf("mallory", "another", 0).debtMs(0)).toBe(1_000);
  expect(bucketOf("alice", "new", 0).debtMs(0)).toBe(0);
  bucketOf("alice", "later", 5_000);
  expect(table.size).toBe(2);
  expect(bucketOf("mallory", "debtor", 5_000).debtMs(5_000)).toBe(95_000);
});

/** The quotas of one broker, with metadata that the test changes directly. */
class TestQuotas {
  readonly time = new VirtualTime();
  connectionRate = 2 ** 31 - 1;
  readonly #view = {
    image: emptyImage,
    setting: () => this.connectionRate as never,
  };
  readonly quotas = new ClientQuotas({ view: this.#view, clock: this.time, timers: this.time });

  set(entity: QuotaEntity, key: string, value: number | null): void {
    const changes = [{ key, value: value?.toString() ?? null }];
    const alterations = [{ entity: partsOfEntity(entity), changes }];
    const command = { kind: "alterClientQuotas", alterations, validateOnly: false } as const;
    const planned = plan(this.#view.image, command, { rng: new Prng(1), staticConfigs: new Map() });
    if (isFailure(planned)) throw new Error(planned.message);
    this.#view.image = planned.image;
    this.quotas.onMetadata();
  }

  /** Opens a connection and charges it. */
  charge(caller: Caller, bytes: number): Throttle {
    const throttle = new Throttle();
    this.quotas.accountOf({ caller, throttle }, key)?.charge(bytes);
    return throttle;
  }
}

const alice = (clientId: string): Caller => ({
  ...callerAt(`${clientId}:1`),
  principal: "User:alice",
  clientId,
});

describe("client quotas", () => {
  test("a debt follows its user to other client ids and connections", () => {
    const broker = new TestQuotas();
    broker.set({ user: null }, key, 100);
    expect(broker.charge(alice("a"), 300).remainingMs).toBe(2_000);
    expect(broker.charge(alice("b"), 0).remainingMs).toBe(2_000);
    expect(broker.charge(callerAt("other:1"), 100).isActive).toBe(false);
  });

  test("a connection counts as throttled while in debt, and for at least 5 s", async () => {
    const broker = new TestQuotas();
    broker.set({ user: "alice" }, key, 100);
    const throttledBy = () => ["a:1", "b:1", "c:1"].map((id) => broker.quotas.throttledBy(id));
    broker.charge(alice("a"), 100);
    const short = broker.charge(alice("b"), 100);
    await broker.time.until(() => !short.isActive, 1_100);
    expect(throttledBy()).toEqual([null, key, null]);

    const long = broker.charge(alice("c"), 2_000);
    let isLater = false;
    broker.time.after(10_000, () => (isLater = true));
    await broker.time.until(() => isLater, 10_100);
    expect(throttledBy()[2]).toBe(key);
    await broker.time.until(() => !long.isActive, 11_000);
    expect(throttledBy()).toEqual([null, null, null]);
  });

  test("a connection that has waited is served once despite new debt", async () => {
    const broker = new TestQuotas();
    broker.set({ user: "alice" }, key, 100);
    const throttle = broker.charge(alice("a"), 200);
    broker.charge(alice("b"), 10_000);
    await broker.time.until(() => !throttle.isActive, 1_100);
    const account = broker.quotas.accountOf({ caller: alice("a"), throttle }, key);
    expect(account?.pauseIfInDebt()).toBe(false);
    account?.charge(1);
    expect(throttle.remainingMs).toBeGreaterThan(99_000);
  });

  test.each([
    ["removing", null],
    ["raising", 1_000_000],
  ])("S20: %s a quota ends a pause at once", async (_, value) => {
    const broker = new TestQuotas();
    broker.set({ user: "alice" }, key, 1);
    let isOver = false;
    broker.charge(alice("a"), 1_000_000).onceOver(() => (isOver = true));
    broker.set({ user: "alice" }, key, value);
    expect(isOver).toBe(false);
    await broker.time.until(() => isOver, 10);
  });

  test("request time counts the handler's work, and pauses for at most a second", () => {
    const broker = new TestQuotas();
    broker.set({ user: "alice" }, "request_percentage", 10);
    const throttle = new Throttle();
    const account = broker.quotas.accountOf({ caller: alice("a"), throttle }, "request_percentage");
    if (account === null) throw new Error("The quota does not apply");
    let nowMs = 0;
    const clock = { monotonicMs: () => nowMs, wallMs: () => 0 };
    const timer = new RequestTimer(account, { clock, timers: broker.time });
    nowMs += 5_000;
    timer.measure(() => (nowMs += 149.95));
    expect(throttle.remainingMs).toBe(500);
    timer.measure(() => (nowMs += 5_000));
    expect(throttle.remainingMs).toBe(1_000);
  });

  test("an address over its connection rate does not use up the rate of the broker", () => {
    const broker = new TestQuotas();
    broker.connectionRate = 2;
    broker.set({ ip: "10.0.0.1" }, "connection_creation_rate", 1);
    const connect = (host: string) =>
      Array.from({ length: 11 }, () => broker.quotas.admitConnection(host)).slice(9);
    expect(connect("::ffff:10.0.0.1")).toEqual([null, "connection_creation_rate"]);
    expect(connect("10.0.0.2")).toEqual([null, "max.connection.creation.rate"]);
  });
});
