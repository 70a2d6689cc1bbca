import { ByteReader, crc32c, parsedBytesMax } from "@sordini/base";
import { expect, test } from "vitest";
import {
  BatchBuilder,
  extractRecords,
  readBatchHeader,
  recordBytesOf,
  RecordView,
} from "../src/index.ts";

test.each([
  { size: parsedBytesMax, headerSize: 1, kept: [parsedBytesMax, 1], omitted: 0 },
  { size: parsedBytesMax + 1, headerSize: 1, kept: [undefined, 1], omitted: parsedBytesMax + 1 },
  { size: 5, headerSize: 2_000, kept: [5, 0], omitted: 0 },
])("an extraction omits only what is too large: %o", ({ size, headerSize, kept, omitted }) => {
  const builder = new BatchBuilder({ bytesMax: Infinity });
  const headers = [{ key: "h", value: new Uint8Array(headerSize) }];
  builder.append({ value: "before" }, 10);
  builder.append({ value: new Uint8Array(size), headers }, 20);
  builder.append({ value: "after" }, 30);
  const bytes = builder.build({ crc32c });
  const header = readBatchHeader(bytes, 0);
  const query = { from: 1, to: 3, bytesMax: 100, omit: { headersBytesMax: 1_000 } };
  const found = extractRecords(recordBytesOf(bytes, { position: 0, header }), header, query);
  expect(found).toMatchObject({ count: 1, nextOffset: 2, omittedBytes: omitted });
  const record = new RecordView(new ByteReader(found.block), header);
  expect([record.offset, record.timestamp]).toEqual([1, 20]);
  expect([record.value?.length, record.readHeaders().length]).toEqual(kept);
});
