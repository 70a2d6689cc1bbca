import { FairScheduler } from "@sordini/base";
import { expect, test } from "vitest";
import type { ProduceRequest } from "../src/api.ts";
import { costPerTickMax } from "../src/limits.ts";
import { batchOf } from "./client.ts";
import { VirtualTime } from "./virtual-time.ts";
import { callerAt } from "./client.ts";
import { type ProduceTarget, scheduleProduce } from "../src/produce/produce-slices.ts";

const batch = batchOf(["x"]);

/** Sends requests with one batch per partition, and records what each tick appends. */
class Appends {
  readonly time = new VirtualTime();
  readonly appended: string[] = [];
  readonly perTick: number[] = [];
  readonly completed = new Map<string, number[]>();
  #count = 0;
  readonly #target: ProduceTarget = {
    scheduler: new FairScheduler({ timers: this.time, costPerTick: costPerTickMax }),
    path: { produce: (request, done) => this.#append(request, done) },
  };

  produce(caller: string, partitions: number, first = 0): void {
    const requested = Array.from({ length: partitions }, (_, index) => ({
      topicId: "t",
      partition: first + index,
      leaderEpoch: -1,
      batches: batch,
    }));
    const request = { caller: callerAt(caller), acks: 1, timeoutMs: 1000, partitions: requested };
    const completed = this.completed.get(caller) ?? [];
    this.completed.set(caller, completed);
    scheduleProduce(this.#target, request, (index) => completed.push(first + index));
  }

  #append({ caller, partitions }: ProduceRequest, done: (index: number, result: never) => void) {
    if (this.#count === 0) {
      this.time.soon(() => {
        this.perTick.push(this.#count);
        this.#count = 0;
      });
    }
    this.#count += partitions.length;
    for (const [index, { partition }] of partitions.entries()) {
      this.appended.push(`${caller.address}-${partition}`);
      done(index, {} as never);
    }
  }
}

test("a request that fits into the tick is appended immediately", () => {
  const appends = new Appends();
  appends.produce("a", 3);
  expect(appends.appended).toEqual(["a-0", "a-1", "a-2"]);
});

test("a large request is appended over several ticks, in order", async () => {
  const appends = new Appends();
  appends.produce("a", 2000);
  await appends.time.settle();
  const all = Array.from({ length: 2000 }, (_, index) => index);
  expect(appends.completed.get("a")).toEqual(all);
  expect(Math.max(...appends.perTick)).toBeLessThan(costPerTickMax);
  expect(appends.perTick.length).toBeGreaterThan(2);
});

test("a large request delays only later requests of its own connection", async () => {
  const appends = new Appends();
  appends.produce("large", 5000);
  appends.produce("large", 1, 5000);
  appends.produce("other", 1);
  await appends.time.settle();
  expect(appends.appended.at(-1)).toBe("large-5000");
  expect(appends.appended.indexOf("other-0")).toBeLessThan(1000);
});

test("many small requests are limited per tick like one large request", async () => {
  const appends = new Appends();
  for (let i = 0; i < 3000; i++) appends.produce("a", 1, i);
  expect(appends.appended.length).toBeLessThanOrEqual(costPerTickMax / 2);
  await appends.time.settle();
  expect(appends.appended.length).toBe(3000);
});
