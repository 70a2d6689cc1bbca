import { isFailure, joinBytes } from "@sordini/base";
import { sequenceAfter } from "@sordini/model";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  decodeProducers,
  encodeProducers,
  type LoggedBatch,
  type ProducerSnapshot,
  ProducerTable,
} from "../src/index.ts";

const sequenceMax = 2 ** 31 - 1;

/** Parses `producer/epoch:first-last`, optionally followed by `!crc` or `!crc!codec`. */
function batch(text: string): Omit<LoggedBatch, "baseOffset"> {
  const match = /^(\d+)\/(\d+):(\d+)-(\d+)(?:!(\d+))?(?:!(\d+))?$/.exec(text);
  const [producerId, producerEpoch, baseSequence, last, crc = 0, codec = 0] = match!
    .slice(1)
    .map((field) => Number(field ?? 0));
  const span = last! - baseSequence!;
  return {
    producerId: producerId!,
    producerEpoch: producerEpoch!,
    baseSequence: baseSequence!,
    lastOffsetDelta: span < 0 ? span + sequenceMax + 1 : span,
    codec,
    recordsCrc: crc,
    maxTimestamp: 5,
  };
}

/**
 * Appends the batches that the table accepts. Returns, for each batch, `@offset` if it was
 * appended, `=offset` for a duplicate, `?offset` for a duplicate with another CRC, or the error.
 */
function feed(table: ProducerTable, texts: string, nowMs = 0): string[] {
  return texts.split(" ").map((text) => {
    const result = table.check(batch(text));
    if (isFailure(result)) return result.error;
    if (result.kind === "duplicate") {
      return `${result.crcDiffers ? "?" : "="}${result.baseOffset}`;
    }
    const baseOffset = table.snapshot().end;
    table.replay({ ...batch(text), baseOffset }, nowMs);
    return `@${baseOffset}`;
  });
}

function tableFrom(snapshot: ProducerSnapshot | null): ProducerTable {
  const table = new ProducerTable(snapshot?.end);
  for (const entry of snapshot?.entries() ?? []) table.load(entry);
  return table;
}

function check(batches: string, expected: string): void {
  expect(feed(new ProducerTable(), batches).join(" ")).toBe(expected);
}

const gap = "OUT_OF_ORDER_SEQUENCE_NUMBER";
const fenced = "INVALID_PRODUCER_EPOCH";

describe("I27: sequences", () => {
  test("a retry gets the offset of the first copy (B44)", () => {
    check("7/0:0-4 7/0:5-9 7/0:0-4 7/0:5-9 7/0:10-10", "@0 @5 =0 =5 @10");
  });

  test("a retry is recognized only among the last five batches", () => {
    check(
      "7/0:0-0 7/0:1-1 7/0:2-2 7/0:3-3 7/0:4-4 7/0:5-5 7/0:1-1 7/0:0-0",
      `@0 @1 @2 @3 @4 @5 =1 ${gap}`,
    );
  });

  test("a gap or an overlap is refused every time", () => {
    check("7/0:0-4 7/0:6-9 7/0:6-9 7/0:3-6 7/0:5-9", `@0 ${gap} ${gap} ${gap} @5`);
  });

  test("a batch with the same first sequence but another length is not a duplicate", () => {
    check("7/0:0-4 7/0:0-3", `@0 ${gap}`);
  });

  test("a retry with another CRC has to be compared with the stored records", () => {
    check("7/0:0-0!1 7/0:0-0!2 7/0:0-0!1 7/0:1-1!2", "@0 ?0 =0 @1");
  });

  test("the CRC of a recompressed batch is not compared", () => {
    check("7/0:0-0!1!1 7/0:0-0!2!0", "@0 =0");
  });

  test("sequence numbers wrap from 2147483647 to 0, even inside a batch (B46)", () => {
    check(`7/0:2147483640-2147483647 7/0:0-1 7/0:2147483640-2147483647`, "@0 @8 =0");
    check("7/0:2147483646-1 7/0:2-2 7/0:2146483646-1", `@0 @4 ${gap}`);
    expect(sequenceAfter(sequenceMax, 1)).toBe(0);
  });

  test("a newer epoch starts at 0 and fences the older one", () => {
    check("7/0:0-4 7/1:5-9 7/1:0-4 7/0:5-9 7/1:0-4", `@0 ${gap} @5 ${fenced} =5`);
  });

  test("producers are independent, and non-idempotent batches leave no state", () => {
    check("7/0:0-4 8/0:0-4 7/0:5-5 8/0:0-4", "@0 @5 @10 =5");
    const table = new ProducerTable();
    const plain = { ...batch("1/0:0-4"), producerId: -1, producerEpoch: -1, baseSequence: -1 };
    expect(table.check(plain)).toEqual({ kind: "append" });
    table.replay({ ...plain, baseOffset: 0 }, 0);
    expect(table.snapshot()).toMatchObject({ end: 5, size: 0 });
  });

  test("a control batch with a newer epoch fences, and the next sequence is 0", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4");
    const marker = { ...batch("7/1:0-0"), baseSequence: -1 };
    expect(table.check(marker)).toEqual({ kind: "append" });
    table.replay({ ...marker, baseOffset: 5 }, 0);
    expect(feed(table, "7/0:5-9 7/1:1-1 7/1:0-0").join(" ")).toBe(`${fenced} ${gap} @6`);
  });
});

describe("I28: the table is a function of the log", () => {
  const all = { highWatermark: Infinity, countMax: Infinity };

  test("producers expire in the order of their last batches (I30)", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4 8/0:0-0", 100);
    feed(table, "9/0:0-0 7/0:5-5", 200);
    expect(table.expire({ ...all, idleSinceMs: 99 })).toBe(0);
    expect(table.expire({ ...all, idleSinceMs: 199 })).toBe(1);
    expect(table.expire({ ...all, idleSinceMs: 200, countMax: 1 })).toBe(1);
    expect(feed(table, "8/0:0-0 9/0:0-0 7/0:0-4").join(" ")).toBe("@8 @9 =0");
  });

  test("a producer does not expire while its last batch is not committed", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4 8/0:0-0");
    expect(table.expire({ ...all, idleSinceMs: 1, highWatermark: 5 })).toBe(1);
    expect(table.has(8)).toBe(true);
  });

  test("idle times continue on the clock of the process that loads a snapshot", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4", 1_000_000);
    const content = joinBytes([...encodeProducers(table.snapshot(), 1_000_300)]);
    const loaded = tableFrom(decodeProducers({ content, end: 5 }, 20));
    expect(loaded.get(7)).toMatchObject({ lastAppendMs: -280, lastTimestamp: 5 });
  });

  test("a snapshot that lacks its idle times is refused", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4");
    const content = joinBytes([...encodeProducers(table.snapshot(), 300)]).subarray(0, -16);
    expect(decodeProducers({ content, end: 5 }, 20)).toBeNull();
  });

  test("arbitrary bytes are either refused or can be loaded", async () => {
    const withHeader = (bytes: Uint8Array) => joinBytes([Uint8Array.of(2, 0, 0, 0, 1), bytes]);
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200, size: "max" }).map(withHeader), (content) => {
        expect(tableFrom(decodeProducers({ content, end: 5 }, 0)).size).toBeLessThanOrEqual(1);
      }),
    );
  });

  test("replaying a batch below the table's end fails an assertion", () => {
    const table = new ProducerTable();
    feed(table, "7/0:0-4");
    expect(() => table.replay({ ...batch("7/0:5-5"), baseOffset: 4 }, 0)).toThrow(/I28/);
  });

  const log = fc
    .array(
      fc.record({
        producerId: fc.integer({ min: -1, max: 5 }),
        producerEpoch: fc.integer({ min: 0, max: 2 }),
        baseSequence: fc.constantFrom(0, 1, 5, sequenceMax - 1, -1),
        lastOffsetDelta: fc.integer({ min: 0, max: 4 }),
        codec: fc.integer({ min: -1, max: 4 }),
        maxTimestamp: fc.maxSafeInteger(),
        recordsCrc: fc.constant(0xffff_fff9),
      }),
      { maxLength: 60 },
    )
    .map((batches) => {
      let next = 0;
      return batches.map((one): LoggedBatch => {
        const baseOffset = next;
        next += one.lastOffsetDelta + 1;
        return { ...one, baseOffset };
      });
    });

  test("a snapshot plus later batches equals a replay, and checks change nothing", async () => {
    await fc.assert(
      fc.property(log, fc.nat(60), (batches, split) => {
        const full = new ProducerTable();
        for (const one of batches) {
          full.check(one);
          full.replay(one, 0);
        }
        const first = new ProducerTable();
        for (const one of batches.slice(0, split)) first.replay(one, 0);
        const content = joinBytes([...encodeProducers(first.snapshot(), 0)]);
        const second = tableFrom(decodeProducers({ content, end: first.end }, 0));
        for (const one of batches.slice(split)) second.replay(one, 0);
        expect(second.end).toBe(full.end);
        expect([...second.snapshot().entries()]).toEqual([...full.snapshot().entries()]);
      }),
    );
  });

  test("a retry of a producer's last batch is always a duplicate", async () => {
    await fc.assert(
      fc.property(log, (batches) => {
        const table = new ProducerTable();
        for (const one of batches) table.replay(one, 0);
        for (const entry of table.snapshot().entries()) {
          const last = entry.batches.at(-1);
          if (last === undefined) continue;
          const retry = {
            producerId: entry.producerId,
            producerEpoch: entry.epoch,
            baseSequence: last.firstSequence,
            lastOffsetDelta: last.nextOffset - last.baseOffset - 1,
            codec: last.codec,
            recordsCrc: last.recordsCrc,
          };
          expect(table.check(retry)).toMatchObject({ kind: "duplicate" });
        }
      }),
    );
  });
});
