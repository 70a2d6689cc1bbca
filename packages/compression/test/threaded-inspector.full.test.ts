import { randomBytes } from "node:crypto";
import { crc32c, isFailure } from "@sordini/base";
import {
  permissiveRecordRules,
  BatchBuilder,
  type CompressionCodec,
  type CheckedRecords,
  type CheckQuery,
  type OpaqueBatch,
  opaqueBatch,
  inspectRecords,
  readBatchHeader,
  producedDecompressedBytesDefault,
} from "@sordini/records";
import { afterAll, describe, expect, test } from "vitest";
import { inlineCostPerTickMax, queuedBatchesPerCallerMax, zstdFramesMin } from "../src/limits.ts";
import { nodeCompression } from "../src/node-compression.ts";
import { ThreadedInspector } from "../src/threaded-inspector.ts";

const inspector = new ThreadedInspector();
const caller = "test";
afterAll(() => inspector.close());

const check: CheckQuery = { kind: "check", rules: permissiveRecordRules };

function batch(codec: CompressionCodec, shape: { count: number; valueBytes: number }): OpaqueBatch {
  const builder = new BatchBuilder({ bytesMax: 1 << 28 });
  const value = Buffer.alloc(shape.valueBytes, 65);
  for (let i = 0; i < shape.count; i++) builder.append({ key: null, value }, 1000 + i);
  const bytes = builder.build({ crc32c, compressWith: { codec, compression: nodeCompression } });
  return opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
}

function withHeaders(count: number): OpaqueBatch {
  const builder = new BatchBuilder({ bytesMax: 1 << 28 });
  const headers = Array.from({ length: count }, () => ({ key: new Uint8Array(0), value: null }));
  builder.append({ key: null, value: null, headers }, 1000);
  const bytes = builder.build({ crc32c });
  return opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
}

const small = { count: 10, valueBytes: 100 };
const large = { count: 100, valueBytes: 10_000 };

describe.each(["none", "gzip", "snappy", "lz4", "zstd"] as const)("%s", (codec) => {
  test("a small batch is inspected synchronously", () => {
    expect(inspector.inspect(batch(codec, small), check, caller)).toEqual({ maxTimestamp: 1009 });
  });

  test("a large batch is inspected on a thread, with the same result", async () => {
    const input = batch(codec, codec === "none" ? { count: 40_000, valueBytes: 1 } : large);
    const result = inspector.inspect(input, check, caller);
    expect(result).toBeInstanceOf(Promise);
    const decompression = {
      compression: nodeCompression,
      bytesMax: producedDecompressedBytesDefault,
    };
    expect(await result).toEqual(inspectRecords(input, check, decompression));
  });

  test.each([large, { count: 5000, valueBytes: 1 }])(
    "the cleaner uses a thread for $count records of $valueBytes bytes",
    async (shape) => {
      const input = batch(codec, shape);
      const isKept = new Uint8Array(shape.count).fill(1, 1);
      const keys = inspector.inspect(input, { kind: "keys", secret: [1, 2, 3, 4] }, caller);
      const kept = inspector.inspect(
        input,
        { kind: "keep", isKept, deleteHorizonMs: null },
        caller,
      );
      await expect(keys).resolves.toMatchObject({ kinds: { length: shape.count } });
      await expect(kept).resolves.toMatchObject({ count: shape.count - 1 });
    },
  );

  test("a batch with another codec is recompressed", async () => {
    const sent = batch(codec === "none" ? "zstd" : "none", small);
    const targetCompression = { codec, batchBytesMax: 2000 };
    const recompressed = await inspector.inspect(sent, { ...check, targetCompression }, caller);
    const { block = new Uint8Array(0) } = recompressed as CheckedRecords;
    const header = { ...sent.header, compression: codec };
    expect(await inspector.inspect({ header, block }, check, caller)).toEqual({
      maxTimestamp: 1009,
    });
    const tooLarge = { ...check, targetCompression: { codec, batchBytesMax: 70 } };
    expect(await inspector.inspect(sent, tooLarge, caller)).toMatchObject({
      error: "MESSAGE_TOO_LARGE",
      message: expect.stringContaining("max.message.bytes is 70"),
    });
  });

  test("a record is found by its timestamp", async () => {
    const find = { kind: "find", timestampMs: 1050, offsetMin: 0 } as const;
    const found = await inspector.inspect(batch(codec, large), find, caller);
    expect(found).toEqual({ offset: 50, timestampMs: 1050 });
  });
});

test("a few small batches per tick are recompressed inline, and others on a thread", async () => {
  const idle = new ThreadedInspector();
  const targetCompression = { codec: "gzip", batchBytesMax: 1 << 20 } as const;
  const recompress = (input: OpaqueBatch) =>
    idle.inspect(input, { ...check, targetCompression }, caller);
  const tickResults = Array.from({ length: 16 + 1 }, () => recompress(batch("none", small)));
  expect(tickResults[0]).toMatchObject({ maxTimestamp: 1009 });
  expect(tickResults.at(-2)).toEqual(tickResults[0]);
  expect(tickResults.at(-1)).toBeInstanceOf(Promise);
  expect(await tickResults.at(-1)).toMatchObject({ maxTimestamp: 1009 });
  expect(recompress(batch("zstd", small))).toMatchObject({ maxTimestamp: 1009 });
  for (const codec of ["none", "zstd"] as const) {
    const result = recompress(batch(codec, { count: 10, valueBytes: 1000 }));
    expect(result).toBeInstanceOf(Promise);
    expect(await result).toMatchObject({ maxTimestamp: 1009 });
  }
  await idle.close();
});

test("S6: a decompression bomb fails without affecting the next batch", async () => {
  const bomb = batch("zstd", { count: 1, valueBytes: producedDecompressedBytesDefault });
  const [refused, valid] = await Promise.all([
    inspector.inspect(bomb, check, caller),
    inspector.inspect(batch("zstd", large), check, caller),
  ]);
  const what = `The records of the batch exceed ${producedDecompressedBytesDefault} bytes`;
  expect(refused).toEqual({ error: "MESSAGE_TOO_LARGE", message: `${what} when decompressed` });
  expect(valid).toEqual({ maxTimestamp: 1099 });
});

test("S6: a normal batch does not wait for bombs, even from many connections", async () => {
  const order: string[] = [];
  const inspect = async (name: string, input: OpaqueBatch) => {
    expect(await inspector.inspect(input, check, name)).toHaveProperty("maxTimestamp");
    order.push(name);
  };
  const bomb = batch("zstd", { count: 8, valueBytes: 1 << 20 });
  const bombs = Array.from({ length: 8 }, (_, port) => inspect(`10.0.0.1:${port}`, bomb));
  await Promise.all([...bombs, inspect("10.0.0.2:1", batch("zstd", large))]);
  expect(order.indexOf("10.0.0.2:1")).toBeLessThanOrEqual(1);
});

test("a small batch with many zstd frames goes to a thread", async () => {
  const { header, block } = batch("zstd", small);
  const emptyFrame = Buffer.from("28b52ffd2000010000", "hex");
  const joined = (frameCount: number) => {
    const frames = Array.from({ length: frameCount - 1 }, () => emptyFrame);
    return { header, block: Buffer.concat([block, ...frames]) };
  };
  const idle = new ThreadedInspector();
  expect(idle.inspect(joined(zstdFramesMin), check, caller)).toEqual({ maxTimestamp: 1009 });
  const result = idle.inspect(joined(1800), check, caller);
  expect(result).toBeInstanceOf(Promise);
  expect(await result).toEqual({ maxTimestamp: 1009 });
  await idle.close();
});

test("record headers count against the budget of a tick", async () => {
  const idle = new ThreadedInspector();
  const few = withHeaders(1000);
  const tickResults = Array.from({ length: 2 + inlineCostPerTickMax / 1000 }, () =>
    idle.inspect(few, check, caller),
  );
  expect(tickResults[0]).toEqual({ maxTimestamp: 1000 });
  expect(tickResults.at(-1)).toBeInstanceOf(Promise);
  expect(await tickResults.at(-1)).toEqual({ maxTimestamp: 1000 });
  await new Promise(setImmediate);
  const many = idle.inspect(withHeaders(500_000), check, caller);
  expect(many).toBeInstanceOf(Promise);
  expect(await many).toEqual({ maxTimestamp: 1000 });
  expect(idle.inspect(few, check, caller)).toEqual({ maxTimestamp: 1000 });
  await idle.close();
});

test.each(["snappy", "lz4", "zstd"] as const)(
  "typical %s batches are inspected inline",
  (codec) => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (let i = 0; i < 200; i++) {
      const value = Buffer.from(randomBytes(45).toString("hex").padEnd(300, "delay=on time "));
      builder.append({ key: null, value }, 1000);
    }
    const bytes = builder.build({ crc32c, compressWith: { codec, compression: nodeCompression } });
    const input = opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
    const idle = new ThreadedInspector();
    for (let i = 0; i < 16; i++) {
      expect(idle.inspect(input, check, caller)).toEqual({ maxTimestamp: 1000 });
    }
  },
);

test("decompressed bytes count against the budget of a tick", async () => {
  const idle = new ThreadedInspector();
  const input = batch("zstd", { count: 1, valueBytes: 250 << 10 });
  const tickResults = Array.from({ length: 18 }, () => idle.inspect(input, check, caller));
  expect(tickResults[0]).toEqual({ maxTimestamp: 1000 });
  expect(tickResults.at(-1)).toBeInstanceOf(Promise);
  expect(await tickResults.at(-1)).toEqual({ maxTimestamp: 1000 });
  await idle.close();
});

test("the event loop keeps running during an inspection", async () => {
  const bomb = batch("lz4", { count: 2, valueBytes: 20 << 20 });
  let ticks = 0;
  const pulse = setInterval(() => ticks++, 1);
  const results = Array.from({ length: 3 }, async () => inspector.inspect(bomb, check, caller));
  expect(await Promise.all(results)).toEqual(results.map(() => ({ maxTimestamp: 1001 })));
  clearInterval(pulse);
  expect(ticks).toBeGreaterThan(20); // The three batches take at least 100 ms.
});

test("a caller with too many queued batches is throttled", async () => {
  const many = new ThreadedInspector();
  const input = batch("zstd", { count: 300, valueBytes: 1000 });
  const results = Array.from({ length: queuedBatchesPerCallerMax + 2 }, () =>
    many.inspect(input, check, caller),
  );
  const refused = results.filter((each) => !(each instanceof Promise));
  expect(refused.map((each) => isFailure(each) && each.error)).toEqual([
    "THROTTLING_QUOTA_EXCEEDED",
  ]);
  const valid = await Promise.all(results.map(async (each) => each));
  expect(valid.filter((each) => !isFailure(each))).toHaveLength(queuedBatchesPerCallerMax + 1);
  await many.close();
});

test("a caller with one batch does not wait for another caller's whole queue", async () => {
  const order: string[] = [];
  const inspect = async (name: string, count: number) => {
    const input = batch("gzip", { count, valueBytes: 1000 });
    await inspector.inspect(input, check, name);
    order.push(name);
  };
  const many = Array.from({ length: 20 }, () => inspect("many", 2000));
  await Promise.all([...many, inspect("one", 2000)]);
  expect(order.indexOf("one")).toBeLessThanOrEqual(2);
});
