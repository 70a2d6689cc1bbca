import { joinBytes, crc32c } from "@sordini/base";
import type { Admin } from "@sordini/client";
import { buildMarkerBatch, readBatchHeader } from "@sordini/records";
import * as fc from "fast-check";
import { expect, inject, test, vi } from "vitest";
import type { Direction, Message, Range, Row } from "../../src/api/messages/model.ts";
import { Scan, type ScanOptions } from "../../src/api/messages/scan.ts";
import { Codecs } from "../../src/api/messages/worker/codecs.ts";
import { examine } from "../../src/api/messages/worker/examine.ts";
import { automatic, buildBatch } from "./logs.ts";

interface Log {
  readonly start: number;
  readonly end: number;
  readonly batches: readonly Uint8Array[];
  readonly abortedOffsets: readonly number[];
  /** The records that a reader must see. */
  readonly visible: readonly { offset: number; timestampMs: number; value: string }[];
}

const batchShapes = fc.record({
  gap: fc.constantFrom(0, 0, 0, 3, 5_000),
  kind: fc.constantFrom("plain", "plain", "lz4", "aborted", "marker"),
  records: fc.array(
    fc.record({ timestampMs: fc.nat(20), value: fc.constantFrom("hay", "needle") }),
    {
      minLength: 1,
      maxLength: 6,
    },
  ),
});

/** Logs with gaps, markers, aborted batches, unordered timestamps and a deleted prefix. */
const logs = fc
  .tuple(fc.array(batchShapes, { maxLength: 8 }), fc.nat(4))
  .map(([shapes, deleted]): Log => {
    const batches: Uint8Array[] = [];
    const abortedOffsets: number[] = [];
    const visible: Log["visible"][number][] = [];
    let end = 0;
    for (const { gap, kind, records } of shapes) {
      const base = end + gap;
      const bytes =
        kind === "marker"
          ? marker(base)
          : buildBatch(base, records, kind === "lz4" ? kind : "none");
      batches.push(bytes);
      end = readBatchHeader(bytes, 0).nextOffset;
      if (kind === "aborted") abortedOffsets.push(base);
      else if (kind !== "marker")
        visible.push(...records.map((each, i) => ({ ...each, offset: base + i })));
    }
    const start = Math.min(deleted, end);
    return {
      start,
      end,
      batches,
      abortedOffsets,
      visible: visible.filter((each) => each.offset >= start),
    };
  });

function marker(offset: number): Uint8Array {
  const ended = { producerId: 1, producerEpoch: 0, result: "commit", coordinatorEpoch: 0 } as const;
  const bytes = buildMarkerBatch(ended, { timestamp: 0, crc32c });
  new DataView(bytes.buffer, bytes.byteOffset).setBigInt64(0, BigInt(offset));
  return bytes;
}

/** A broker that returns a few batches for each partition, and serves only some partitions. */
function adminOf(
  topic: readonly Log[],
  readSize: number,
): Pick<Admin, "readBatches" | "listOffsets"> {
  return {
    listOffsets: () => Promise.reject(new Error("No records are deleted during a scan.")),
    readBatches: async (positions) =>
      positions.map((position, index) => {
        const { batches, abortedOffsets } = topic[position.partition] as Log;
        const rest = batches.filter(
          (bytes) => readBatchHeader(bytes, 0).nextOffset > position.offset,
        );
        const isServed = index >= positions.length - readSize;
        const bytes = joinBytes(isServed ? rest.slice(0, readSize) : []);
        return { ...position, bytes, abortedOffsets, error: null };
      }),
  };
}

const codecs = await Codecs.load({ key: new Map(), value: new Map() });
const inspection = {
  examine: async (request) => examine(request, codecs),
} as ScanOptions<"preview">["inspection"];

interface Reading {
  readonly direction: Direction;
  readonly search: string;
  readonly limit: number;
  readonly readSize: number;
  /** The user stops each scan after this many steps, plus one for each earlier page. */
  readonly stepsMax: number;
}

/** Reads a whole topic in pages, each of which starts where the previous one stopped. */
async function readPages(topic: readonly Log[], reading: Reading): Promise<Row[][]> {
  const { direction, search, limit, readSize, stepsMax } = reading;
  let ranges: Range[] = topic.map(({ start, end }, partition) =>
    direction === "forward"
      ? { partition, from: start, to: end }
      : { partition, from: end, to: start },
  );
  const fixed = { topic: "t", isolation: "read_committed", rendering: "preview" } as const;
  const admin = adminOf(topic, readSize);
  const pages: Row[][] = [];
  while (ranges.some(({ from, to }) => from !== to)) {
    const conditions = { search };
    const scan = new Scan({
      ...fixed,
      admin,
      inspection,
      direction,
      ranges,
      conditions,
      limit,
      decoders: automatic,
    });
    const page: Row[] = [];
    for (
      let step = 0;
      !scan.isDone && (step < stepsMax + pages.length || scan.scannedOffsets === 0);
      step++
    ) {
      page.push(...(await scan.step()));
    }
    pages.push(page);
    const { positions } = scan;
    ranges = ranges.map((range) => ({ ...range, from: positions.get(range.partition) ?? -1 }));
  }
  return pages;
}

const readings = fc.record({
  direction: fc.constantFrom<Direction>("forward", "backward"),
  search: fc.constantFrom("", "NEEDLE"),
  limit: fc.integer({ min: 1, max: 12 }),
  readSize: fc.integer({ min: 1, max: 4 }),
  stepsMax: fc.constantFrom(1, 3, Infinity),
});
const topics = fc.array(logs, { minLength: 1, maxLength: 4 });
const numRuns = 30 * inject("runsFactor");

test("pages neither skip nor repeat a record, and keep each partition's order", async () => {
  const property = fc.property(topics, readings, async (topic, reading) => {
    const pages = await readPages(topic, reading);
    expect(Math.max(0, ...pages.map((page) => page.length))).toBeLessThanOrEqual(reading.limit);
    for (const [partition, { visible }] of topic.entries()) {
      const expected = visible.filter(({ value }) => reading.search === "" || value === "needle");
      if (reading.direction === "backward") expected.reverse();
      const rows = pages.flat().filter((row) => row.partition === partition);
      expect(rows.map(({ offset }) => offset)).toEqual(expected.map(({ offset }) => offset));
    }
  });
  await fc.assert(property, { numRuns });
});

test("partitions whose timestamps increase are merged in time order", async () => {
  const times = fc.array(fc.nat(50), { maxLength: 20 }).map((each) => each.sort((a, b) => a - b));
  const orderedLogs = times.map((each): Log => {
    const visible = each.map((timestampMs, offset) => ({ timestampMs, offset, value: "needle" }));
    const batches = visible.map((record) => buildBatch(record.offset, [record]));
    return { start: 0, end: each.length, batches, abortedOffsets: [], visible };
  });
  const orderedTopics = fc.array(orderedLogs, { maxLength: 5 });
  const property = fc.property(orderedTopics, readings, async (topic, reading) => {
    const rows = (await readPages(topic, reading)).flat() as Message[];
    const sign = reading.direction === "forward" ? 1 : -1;
    const expected = topic.flatMap(({ visible }) => visible.map(({ timestampMs }) => timestampMs));
    expect(rows.map((row) => row.timestampMs)).toEqual(expected.sort((a, b) => sign * (a - b)));
  });
  await fc.assert(property, { numRuns });
});

test("an abandoned scan returns the rows that were waiting for unread partitions", async () => {
  const batches = [buildBatch(0, [{ value: "a" }])];
  const log = { start: 0, end: 1, batches, abortedOffsets: [], visible: [] };
  const scan = new Scan({
    admin: adminOf([log, log], 1),
    inspection,
    topic: "t",
    isolation: "read_committed",
    direction: "backward",
    ranges: [0, 1].map((partition) => ({ partition, from: 1, to: 0 })),
    conditions: {},
    decoders: automatic,
    rendering: "preview",
    limit: 10,
  });
  expect(await scan.step()).toEqual([]);
  expect(scan.takeHeldRows()).toMatchObject([{ offset: 0 }]);
  expect(scan.scannedOffsets).toBe(1);
});

test.each(["forward", "backward"] as const)(
  "a batch that expands too far becomes one row, and %s paging continues behind it",
  async (direction) => {
    const bomb = buildBatch(1, [{ value: new Uint8Array(65 << 20) }], "zstd");
    const batches = [buildBatch(0, [{ value: "a" }]), bomb, buildBatch(2, [{ value: "b" }])];
    const log = { start: 0, end: 3, batches, abortedOffsets: [], visible: [] };
    const reading = { direction, search: "", limit: 1, readSize: 3, stepsMax: Infinity };
    const rows = (await readPages([log], reading)).flat();
    expect(rows).toHaveLength(3);
    expect(rows[1]).toMatchObject({ offset: 1, problem: expect.stringContaining("64 MiB") });
  },
);

test.each(["forward", "backward"] as const)(
  "a %s scan reads a batch once, although it needs several steps for it",
  async (direction) => {
    const count = 5_000;
    const bytes = buildBatch(
      0,
      Array.from({ length: count }, () => ({ value: "a" })),
    );
    const log = { start: 0, end: count, batches: [bytes], abortedOffsets: [], visible: [] };
    const readBatches = vi.fn<Admin["readBatches"]>(adminOf([log], 1).readBatches);
    const isForward = direction === "forward";
    const scan = new Scan({
      topic: "t",
      isolation: "read_committed",
      rendering: "preview",
      admin: { ...adminOf([], 0), readBatches },
      inspection,
      direction,
      ranges: [{ partition: 0, from: isForward ? 0 : count, to: isForward ? count : 0 }],
      conditions: {},
      limit: count,
      decoders: automatic,
    });
    const offsets = new Set<number>();
    while (!scan.isDone) for (const { offset } of await scan.step()) offsets.add(offset);
    expect(offsets.size).toBe(count);
    expect(readBatches).toHaveBeenCalledTimes(1);
  },
);
