import { ByteWriter, isFailure } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  permissiveRecordRules,
  type CheckedRecords,
  checkRecords,
  type RecordRules,
} from "../src/check-records.ts";
import type { BatchHeader } from "../src/header.ts";
import { recordErrorsMax } from "../src/limits.ts";
import { skipSimpleRecords } from "../src/simple-records.ts";
import { iterateRecords, recordBytesOf } from "../src/records.ts";
import { buildBatch, firstBatch, plainRecords } from "./batch-arbitraries.ts";

const plain = { key: "k", value: "v", headers: [] };

/** The fields of a hand-encoded record, which may be invalid. */
interface Written {
  readonly offset?: number;
  readonly at?: number;
  readonly key?: number | null;
  readonly extra?: string;
  readonly lengthOff?: number;
}

/** Encodes records that each have a four-byte value. */
function write(records: readonly Written[]): Uint8Array {
  const all = new ByteWriter(64);
  for (const [
    index,
    { offset = index, at = 0, key = 0, extra = "00", lengthOff = 0 },
  ] of records.entries()) {
    const body = new ByteWriter(32).int8(0).varlong(at).varint(offset);
    if (key === null) body.varint(-1);
    else body.varint(key).raw(new Uint8Array(Math.max(0, key)));
    body
      .varint(4)
      .raw(Uint8Array.of(1, 2, 3, 4))
      .raw(Buffer.from(extra, "hex"));
    all.varint(body.length + lengthOff).raw(body.written);
  }
  return all.written;
}

function resultOf(
  bytes: Uint8Array,
  recordCount: number,
  rules: RecordRules = permissiveRecordRules,
) {
  const header = { recordCount, lastOffsetDelta: recordCount - 1, baseTimestamp: 1000 };
  const checked = checkRecords(bytes, header, rules);
  return isFailure<CheckedRecords>(checked) ? `${checked.error}: ${checked.message}` : checked;
}

/** Valid trailing records, which ensure that the fast path reaches the record under test. */
const trailing: readonly Written[] = [{}, {}, {}, {}];

describe("checkRecords", () => {
  test("accepts every built batch and returns its largest timestamp", async () => {
    await fc.assert(
      fc.property(plainRecords, (records) => {
        const bytes = buildBatch(records);
        const batch = firstBatch(bytes);
        const checked = checkRecords(
          recordBytesOf(bytes, batch),
          batch.header,
          permissiveRecordRules,
        );
        const maxTimestamp = Math.max(...records.map(({ timestamp }) => timestamp));
        expect(checked).toEqual({ maxTimestamp });
      }),
    );
  });

  test("accepts a mutated batch only if a consumer can read it", async () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 3 });
    await fc.assert(
      fc.property(plainRecords, changes, (records, changed) => {
        const bytes = buildBatch([...records, plain, plain].map((r) => ({ timestamp: 9, ...r })));
        const { header } = firstBatch(bytes);
        const recordBytes = recordBytesOf(bytes, { position: 0, header }).slice();
        for (const [at, byte] of changed) recordBytes[at % recordBytes.length] = byte;
        if (isFailure<CheckedRecords>(checkRecords(recordBytes, header, permissiveRecordRules)))
          return;
        expect(readByConsumer(recordBytes, header)).toEqual(
          Array.from({ length: header.recordCount }, (_, offset) => offset),
        );
      }),
      { numRuns: 1000 },
    );
  });

  test("rejects a timestamp beyond 2^53 - 1, even if the rules allow it", () => {
    const anyTime = { ...permissiveRecordRules, timestampMin: -(2 ** 63), timestampMax: 2 ** 63 };
    for (const sign of [1, -1]) {
      const header = { recordCount: 6, lastOffsetDelta: 5, baseTimestamp: sign * (2 ** 53 - 1) };
      const check = (at: number) => checkRecords(write([{}, { at }, ...trailing]), header, anyTime);
      expect(check(0)).toEqual({ maxTimestamp: sign === 1 ? 2 ** 53 - 1 : -1 });
      for (const at of [sign, sign * 2 ** 40]) {
        expect(check(at)).toMatchObject({
          error: "INVALID_TIMESTAMP",
          recordErrors: [{ index: 1 }],
        });
      }
    }
  });

  test("the fast and slow paths reach the same result", async () => {
    const odd = fc.record({
      offset: fc.constantFrom(0, 1, 2, 64, -1),
      at: fc.constantFrom(0, 70, -70, 9000, 2 ** 40),
      key: fc.constantFrom(null, 0, 3, 70, -2),
      lengthOff: fc.constantFrom(0, 1, -1, 200),
    });
    const rules = { requiresKey: true, timestampMin: 950, timestampMax: 9_000 };
    const kind = (result: ReturnType<typeof resultOf>) =>
      typeof result === "string" ? result.split(":")[0] : result;
    await fc.assert(
      fc.property(fc.tuple(odd, odd), (records) => {
        const withHeader = records.map((each) => ({ ...each, extra: "02026101" }));
        const usual = resultOf(write([...records, ...trailing]), 6, rules);
        const slow = resultOf(write([...withHeader, ...trailing]), 6, rules);
        expect(kind(slow)).toEqual(kind(usual));
      }),
      { numRuns: 1000 },
    );
  });
});

test("the fast path handles varints of one to three bytes", () => {
  const count = 20_000;
  const records = Array.from({ length: count }, (_, i) => ({
    at: (i - 10_000) * 100, // The deltas take up to three bytes and have both signs.
    key: [null, 0, 3, 63][i % 4] as number | null,
  }));
  const bytes = write(records);
  const cursor = { index: 0, position: 0, maxTimestamp: -1 };
  skipSimpleRecords(bytes, cursor, { ...permissiveRecordRules, end: count, baseTimestamp: 10_000 });
  expect(cursor.index).toBeGreaterThan(count - 5);
  expect(cursor.maxTimestamp).toBe(10_000 + 999_900);
  expect(resultOf(bytes, count)).toEqual({ maxTimestamp: 1000 + 999_900 });
});

test("the fast path stops before a record with a wrong offset delta", async () => {
  const count = 9_000;
  const valid = write(Array.from({ length: count }, () => ({ at: 1 })));
  const skipTo = (bytes: Uint8Array, end: number) => {
    const cursor = { index: 0, position: 0, maxTimestamp: -1 };
    skipSimpleRecords(bytes, cursor, { ...permissiveRecordRules, end, baseTimestamp: 0 });
    return cursor;
  };
  const odd = fc.record({
    index: fc.oneof(fc.nat(count - 100), fc.constantFrom(0, 1, 63, 64, 65, 8191, 8192, 8193)),
    by: fc.constantFrom(1, -1, 64, -64, 128, 8192, -8192, 2 ** 20),
  });
  await fc.assert(
    fc.property(odd, ({ index, by }) => {
      const [from, to] = [skipTo(valid, index).position, skipTo(valid, index + 1).position];
      const record = write([{ at: 1, offset: index + by }]);
      const bytes = Buffer.concat([valid.subarray(0, from), record, valid.subarray(to)]);
      expect(skipTo(bytes, count).index).toBe(index);
    }),
  );
});

describe("checkRecords rejects", () => {
  test.each<[string, readonly Written[], string]>([
    [
      "an offset delta twice",
      [{}, { offset: 0 }],
      "Invalid record 1 of 6: expected offset delta 1, found 0",
    ],
    ["a gap", [{}, { offset: 2 }], "Invalid record 1 of 6: expected offset delta 1, found 2"],
    [
      "a length that is short",
      [{}, { lengthOff: -1 }],
      "Invalid record 1 of 6: the record has 11 bytes",
    ],
    [
      "a length that is long",
      [{}, { lengthOff: 1 }],
      "Invalid record 1 of 6: the record has 11 bytes",
    ],
    ["a length beyond all", [{}, { lengthOff: 8000 }], "Invalid record 1 of 6: needs 8010 bytes"],
    ["a key of -2 bytes", [{}, { key: -2 }], "Invalid record 1 of 6: a key or value of -2 bytes"],
    ["headers that are not there", [{}, { extra: "ee7f" }], "Invalid record 1 of 6:"],
    ["a header without key", [{}, { extra: "020101" }], "Invalid record 1 of 6: needs -1 bytes"],
  ])("%s", (_, records, message) => {
    const found = resultOf(write([...records, ...trailing]), 6);
    expect(found).toContain(`INVALID_RECORD: ${message}`);
    expect(resultOf(write(records), 2)).toContain(`INVALID_RECORD`);
  });

  const valid = write(trailing);
  test.each([
    ["fewer records than it says", valid, [2 ** 31 - 1, "Invalid record 4 of 2147483647: needs"]],
    ["no bytes at all", new Uint8Array(0), [1, "Invalid record 0 of 1: needs 1 bytes"]],
    ["more bytes than records", valid, [3, "11 bytes follow the last of 3 records"]],
  ] as const)("%s", (_, bytes, [count, message]) => {
    expect(resultOf(bytes, count)).toContain(`INVALID_RECORD: ${message}`);
  });

  test("and lists records without a key on a compacted topic", () => {
    const header = { recordCount: 6, lastOffsetDelta: 5, baseTimestamp: 1000 };
    const bytes = write([{ key: 3 }, { key: null }, { key: 1 }, { key: null }, {}, {}]);
    const message = "a compacted topic cannot accept a record without a key";
    expect(checkRecords(bytes, header, { ...permissiveRecordRules, requiresKey: true })).toEqual({
      error: "INVALID_RECORD",
      message: `Invalid record 1 of 6: ${message}`,
      recordErrors: [
        { index: 1, message },
        { index: 3, message },
      ],
    });
    expect(checkRecords(bytes, header, permissiveRecordRules)).toEqual({ maxTimestamp: 1000 });
  });

  test("and lists records whose timestamp is out of range, but accepts -1", () => {
    const rules = { requiresKey: false, timestampMin: 990, timestampMax: 1010 };
    const none = { at: -1001 };
    const bytes = write([none, { at: 10 }, { at: 11 }, { at: -10 }, { at: -11 }, {}]);
    const header = { recordCount: 6, lastOffsetDelta: 5, baseTimestamp: 1000 };
    const what = (at: number) =>
      `timestamp ${at} (Unix milliseconds) is too far in the ` +
      (at < 990
        ? "past; message.timestamp.before.max.ms allows 990 or later"
        : "future; message.timestamp.after.max.ms allows 1010 or earlier");
    expect(checkRecords(bytes, header, rules)).toEqual({
      error: "INVALID_TIMESTAMP",
      message: `Invalid record 2 of 6: ${what(1011)}`,
      recordErrors: [
        { index: 2, message: what(1011) },
        { index: 4, message: what(989) },
      ],
    });
  });

  test("a batch with many invalid records, listing only recordErrorsMax of them", () => {
    const bytes = write(Array.from({ length: 3 * recordErrorsMax }, () => ({ key: null })));
    const recordCount = 3 * recordErrorsMax;
    const header = { recordCount, lastOffsetDelta: recordCount - 1, baseTimestamp: 1000 };
    const refused = checkRecords(bytes, header, { ...permissiveRecordRules, requiresKey: true });
    expect("recordErrors" in refused && refused.recordErrors).toHaveLength(recordErrorsMax);
  });
});

function readByConsumer(recordBytes: Uint8Array, header: BatchHeader): readonly number[] {
  return [...iterateRecords(recordBytes, header)].map((record) => {
    record.readHeaders();
    expect(record.key?.length ?? 0).toBeGreaterThanOrEqual(0);
    return record.offset;
  });
}
