import { createHook } from "node:async_hooks";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { NodeFiles } from "../../src/files/node-files.ts";
import { withBulkThread } from "../../src/files/thread-pool.ts";

test("a sync finds a free thread although hundreds of reads are waiting", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-"));
  const file = await new NodeFiles().open(join(directory.path, "segment"), "create");
  await file.write([Uint8Array.of(7)], 0);
  let submitted = 0;
  const hook = createHook({ init: (_, type) => (submitted += Number(type === "FSREQCALLBACK")) });
  onTestFinished(() => void hook.disable());
  hook.enable();
  const reads = Array.from({ length: 200 }, () => file.read({ position: 0, length: 1 }));
  expect(submitted).toBe(3);
  const synced = file.sync();
  expect(submitted).toBe(4);
  expect(await Promise.all(reads)).toEqual(reads.map(() => Uint8Array.of(7)));
  await synced;
  await file.close();
});

test("a call that fails frees its thread", async () => {
  const fail = () => withBulkThread(() => Promise.reject(new Error("EIO")));
  for (let count = 0; count < 20; count++) await expect(fail()).rejects.toThrow("EIO");
});

/** Runs 1,000 calls on a disk that completes up to `callsPerTick` of them in each tick. */
async function runOnDisk(callsPerTick: number) {
  await setImmediate();
  const submitted: (() => void)[] = [];
  const call = () => new Promise<void>((resolve) => void submitted.push(resolve));
  const calls = Array.from({ length: 1_000 }, () => withBulkThread(call));
  const depths: number[] = [];
  while (submitted.length > 0) {
    depths.push(submitted.length);
    for (const complete of submitted.splice(0, callsPerTick)) complete();
    await setImmediate();
    await setImmediate();
  }
  await Promise.all(calls);
  return { ticks: depths.length, depthMax: Math.max(...depths) };
}

test("the long ticks of a busy node do not limit the reads of a fast disk", async () => {
  expect((await runOnDisk(Infinity)).ticks).toBeLessThan(25);
});

test.each([1, 8])("a disk that completes %i calls per tick gets a short queue", async (count) => {
  expect((await runOnDisk(count)).depthMax).toBeLessThanOrEqual(2 * count + 1);
});
