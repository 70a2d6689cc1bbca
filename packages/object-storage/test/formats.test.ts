import { crc32c, Prng, runToCompletion, viewOf } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import {
  foldExtents,
  DataObjectBuilder,
  type Extent,
  type FileKind,
  getBlock,
  getFooter,
  getPage,
  newFileName,
  trimExtents,
  walkExtents,
  type WalkOptions,
} from "../src/format/index.ts";

const aborted = { producerId: 7, firstOffset: 0, markerOffset: 999 };
const corrupt = { kind: "corrupt" };

function batchAt(offset: number): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 100 });
  builder.append({ value: "x" }, 1000 + offset);
  const bytes = builder.build({ crc32c });
  viewOf(bytes).setUint32(4, offset);
  return bytes;
}

/** A partition whose objects have two batches and two blocks each, in pages of three. */
function createPartition() {
  const target = { store: new MemoryObjectStore(), crc32c, prefix: "p/" };
  const rng = new Prng(1);
  const nameOf = (kind: FileKind) => newFileName(kind, { sequence: 1, leaderEpoch: 0 }, rng);
  const append = async (before: Extent[], count: number) => {
    let extents = before;
    for (let index = 0; index < count; index++) {
      const from = extents.at(-1)?.to ?? 0;
      const builder = new DataObjectBuilder({ crc32c, blockBytes: 1 });
      runToCompletion(builder.addInSteps([batchAt(from), batchAt(from + 1)], [aborted, aborted]));
      const fields = { file: nameOf("data"), from, to: from + 2, uploadedAtMs: 0 };
      const options = { target, newPageName: () => nameOf("page"), pageLength: 3 };
      extents = await foldExtents([...extents, await builder.put(target, fields)], options);
    }
    return extents;
  };
  const startsOf = async (extents: Extent[], options: Partial<WalkOptions> = {}) => {
    const walk = walkExtents(extents, { ...options, readPage: (page) => getPage(target, page) });
    const starts: number[] = [];
    for await (const { level, from } of walk) if (level === 0) starts.push(from);
    return starts;
  };
  return { target, append, startsOf };
}

test("pages nest, and a lookup reads one page of each level", async () => {
  const { target, append, startsOf } = createPartition();
  const extents = await append([], 31);
  expect(extents.map(({ level }) => level)).toEqual([3, 1, 0]);
  expect(extents[0]).toMatchObject({ to: 54, bytes: 54 * batchAt(0).length, maxTimestampMs: 1053 });
  let reads = 0;
  target.store.onCall = () => void reads++;
  expect(await startsOf(extents.slice(0, 1), { from: 53 })).toEqual([52]);
  expect(reads).toBe(3);
  expect(await startsOf(extents, { timestampMs: 1057 })).toEqual([56, 58, 60]);
});

test("a trimmed manifest lists the retained objects and stays short", async () => {
  const { target, append, startsOf } = createPartition();
  let extents = await append([], 40);
  for (let step = 1; step <= 60; step++) {
    extents = await trimExtents(target, await append(extents, 1), 2 * step + (step % 2));
    expect(extents[0]?.level).toBe(0);
    expect(extents.length).toBeLessThan(16);
    expect(await startsOf(extents)).toEqual(Array.from({ length: 40 }, (_, i) => 2 * (step + i)));
  }
  expect(await trimExtents(target, extents, 200)).toEqual([]);
});

test("every changed byte and every truncation of a data object is detected", async () => {
  const { target, append } = createPartition();
  const [extent] = (await append([], 1)) as [Extent];
  const read = async () => {
    const { blocks } = await getFooter(target, extent);
    return Promise.all(blocks.map((block) => getBlock(target, extent, block)));
  };
  expect(await read()).toEqual([batchAt(0), batchAt(1)]);
  expect((await getFooter(target, extent)).aborted).toEqual([aborted]);
  const [name, bytes] = [...target.store.objects][0]!;
  for (const [position, byte] of bytes.entries()) {
    for (const changed of [bytes.with(position, byte ^ 0x80), bytes.subarray(0, position)]) {
      target.store.objects.set(name, changed);
      await expect(read()).rejects.toMatchObject(corrupt);
    }
  }
});

test("a page under another name is corrupt", async () => {
  const { target, append } = createPartition();
  const [first, second] = (await append([], 6)) as [Extent, Extent];
  const { objects } = target.store;
  objects.set(`p/${first.file}`, objects.get(`p/${second.file}`)!);
  await expect(getPage(target, first)).rejects.toMatchObject(corrupt);
});
