import { expect, test } from "vitest";
import { CommandsUnderWay } from "../src/admission/commands-under-way.ts";
import { WideWork } from "../src/admission/wide-work.ts";
import { commandCostPerCallerMax } from "../src/limits.ts";

const done = {};
const never = () => new Promise<never>(() => {});

const of = (caller: string, timeoutMs = 60_000) => ({ caller, timeoutMs });

function wideWork(): WideWork {
  const clock = { monotonicMs: () => performance.now(), wallMs: () => 0 };
  const after = (delayMs: number, callback: () => void) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  };
  const timers = { after, soon: (callback: () => void) => void setImmediate(callback) };
  return new WideWork({ clock, timers, atOnceMax: 1 });
}

test("what waits for the controller is bounded, a caller and in all", async () => {
  const commands = new CommandsUnderWay();
  const names = Array.from({ length: 1000 }, (_, index) => `t${index}`);
  for (let cost = 0; cost < commandCostPerCallerMax; cost += 1000) {
    void commands.run({ names }, of("greedy"), never);
  }
  expect(await commands.run({}, of("greedy"), never)).toMatchObject({
    error: "THROTTLING_QUOTA_EXCEEDED",
    message: expect.stringContaining("wait for the active controller"),
  });
  expect(await commands.run({}, of("modest"), async () => done)).toBe(done);
});

test("room is given back, whether the command succeeded or not", async () => {
  const commands = new CommandsUnderWay({ callerMax: 20 });
  await commands.run({}, of("a"), async () => done);
  const failed = commands.run({}, of("a"), () => Promise.reject(new Error("refused")));
  await expect(failed).rejects.toThrow("refused");
  expect(await commands.run({}, of("a"), async () => done)).toBe(done);
});

test("one wide command is at the controller at a time, narrow ones pass", async () => {
  const commands = new CommandsUnderWay({ wide: wideWork() });
  const topics = [{ name: "wide", partitions: 10_000 }];
  let [begun, most] = [0, 0];
  const submit = async (): Promise<object> => {
    begun += 1;
    most = Math.max(most, begun);
    await new Promise((resolve) => setTimeout(resolve, 5));
    begun -= 1;
    return done;
  };
  const wide = ["a", "b", "a"].map((caller) => commands.run({ topics }, of(caller), submit));
  const narrow = { topics: [{ name: "x" }] };
  expect(await commands.run(narrow, of("a"), async () => done)).toBe(done);
  await Promise.all(wide);
  expect(most).toBe(1);
});

test("a wide command has no more time than it asked for, whoever is before it", async () => {
  const commands = new CommandsUnderWay({ wide: wideWork() });
  const topics = [{ name: "wide", partitions: 10_000 }];
  const { promise: found, resolve: onFound } = Promise.withResolvers<object>();
  const first = commands.run({ topics }, of("first"), () => found); // no controller is there yet
  let begun = 0;
  const late = commands.run({ topics }, of("late", 20), async () => {
    begun += 1;
    return done;
  });
  expect(await late).toMatchObject({
    error: "REQUEST_TIMED_OUT",
    message: expect.stringContaining("all of its 20 ms: it was not begun"),
  });
  const next = commands.run({ topics }, of("next", 10_000), async (leftMs) => [leftMs]);
  await new Promise((resolve) => setTimeout(resolve, 20));
  onFound(done);
  expect(await first).toBe(done);
  const [leftMs] = (await next) as number[];
  expect(leftMs).toBeLessThan(10_000 - 10);
  expect(begun).toBe(0);
});
