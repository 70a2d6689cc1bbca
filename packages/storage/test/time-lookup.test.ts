import {
  attributesAtByte,
  inspectRecords,
  maxTimestampAtByte,
  noDecompression,
  type RecordsQuery,
} from "@sordini/records";
import { describe, expect, test } from "vitest";
import type { PartitionLog, RecordInspector } from "../src/index.ts";
import { createLog, logId, memoryFiles, openOn, portsWith, recordSetAt } from "./world.ts";

interface Watched {
  readonly log: PartitionLog;
  /** The queries that the inspector received. */
  readonly queries: RecordsQuery[];
}

/** Returns a log of ten three-record batches, 10 ms apart, in several segments. */
async function tenBatches(change?: (bytes: Uint8Array, index: number) => void): Promise<Watched> {
  const queries: RecordsQuery[] = [];
  const inspector: RecordInspector = {
    inspect: (batch, query) => {
      queries.push(query);
      return inspectRecords(batch, query, noDecompression);
    },
  };
  const files = memoryFiles();
  const world = await openOn(files, { ports: { ...portsWith(files), inspector } });
  const log = await createLog(world, logId(0), { segmentBytesMax: 800 });
  for (let i = 0; i < 10; i++) {
    const recordSet = recordSetAt(log.logEnd, { records: 3, timestamp: 1000 + 10 * i });
    change?.(recordSet.bytes, i);
    log.append(recordSet);
  }
  await world.directory.flush();
  return { log, queries };
}

function setMaxTimestamp(bytes: Uint8Array, timestampMs: number): void {
  new DataView(bytes.buffer, bytes.byteOffset).setBigInt64(maxTimestampAtByte, BigInt(timestampMs));
}

describe("the largest timestamp", () => {
  test("is found from the headers, and only one batch is inspected", async () => {
    const { log, queries } = await tenBatches();
    const found = await log.offsetOfLargestTimestamp({ end: 30 });
    expect(found).toEqual({ offset: 29, timestampMs: 1092 });
    expect(queries).toHaveLength(1);
  });

  test.each([0, 3, 6, 15, 27])("below offset %i", async (end) => {
    const { log, queries } = await tenBatches();
    const last = { offset: end - 1, timestampMs: 1000 + 10 * (end / 3 - 1) + 2 };
    expect(await log.offsetOfLargestTimestamp({ end })).toEqual(end === 0 ? null : last);
    expect(queries.length).toBeLessThanOrEqual(1);
  });

  test("need not be in the last batch", async () => {
    const { log } = await tenBatches((bytes, i) => {
      if (i === 4) setMaxTimestamp(bytes, 1900);
    });
    // No record has the header's timestamp, so the result is the start of the batch.
    const found = await log.offsetOfLargestTimestamp({ end: 30 });
    expect(found).toEqual({ offset: 12, timestampMs: 1900 });
  });
});

describe("a timestamp lookup", () => {
  test("inspects only one batch", async () => {
    const { log, queries } = await tenBatches();
    expect(await log.offsetForTimestamp(1071)).toEqual({ offset: 22, timestampMs: 1071 });
    expect(queries).toHaveLength(1);
  });

  test("returns nothing at or above the end", async () => {
    const { log } = await tenBatches();
    expect(await log.offsetForTimestamp(1090, { end: 27 })).toBeNull();
    expect(await log.offsetForTimestamp(1080, { end: 27 })).toMatchObject({ offset: 24 });
  });

  test("falls back to the header of an unreadable batch, without affecting others", async () => {
    const { log } = await tenBatches((bytes, i) => {
      if (i === 4) bytes[attributesAtByte + 1] = 1; // The header wrongly declares gzip.
      if (i === 6) bytes[attributesAtByte + 1] = 7; // This codec does not exist.
    });
    expect(await log.offsetForTimestamp(1041)).toEqual({ offset: 12, timestampMs: 1042 });
    expect(await log.offsetForTimestamp(1061)).toEqual({ offset: 18, timestampMs: 1062 });
    expect(await log.offsetForTimestamp(1051)).toEqual({ offset: 16, timestampMs: 1051 });
    expect(await log.offsetOfLargestTimestamp({ end: 30 })).toMatchObject({ offset: 29 });
  });

  test("inspects only a few batches if their max timestamps are too high", async () => {
    const { log, queries } = await tenBatches((bytes) => setMaxTimestamp(bytes, 9000));
    expect(await log.offsetForTimestamp(8000)).toEqual({ offset: 9, timestampMs: 9000 });
    expect(queries).toHaveLength(4);
  });
});

describe("a lookup succeeds while retention advances the log start", () => {
  test.each([1, 2, 3])("during file operation %i", async (from) => {
    const files = memoryFiles();
    const world = await openOn(files, { ports: portsWith(files) });
    const log = await createLog(world, logId(0), { segmentBytesMax: 800 });
    for (let i = 0; i < 60; i++) {
      log.append(recordSetAt(log.logEnd, { records: 3, timestamp: 1000 + 10 * i }));
    }
    await world.directory.flush();
    let raised: Promise<void> | undefined;
    let reads = 0;
    files.onOperation = ({ kind }) => {
      if (kind !== "read" && kind !== "open") return undefined;
      reads += 1;
      if (reads !== from) return undefined;
      const { promise, resolve } = Promise.withResolvers<void>();
      world.onProgress = () => {
        if (log.logStart === 120) resolve();
      };
      raised = log.raiseLogStart(120);
      return promise;
    };
    const found = await log.offsetForTimestamp(1005);
    await raised;
    expect(log.logStart).toBe(120);
    expect([
      { offset: 3, timestampMs: 1010 },
      { offset: 120, timestampMs: 1400 },
    ]).toContainEqual(found);
  });
});
