import { MemoryFiles } from "@sordini/storage-testing";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import type { PartitionLog } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  type FoundRecord,
  type Keyed,
  openUntailed,
  recordsIn,
} from "./cleaning-world.ts";
import { createLog, logId, openOn, TestClock, tinyLimits } from "./world.ts";

// After any number of passes with any amount of memory, each key's latest value is still at its
// offset, and every remaining record is unchanged (I44).

type Step =
  | { readonly kind: "append"; readonly records: readonly Keyed[] }
  | {
      readonly kind: "clean";
      readonly fraction: number;
      readonly mapBytesMax: number;
      readonly stepsMax: number;
    }
  | { readonly kind: "wait"; readonly ms: number };

const key = fc.constantFrom("a", "b", "c", "d", "e", "f", "g");
const keyed = fc.tuple(key, fc.option(fc.constantFrom("1", "22", "333"), { freq: 3 }));
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      kind: fc.constant("append" as const),
      records: fc.array(keyed, { minLength: 1, maxLength: 5 }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("clean" as const),
      fraction: fc.double({ min: 0, max: 1, noNaN: true }),
      mapBytesMax: fc.constantFrom(60, 100, 1 << 16),
      stepsMax: fc.oneof(fc.nat(12), fc.constant(1_000_000)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("wait" as const), ms: fc.nat(600) }) },
);

test("compaction keeps the latest value of each key and changes no record", async () => {
  const check = async (steps: readonly Step[], tailBytesMax: number): Promise<void> => {
    const clock = new TestClock();
    const files = new MemoryFiles();
    const world = await openOn(files, { clock, limits: { ...tinyLimits, tailBytesMax } });
    const log = await createLog(world, logId(0), { compaction, segmentBytesMax: 400 });
    let committed = 0;
    for (const each of steps) {
      if (each.kind === "wait") clock.nowMs += each.ms;
      else if (each.kind === "append") {
        appendKeyed(log, each.records, { timestamp: clock.nowMs });
        written.push(...each.records.map(([name, value]) => ({ name, value })));
      } else {
        await world.directory.flush();
        committed = Math.max(committed, Math.floor(log.logEnd * each.fraction));
        let stepsLeft = each.stepsMax;
        const pace = () => Promise.resolve(--stepsLeft > 0);
        const { mapBytesMax } = each;
        await log.clean(cleaningUpTo(committed, { mapBytesMax, pace }));
        await expectConsistent(log);
      }
    }
    await world.directory.flush();
    await expectConsistent(log);
    const again = await openUntailed(new MemoryFiles(files.image()), clock);
    expect(again.directory.corruptLogs()).toEqual([]);
    const recovered = again.directory.get(logId(0)) as PartitionLog;
    expect(await recordsIn(recovered)).toEqual(await recordsIn(log));
    expect(recovered.epochs.entries).toEqual(log.epochs.entries);
  };
  const written: { readonly name: string | null; readonly value: string | null }[] = [];
  const expectConsistent = async (log: PartitionLog): Promise<void> => {
    const left = await recordsIn(log);
    expect(left.map(({ offset }) => offset)).toEqual(
      left.map(({ offset }) => offset).toSorted((a, b) => a - b),
    );
    for (const { offset, key: name, value } of left)
      expect({ name, value }).toEqual(written[offset]);
    expect(view(left)).toEqual(
      view(written.map(({ name, value }, offset) => ({ offset, timestamp: 0, key: name, value }))),
    );
  };
  const run = async (steps: readonly Step[], tailBytesMax: number): Promise<void> => {
    written.length = 0;
    await check(steps, tailBytesMax);
  };
  const steps = fc.array(step, { minLength: 1, maxLength: 60, size: "max" });
  const tailBytesMax = fc.constantFrom(0, 2048, 1 << 20);
  await fc.assert(fc.property(steps, tailBytesMax, run), {
    numRuns: 100 * inject("runsFactor"),
  });
});

/** Returns the offset of each key's latest value, as a consumer of the whole log would see it. */
function view(records: readonly FoundRecord[]): ReadonlyMap<string | null, number> {
  const found = new Map<string | null, number>();
  for (const { key: name, value, offset } of records) {
    found.delete(name);
    if (value !== null) found.set(name, offset);
  }
  return new Map([...found].toSorted(([, a], [, b]) => a - b));
}
