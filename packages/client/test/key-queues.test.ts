import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type KeyedTask, KeyQueues } from "../src/run/key-queues.ts";

interface Task extends KeyedTask {
  readonly offset: number;
}

/** Uses the queues as `Backlog` does, for records with the given keys. */
class Partition {
  readonly queues = new KeyQueues<Task>();
  readonly #keys: readonly (string | null)[];
  #nextOffset = 0;

  constructor(keys: Iterable<string | null>) {
    this.#keys = [...keys];
  }

  take(): Task | null {
    return this.queues.take(this.queues.wantsNewTask ? this.#readOn() : null);
  }

  readAhead(): void {
    const task = this.queues.hasReady ? null : this.#readOn();
    if (task !== null) this.queues.keepReady(task);
  }

  hold(task: Task): number[] {
    task.work.isHeld = true;
    return Array.from(this.queues.hold(task.orderKey), ({ offset }) => offset);
  }

  /** Runs the remaining tasks one at a time, and returns their offsets. */
  finish(): number[] {
    const offsets = [];
    for (let task = this.take(); task !== null; task = this.take()) {
      offsets.push(task.offset);
      this.queues.end(task);
    }
    return offsets;
  }

  #readOn(): Task | null {
    while (this.#nextOffset < this.#keys.length) {
      const offset = this.#nextOffset++;
      const orderKey = this.#keys[offset] ?? null;
      const task = { offset, orderKey, work: { isHeld: this.queues.isHeld(orderKey) } };
      if (this.queues.admit(task)) return task;
    }
    return null;
  }
}

test("a task waits for the earlier task of its key, and one without a key waits for none", () => {
  const partition = new Partition(["a", "a", null, null, "b"]);
  const started = Array.from({ length: 5 }, () => partition.take());
  expect(started.map((task) => task?.offset)).toEqual([0, 2, 3, 4, undefined]);
  partition.queues.end(started[0]!);
  expect(partition.take()?.offset).toBe(1);
});

test("a key is held until its last task ends, and its waiting tasks are returned once", () => {
  const partition = new Partition("aaab");
  const { queues } = partition;
  const first = partition.take()!;
  queues.end(partition.take()!);
  expect(partition.hold(first)).toEqual([1, 2]);
  expect(partition.hold(first)).toEqual([]);
  queues.end(first);
  queues.end(partition.take()!);
  expect([queues.isHeld("a"), queues.isHeld("b")]).toEqual([true, false]);
  expect(partition.finish()).toEqual([2]);
  expect(queues.hasHeldKeys).toBe(false);
});

test("a key that catches up alternates with the other keys", () => {
  const partition = new Partition("aaaabcde");
  const first = partition.take()!;
  partition.hold(first);
  partition.readAhead();
  partition.queues.end(first);
  expect(partition.finish()).toEqual([1, 4, 2, 5, 3, 6, 7]);
});

const steps = fc.array(
  fc.tuple(fc.constantFrom("take", "readAhead", "slow", "fail", "retry", "end"), fc.nat()),
  { maxLength: 200, size: "max" },
);
const keyLists = fc.array(fc.constantFrom("a", "b", "c", null), { maxLength: 40, size: "max" });

test("every task ends once and in the order of its key, whatever fails or is slow", async () => {
  await fc.assert(
    fc.property(keyLists, steps, (keys, actions) => {
      const partition = new Partition(keys);
      const { queues } = partition;
      const running: Task[] = [];
      const failed: Task[] = [];
      const ended: number[] = [];
      const remove = (tasks: Task[], index: number) => tasks.splice(index % tasks.length, 1)[0];
      for (const [action, index] of actions) {
        if (action === "readAhead") {
          partition.readAhead();
        } else if (action === "take") {
          const task = partition.take();
          if (task !== null) running.push(task);
        } else if (action === "retry") {
          const task = remove(failed, index);
          if (task !== undefined) queues.retry(task);
        } else if (action === "slow") {
          const task = running[index % running.length];
          if (task !== undefined) partition.hold(task);
        } else if (action === "fail" && running.length > 0) {
          const task = remove(running, index)!;
          partition.hold(task);
          queues.postpone(task);
          failed.push(task);
        } else if (running.length > 0) {
          const task = remove(running, index)!;
          queues.end(task);
          ended.push(task.offset);
        }
        const busyKeys = [...running, ...failed].flatMap(({ orderKey }) => orderKey ?? []);
        expect(new Set(busyKeys).size).toBe(busyKeys.length);
        for (const task of failed) {
          expect(queues.postponed.has(task)).toBe(true);
          expect(queues.isHeld(task.orderKey)).toBe(task.orderKey !== null);
        }
      }
      for (const task of running) queues.end(task);
      for (const task of failed) queues.retry(task);
      ended.push(...running.map(({ offset }) => offset), ...partition.finish());

      const offsets = [...keys.keys()];
      expect(ended.toSorted((a, b) => a - b)).toEqual(offsets);
      for (const key of ["a", "b", "c"]) {
        const hasKey = (offset: number) => keys[offset] === key;
        expect(ended.filter(hasKey)).toEqual(offsets.filter(hasKey));
      }
      expect([queues.isEmpty, queues.hasHeldKeys, queues.postponed.size]).toEqual([true, false, 0]);
    }),
  );
});
