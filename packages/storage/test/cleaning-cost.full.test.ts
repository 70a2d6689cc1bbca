import { createHook } from "node:async_hooks";
import { Prng } from "@sordini/base";
import { KeyHasher } from "@sordini/records";
import { afterEach, expect, test, vi } from "vitest";
import { KeyMap } from "../src/cleaning/key-map.ts";
import { cleaningStepRecords, rewriteUnsyncedBytesMax } from "../src/limits.ts";
import { appendKeyed, cleaningUpTo, compaction, type Keyed, recordsIn } from "./cleaning-world.ts";
import { createLog, logId, memoryFiles, openOn, TestClock } from "./world.ts";

const clock = new TestClock();

afterEach(() => void vi.restoreAllMocks());

/** Returns a log whose records are all in one sealed segment. */
async function logOf(records: readonly Keyed[], recordsPerBatch: number) {
  const files = memoryFiles();
  const world = await openOn(files, { clock, limits: {} });
  const log = await createLog(world, logId(0), { compaction, segmentBytesMax: 1 << 30 });
  for (let start = 0; start < records.length; start += recordsPerBatch) {
    appendKeyed(log, records.slice(start, start + recordsPerBatch), { timestamp: 0 });
  }
  log.sealBelow(log.logEnd);
  await world.directory.flush();
  return { files, log };
}

function cycle({ count, keys, value = "v" }: { count: number; keys: number; value?: string }) {
  return Array.from({ length: count }, (_, i): Keyed => [`${i % keys}`, value]);
}

test("a pass hashes each dirty key once", async () => {
  const { log } = await logOf(cycle({ count: 1000, keys: 550 }), 100);
  const hash = vi.spyOn(KeyHasher.prototype, "hash");
  await log.clean(cleaningUpTo(log.logEnd));
  expect(hash).toHaveBeenCalledTimes(1000);
  expect(await recordsIn(log)).toHaveLength(550);
});

test("a tiny batch needs no promise", async () => {
  const { log } = await logOf(cycle({ count: 10_000, keys: 5000 }), 1);
  let promises = 0;
  const hook = createHook({ init: () => void promises++ }).enable();
  await log.clean(cleaningUpTo(log.logEnd)).finally(() => hook.disable());
  expect(promises).toBeLessThan(2000);
  expect(await recordsIn(log)).toHaveLength(5000);
});

test("a pass yields within a batch when its time slice is over", async () => {
  // The tombstone makes the pass look up every key again.
  const { log } = await logOf([...cycle({ count: 1000, keys: 500 }), ["0", null]], 1001);
  const recordsPerSlice: number[] = [];
  let records = 0;
  vi.spyOn(KeyMap.prototype, "prefetch").mockImplementation((_keys, { start, end }) => {
    clock.nowMs += 10;
    if (records === 0) {
      queueMicrotask(() => {
        recordsPerSlice.push(records);
        records = 0;
      });
    }
    records += end - start;
  });
  await log.clean(cleaningUpTo(log.logEnd));
  expect(Math.max(...recordsPerSlice)).toBe(cleaningStepRecords);
  expect(await recordsIn(log)).toHaveLength(500);
});

test("a segment that stays the same is not written, even if it has fillers", async () => {
  const { log, files } = await logOf(cycle({ count: 30, keys: 20 }), 1);
  await log.clean(cleaningUpTo(log.logEnd));
  const paths = new Set<string>();
  files.onOperation = ({ path }) => void paths.add(path);
  const report = await log.clean(cleaningUpTo(log.logEnd, { isForced: true }));
  expect(report).toMatchObject({ end: 30, writtenBytes: 0 });
  expect([...paths].filter((path) => path.endsWith(".2.log"))).toEqual([]);
});

test("a large segment is synced while it is written, and the rate limit counts it", async () => {
  const value = "v".repeat(rewriteUnsyncedBytesMax / 32);
  const { log, files } = await logOf(cycle({ count: 41, keys: 40, value }), 1);
  let [syncs, pacedBytes] = [0, 0];
  files.onOperation = ({ kind, path }) => {
    if (kind === "sync" && path.endsWith(".1.log")) syncs += 1;
  };
  const pace = (bytes: number) => {
    pacedBytes += bytes;
    return Promise.resolve(true);
  };
  await log.clean(cleaningUpTo(log.logEnd, { pace }));
  expect(syncs).toBe(2);
  expect(pacedBytes).toBeGreaterThan((41 + 41 + 40) * value.length);
  expect((await recordsIn(log)).filter((each) => each.value === value)).toHaveLength(40);
});

test("the map needs 20 bytes for a key, so 20 million keys take three passes", async () => {
  const scale = 1024;
  const count = Math.floor(20e6 / scale);
  const mapBytesMax = (128 << 20) / scale;
  const { log } = await logOf(cycle({ count, keys: count }), 1000);
  for (let pass = 0; pass < 3; pass++) {
    const report = await log.clean(cleaningUpTo(count, { mapBytesMax }));
    expect(report?.mapBytes).toBeLessThanOrEqual(mapBytesMax);
  }
  expect(log.cleanedEnd).toBe(count);
});

test.each([1, 7, 300, 5000])(
  "exactly the latest records of batches of %i remain, with a map of any size",
  async (recordsPerBatch) => {
    const rng = new Prng(recordsPerBatch);
    const records = Array.from({ length: 5000 }, (_, i): Keyed => {
      return [`${rng.uint32() % 500}`, rng.uint32() % 400 === 0 ? null : `value ${i}`];
    });
    const latest = new Map(records.map(([key, value], offset) => [key, { offset, key, value }]));
    const expected = [...latest.values()].toSorted((a, b) => a.offset - b.offset);
    // The first map lacks slots, and the second has states for only 3,000 of the offsets.
    for (const mapBytesMax of [8000, 12_000, 1 << 20]) {
      const { log } = await logOf(records, recordsPerBatch);
      while (log.cleanedEnd < log.logEnd) {
        expect(await log.clean(cleaningUpTo(log.logEnd, { mapBytesMax }))).not.toBeNull();
      }
      expect(await recordsIn(log)).toMatchObject(expected);
    }
  },
);
