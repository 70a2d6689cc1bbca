import { Budget } from "@sordini/base";
import { expect, test } from "vitest";
import { clientFraction, pendingEntriesMax } from "../src/limits.ts";
import {
  admitCommand,
  brokerCommandLimits,
  type CommandLimits,
} from "../src/admission/admin-commands.ts";
import { createLargeRequestLimits } from "../src/admission/large-requests.ts";

const done = {};
const never = () => new Promise<never>(() => {});

function pending(command: object, caller: string, timeoutMs = 60_000) {
  return { command, caller, timeoutMs };
}

function newLimits(): CommandLimits {
  const clock = { monotonicMs: () => performance.now(), wallMs: () => 0 };
  const after = (delayMs: number, callback: () => void) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  };
  const timers = { after, soon: (callback: () => void) => void setImmediate(callback) };
  return brokerCommandLimits(createLargeRequestLimits({ clock, timers }, 1));
}

test("a connection with too many commands in flight is throttled, and others are not", async () => {
  const limits = newLimits();
  const names = Array.from({ length: 1000 }, (_, index) => `t${index}`);
  for (let cost = 0; cost < pendingEntriesMax * clientFraction; cost += 1000) {
    void admitCommand(limits, pending({ names }, "greedy"), never);
  }
  expect(await admitCommand(limits, pending({}, "greedy"), never)).toMatchObject({
    error: "THROTTLING_QUOTA_EXCEEDED",
    message: expect.stringContaining("waiting for the active controller"),
  });
  expect(await admitCommand(limits, pending({}, "modest"), async () => done)).toBe(done);
});

test("a command releases its budget whether it succeeds or fails", async () => {
  const limits = { budget: new Budget({ total: 20 }), largeCommands: null };
  await admitCommand(limits, pending({}, "a"), async () => done);
  const failed = admitCommand(limits, pending({}, "a"), () => Promise.reject(new Error("refused")));
  await expect(failed).rejects.toThrow("refused");
  expect(await admitCommand(limits, pending({}, "a"), async () => done)).toBe(done);
});

test("large commands are forwarded one at a time, and small ones do not wait", async () => {
  const limits = newLimits();
  const topics = [{ name: "large", partitions: 10_000 }];
  let [started, most] = [0, 0];
  const submit = async (): Promise<object> => {
    started += 1;
    most = Math.max(most, started);
    await new Promise((resolve) => setTimeout(resolve, 5));
    started -= 1;
    return done;
  };
  const large = ["a", "b", "a"].map((caller) =>
    admitCommand(limits, pending({ topics }, caller), submit),
  );
  const small = { topics: [{ name: "x" }] };
  expect(await admitCommand(limits, pending(small, "a"), async () => done)).toBe(done);
  await Promise.all(large);
  expect(most).toBe(1);
});

test("the queue time of a large command counts against its timeout", async () => {
  const limits = newLimits();
  const topics = [{ name: "large", partitions: 10_000 }];
  const { promise: found, resolve: onFound } = Promise.withResolvers<object>();
  const first = admitCommand(limits, pending({ topics }, "first"), () => found);
  let started = 0;
  const late = admitCommand(limits, pending({ topics }, "late", 20), async () => {
    started += 1;
    return done;
  });
  expect(await late).toMatchObject({
    error: "REQUEST_TIMED_OUT",
    message: expect.stringContaining("behind other large requests for 20 ms"),
  });
  const next = admitCommand(limits, pending({ topics }, "next", 10_000), async (leftMs) => [
    leftMs,
  ]);
  await new Promise((resolve) => setTimeout(resolve, 20));
  onFound(done);
  expect(await first).toBe(done);
  const [leftMs] = (await next) as number[];
  expect(leftMs).toBeLessThan(10_000 - 10);
  expect(started).toBe(0);
});

test("an invalid partition count is left for the controller to reject", async () => {
  const limits = newLimits();
  const topics = [1.5, Number.NaN, -1, Infinity].map((partitions) => ({ partitions }));
  expect(await admitCommand(limits, pending({ topics }, "a"), async () => done)).toBe(done);
  expect(limits.budget.usedBy("a")).toBe(0);
});
