import { expect, onTestFinished, test, vi } from "vitest";
import { BoundedWorker, type WorkerLimits } from "../src/index.ts";
import { memoryLimitsOf } from "../src/worker/memory-limits.ts";
import type { ExampleFunctions } from "./example-worker.ts";

const module = new URL("./example-worker.ts", import.meta.url);

function start(limits: Partial<WorkerLimits> = {}) {
  const worker = new BoundedWorker<ExampleFunctions>(module, { deadlineMs: 30_000, ...limits });
  onTestFinished(() => worker.close());
  return worker;
}

test("a call that overruns its deadline fails, and the next call gets a new thread", async () => {
  const worker = start({ deadlineMs: 300 });
  const results = [worker.call("match", `${"a".repeat(100)}!`), worker.call("match", "aa")];
  expect(await Promise.all(results)).toEqual([
    { ok: false, reason: "deadline", message: "The work took longer than 300 ms" },
    { ok: true, value: true },
  ]);
});

test("loading does not count towards the deadline", async () => {
  expect(await start({ deadlineMs: 300 }).call("load", 400)).toEqual({ ok: true, value: "loaded" });
});

test("a stack overflow, a full heap and an exit fail only their own call", async () => {
  const worker = start({ heapMiB: 32 });
  expect(await worker.call("overflowStack", undefined)).toMatchObject({ reason: "threw" });
  expect(await worker.call("exhaustHeap", undefined)).toMatchObject({ reason: "memory" });
  expect(await worker.call("joinHugeString", undefined)).toMatchObject({ reason: "memory" });
  expect(await worker.call("exit", undefined)).toMatchObject({ reason: "unavailable" });
  expect(await worker.call("match", "a")).toEqual({ ok: true, value: true });
});

test("buffers outside the heap are limited too", async () => {
  const result = await start({ heapMiB: 32 }).call("fillBuffers", undefined);
  expect(result).toMatchObject({ reason: "memory" });
});

test("the process inherits no secrets, and cannot return a huge result", async () => {
  vi.stubEnv("KAFKA_SSL_KEY_PASSWORD", "secret");
  onTestFinished(() => void vi.unstubAllEnvs());
  const worker = start({ heapMiB: 64 });
  expect(await worker.call("variable", "KAFKA_SSL_KEY_PASSWORD")).toEqual({ ok: true });
  const message = "The result is larger than 8 MiB";
  expect(await worker.call("repeat", 9 << 20)).toEqual({ ok: false, reason: "threw", message });
});

test("the process leaves half of a small container to its parent", () => {
  expect(memoryLimitsOf(512, 256 << 20)).toEqual({ heapMiB: 64, growthMiB: 128, resultMiB: 8 });
  expect(memoryLimitsOf(256, 2 ** 33)).toEqual({ heapMiB: 256, growthMiB: 768, resultMiB: 32 });
});

test("a full queue refuses calls, and closing fails those that wait", async () => {
  const worker = start({ queuedMax: 1 });
  const accepted = [worker.call("match", "a"), worker.call("match", "a")];
  expect(await worker.call("match", "a")).toHaveProperty(
    "message",
    expect.stringContaining("Too many"),
  );
  await worker.close();
  const closed = { ok: false, reason: "unavailable", message: "The worker thread was closed" };
  expect(await Promise.all([...accepted, worker.call("match", "a")])).toEqual([
    closed,
    closed,
    closed,
  ]);
});

test("calls share a thread until it is idle", async () => {
  const worker = start({ idleMs: 1 });
  const first = await worker.call("processId", undefined);
  expect(await worker.call("processId", undefined)).toEqual(first);
  await expect
    .poll(() => worker.call("processId", undefined), { timeout: 20_000 })
    .not.toEqual(first);
});

test("an idle thread does not keep the process alive", async () => {
  const handles = () => process.getActiveResourcesInfo().filter((h) => /Process|Pipe/.test(h));
  // The handle of the previous test's process may still be closing.
  await expect.poll(handles).not.toContain("ProcessWrap");
  const before = handles();
  await start().call("match", "a");
  expect(handles()).toEqual(before);
});

test("a module that cannot be loaded makes the worker unavailable", async () => {
  const missing = new URL("missing.ts", module);
  const worker = new BoundedWorker<ExampleFunctions>(missing, { deadlineMs: 1 });
  onTestFinished(() => worker.close());
  expect(await worker.call("match", "a")).toMatchObject({ reason: "unavailable" });
});
