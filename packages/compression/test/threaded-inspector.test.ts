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
  test("a small batch is looked into at once", () => {
    expect(inspector.inspect(batch(codec, small), check, caller)).toEqual({ maxTimestamp: 1009 });
  });

  test("a large one elsewhere, with the same answer", async () => {
    const asked = batch(codec, codec === "none" ? { count: 40_000, valueBytes: 1 } : large);
    const answer = inspector.inspect(asked, check, caller);
    expect(answer).toBeInstanceOf(Promise);
    const unpack = { compression: nodeCompression, bytesMax: producedDecompressedBytesDefault };
    expect(await answer).toEqual(inspectRecords(asked, check, unpack));
  });

  test("a batch is packed so that came in another way", async () => {
    const sent = batch(codec === "none" ? "zstd" : "none", small);
    const targetCompression = { codec, batchBytesMax: 2000 };
    const packed = await inspector.inspect(sent, { ...check, targetCompression }, caller);
    const { block = new Uint8Array(0) } = packed as CheckedRecords;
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

  test("a record is found by its time", async () => {
    const find = { kind: "find", timestampMs: 1050, offsetMin: 0 } as const;
    const found = await inspector.inspect(batch(codec, large), find, caller);
    expect(found).toEqual({ offset: 50, timestampMs: 1050 });
  });
});

test("a small batch is packed at once, so many a turn; a larger one elsewhere", async () => {
  const calm = new ThreadedInspector();
  const targetCompression = { codec: "gzip", batchBytesMax: 1 << 20 } as const;
  const pack = (asked: OpaqueBatch) => calm.inspect(asked, { ...check, targetCompression }, caller);
  const turn = Array.from({ length: 16 + 1 }, () => pack(batch("none", small)));
  expect(turn[0]).toMatchObject({ maxTimestamp: 1009 });
  expect(turn.at(-2)).toEqual(turn[0]);
  expect(turn.at(-1)).toBeInstanceOf(Promise);
  expect(await turn.at(-1)).toMatchObject({ maxTimestamp: 1009 });
  expect(pack(batch("zstd", small))).toMatchObject({ maxTimestamp: 1009 });
  for (const codec of ["none", "zstd"] as const) {
    const answer = pack(batch(codec, { count: 10, valueBytes: 1000 }));
    expect(answer).toBeInstanceOf(Promise);
    expect(await answer).toMatchObject({ maxTimestamp: 1009 });
  }
  await calm.close();
});

test("what unpacks to more than it may is refused by name, the next answer is right", async () => {
  const bomb = batch("zstd", { count: 1, valueBytes: producedDecompressedBytesDefault });
  const [refused, sound] = await Promise.all([
    inspector.inspect(bomb, check, caller),
    inspector.inspect(batch("zstd", large), check, caller),
  ]);
  const what = `The records of the batch exceed ${producedDecompressedBytesDefault} bytes`;
  expect(refused).toEqual({ error: "MESSAGE_TOO_LARGE", message: `${what} when decompressed` });
  expect(sound).toEqual({ maxTimestamp: 1099 });
});

test("a usual batch waits for none that unpack to much, of however many callers", async () => {
  const order: string[] = [];
  const ask = async (name: string, asked: OpaqueBatch) => {
    expect(await inspector.inspect(asked, check, name)).toHaveProperty("maxTimestamp");
    order.push(name);
  };
  const bomb = batch("zstd", { count: 8, valueBytes: 1 << 20 });
  const bombs = Array.from({ length: 8 }, (_, port) => ask(`10.0.0.1:${port}`, bomb));
  await Promise.all([...bombs, ask("10.0.0.2:1", batch("zstd", large))]);
  expect(order.indexOf("10.0.0.2:1")).toBeLessThanOrEqual(1);
});

test("a small batch of many zstd frames is none for the event loop", async () => {
  const { header, block } = batch("zstd", small);
  const emptyFrame = Buffer.from("28b52ffd2000010000", "hex");
  const joined = (frameCount: number) => {
    const frames = Array.from({ length: frameCount - 1 }, () => emptyFrame);
    return { header, block: Buffer.concat([block, ...frames]) };
  };
  const calm = new ThreadedInspector();
  expect(calm.inspect(joined(zstdFramesMin), check, caller)).toEqual({ maxTimestamp: 1009 });
  const answer = calm.inspect(joined(1800), check, caller);
  expect(answer).toBeInstanceOf(Promise);
  expect(await answer).toEqual({ maxTimestamp: 1009 });
  await calm.close();
});

test("headers are work as records are: a turn of the event loop passes over so many", async () => {
  const calm = new ThreadedInspector();
  const few = withHeaders(1000);
  const turn = Array.from({ length: 2 + inlineCostPerTickMax / 1000 }, () =>
    calm.inspect(few, check, caller),
  );
  expect(turn[0]).toEqual({ maxTimestamp: 1000 });
  expect(turn.at(-1)).toBeInstanceOf(Promise);
  expect(await turn.at(-1)).toEqual({ maxTimestamp: 1000 });
  await new Promise(setImmediate);
  const many = calm.inspect(withHeaders(500_000), check, caller);
  expect(many).toBeInstanceOf(Promise);
  expect(await many).toEqual({ maxTimestamp: 1000 });
  expect(calm.inspect(few, check, caller)).toEqual({ maxTimestamp: 1000 });
  await calm.close();
});

test("the event loop is free meanwhile", async () => {
  const bomb = batch("lz4", { count: 2, valueBytes: 20 << 20 });
  let turns = 0;
  const pulse = setInterval(() => turns++, 1);
  const answers = Array.from({ length: 3 }, async () => inspector.inspect(bomb, check, caller));
  expect(await Promise.all(answers)).toEqual(answers.map(() => ({ maxTimestamp: 1001 })));
  clearInterval(pulse);
  expect(turns).toBeGreaterThan(20); // three of them take a tenth of a second and more
});

test("too many at a time are refused", async () => {
  const many = new ThreadedInspector();
  const asked = batch("zstd", { count: 70, valueBytes: 1000 });
  const answers = Array.from({ length: queuedBatchesPerCallerMax + 2 }, () =>
    many.inspect(asked, check, caller),
  );
  const refused = answers.filter((each) => !(each instanceof Promise));
  expect(refused.map((each) => isFailure(each) && each.error)).toEqual([
    "THROTTLING_QUOTA_EXCEEDED",
  ]);
  const sound = await Promise.all(answers.map(async (each) => each));
  expect(sound.filter((each) => !isFailure(each))).toHaveLength(queuedBatchesPerCallerMax + 1);
  await many.close();
});

test("who asks for one is not behind all that another asked for", async () => {
  const order: string[] = [];
  const ask = async (name: string, count: number) => {
    const asked = batch("gzip", { count, valueBytes: 1000 });
    await inspector.inspect(asked, check, name);
    order.push(name);
  };
  const many = Array.from({ length: 20 }, () => ask("many", 2000));
  await Promise.all([...many, ask("one", 2000)]);
  expect(order.indexOf("one")).toBeLessThanOrEqual(2);
});
