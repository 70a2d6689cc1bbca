import { ByteWriter, crc32c } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BatchBuilder, type RecordBytes, type RecordContent } from "../src/build.ts";
import { batchOverheadBytes } from "../src/header.ts";

/** Encodes a record in the plainest way, with each length taken from finished bytes. */
function expectedRecord(content: RecordContent, timestampDelta: number, offsetDelta: number) {
  const body = new ByteWriter().int8(0).varlong(timestampDelta).varint(offsetDelta);
  const write = (field: RecordBytes = null) => {
    const bytes = typeof field === "string" ? new TextEncoder().encode(field) : field;
    body.varint(bytes?.length ?? -1).raw(bytes ?? new Uint8Array());
  };
  write(content.key);
  write(content.value);
  body.varint(content.headers?.length ?? 0);
  for (const { key, value } of content.headers ?? []) [key, value].forEach((each) => write(each));
  return new ByteWriter().varint(body.length).raw(body.written).written;
}

// A length takes another byte from 64 and from 8,192 on, and the buffer starts with 4,096 bytes.
const size = fc
  .tuple(
    fc.constantFrom(0, 20, 64, 4_096 - batchOverheadBytes, 8_192),
    fc.integer({ min: -12, max: 3 }),
  )
  .map(([boundary, distance]) => Math.max(0, boundary + distance));
const unit = fc.constantFrom("a", "\0", "\x80", "ÿ", "Ā", "日", "😀", "\ud83d", "\ude00");
const text = fc.oneof(
  fc.string({ unit, maxLength: 30 }),
  fc.tuple(size, unit).map(([length, last]) => "a".repeat(length) + last),
  fc.tuple(size, unit).map(([bytes, each]) => each.repeat(bytes / Buffer.byteLength(each))),
);
const name = fc.oneof(
  text,
  size.map((length) => new Uint8Array(length).fill(0xfe)),
);
const field = fc.option(name);
const content = fc.record(
  {
    key: field,
    value: field,
    headers: fc.array(fc.record({ key: name, value: field }), { maxLength: 2 }),
  },
  { requiredKeys: ["value"] },
);
const timestamp = fc
  .tuple(fc.constantFrom(0, 64, 8_192, 2 ** 31, 2 ** 38, 2 ** 52), fc.integer({ min: -1, max: 1 }))
  .map(([boundary, distance]) => boundary + distance);
const records = fc.array(fc.record({ content, timestamp }), { minLength: 1, maxLength: 4 });

test("any text is written as UTF-8, and only a record beyond the limit is refused", async () => {
  await fc.assert(
    fc.property(records, fc.constantFrom(-1, 0, 1 << 20), (all, slack) => {
      const expected = all.map((each, index) =>
        expectedRecord(each.content, each.timestamp - all[0]!.timestamp, index),
      );
      const bytesMax = batchOverheadBytes + Buffer.concat(expected).length + slack;
      const builder = new BatchBuilder({ bytesMax });
      const added = all.map((each) => builder.append(each.content, each.timestamp));
      expect(added).toEqual(all.map((_, index) => slack >= 0 || index < all.length - 1));
      if (builder.count === 0) return;
      const written = Buffer.from(builder.build({ crc32c }).subarray(batchOverheadBytes));
      expect(written.equals(Buffer.concat(expected.slice(0, builder.count)))).toBe(true);
    }),
    { numRuns: 1_000 },
  );
});

test("a batch that is built in place has the same bytes, also in a buffer that was used", () => {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ value: "old" }, 1);
  builder.buildInPlace({ crc32c }).fill(0xff);
  builder.reset();
  const fresh = new BatchBuilder({ bytesMax: 1000 });
  for (const each of [builder, fresh]) each.append({ value: "new" }, 2);
  expect(builder.buildInPlace({ crc32c })).toEqual(fresh.build({ crc32c }));
});
