import { describe, expect, test } from "vitest";
import { WriteCosts } from "../src/journal/write-costs.ts";
import { defaultLimits } from "../src/limits.ts";
import {
  appendMany,
  createLog,
  logId,
  memoryFiles,
  openOn,
  TestClock,
  tinyLimits,
} from "./world.ts";

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

interface Disk {
  readonly syncMs: number;
  readonly mbPerS: number;
}

const localDisk: Disk = { syncMs: 0.1, mbPerS: 1000 };
const distantDisk: Disk = { syncMs: 5, mbPerS: 1000 };
const throttledDisk: Disk = { syncMs: 1, mbPerS: 125 };

/** Commits groups with one log's appends on a modelled disk, as the group commit would. */
class Load {
  readonly #clock = new TestClock();
  readonly #costs = new WriteCosts(this.#clock, defaultLimits);

  /**
   * Runs for 20 s, and returns the fraction of groups that bypassed the journal in the last 5 s.
   */
  directFraction(
    disk: Disk,
    { sizeBytes = 512 * kibibyte, segmentCount = 1, stallMs = 0 } = {},
  ): number {
    const endMs = this.#clock.nowMs + 20_000;
    const choices: boolean[] = [];
    for (let group = 0; this.#clock.nowMs < endMs; group++) {
      const isDirect = this.#costs.prefersDirect({ sizeBytes, segmentCount });
      if (this.#clock.nowMs > endMs - 5_000) choices.push(isDirect);
      if (isDirect) this.#write(disk, sizeBytes);
      const startMs = this.#clock.nowMs;
      const payloadBytes = isDirect ? 0 : sizeBytes;
      this.#write(disk, payloadBytes);
      if (group % 10 > 0) this.#clock.nowMs += stallMs;
      this.#costs.noteJournalWrite({ startMs, payloadBytes });
    }
    return choices.filter(Boolean).length / choices.length;
  }

  #write({ syncMs, mbPerS }: Disk, sizeBytes: number): void {
    this.#clock.nowMs += syncMs + sizeBytes / mbPerS / 1000;
  }
}

describe("a large append", () => {
  test("bypasses the journal if a sync is fast or the disk's bandwidth is low", () => {
    expect(new Load().directFraction(localDisk)).toBeGreaterThan(0.98);
    expect(new Load().directFraction(throttledDisk)).toBeGreaterThan(0.98);
  });

  test("is journaled if a sync is slower than the copy, except to refresh an estimate", () => {
    expect(new Load().directFraction(distantDisk)).toBeLessThan(0.02);
  });

  test("is journaled if a slow sync accounts for most of the measured write time", () => {
    const clock = new TestClock();
    const costs = new WriteCosts(clock, defaultLimits);
    costs.noteJournalWrite({ startMs: clock.nowMs - 5, payloadBytes: 0 });
    costs.noteJournalWrite({ startMs: clock.nowMs - 5.25, payloadBytes: 256 * kibibyte });
    expect(costs.prefersDirect({ sizeBytes: mebibyte, segmentCount: 1 })).toBe(false);
  });

  test("switches paths when the disk's sync time changes", () => {
    const load = new Load();
    const fractions = [localDisk, distantDisk, localDisk].map((disk) => load.directFraction(disk));
    expect(fractions.map(Math.round)).toEqual([1, 0, 1]);
  });

  test("bypasses the journal even if event-loop stalls inflate most measurements", () => {
    expect(new Load().directFraction(localDisk, { stallMs: 3 })).toBeGreaterThan(0.98);
  });

  test("is always journaled below the lower limit, and never at the upper limit", () => {
    expect(new Load().directFraction(throttledDisk, { sizeBytes: 100 * kibibyte })).toBe(0);
    expect(new Load().directFraction(distantDisk, { sizeBytes: 4 * mebibyte })).toBe(1);
  });

  test("is journaled if listing the log's segments would cost more than the copy", () => {
    expect(new Load().directFraction(localDisk, { segmentCount: 5_000 })).toBe(0);
  });
});

test("in one group, a large append is written once and a small one is journaled", async () => {
  const files = memoryFiles();
  const opened = await openOn(files, { limits: { ...tinyLimits, directBytesMax: 500 } });
  const small = await createLog(opened, logId(0));
  const large = await createLog(opened, logId(1));
  const steps: string[] = [];
  files.onOperation = ({ kind, path }) => {
    if (kind !== "sync") return;
    const log = path.includes(large.id.topicId) ? "the large log" : "the small log";
    const file = path.includes("/journal-") ? "the journal" : log;
    steps.push(`sync ${file} with durable ends ${small.durableEnd} and ${large.durableEnd}`);
  };
  appendMany(small, 1, { valueBytes: 50 });
  appendMany(large, 1, { valueBytes: 700 });
  await opened.directory.flush();
  expect(steps).toEqual([
    "sync the journal with durable ends 0 and 0",
    "sync the large log with durable ends 0 and 0",
    "sync the journal with durable ends 1 and 0",
  ]);
  expect(large.durableEnd).toBe(1);
});
