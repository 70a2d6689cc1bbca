import {
  attributesAtByte,
  inspectRecords,
  maxTimestampAtByte,
  noDecompression,
  type RecordsQuery,
} from "@sordini/records";
import { describe, expect, test } from "vitest";
import type { PartitionLog, RecordInspector } from "../src/index.ts";
import { createLog, logId, memoryFiles, openOn, portsWith, runAt } from "./world.ts";

interface Watched {
  readonly log: PartitionLog;
  /** What was asked of the inspector. */
  readonly questions: RecordsQuery[];
}

/** Batches of three records, ten milliseconds apart, in several segments. */
async function tenBatches(change?: (bytes: Uint8Array, index: number) => void): Promise<Watched> {
  const questions: RecordsQuery[] = [];
  const inspector: RecordInspector = {
    inspect: (batch, question) => {
      questions.push(question);
      return inspectRecords(batch, question, noDecompression);
    },
  };
  const files = memoryFiles();
  const world = await openOn(files, { ports: { ...portsWith(files), inspector } });
  const log = await createLog(world, logId(0), { segmentBytesMax: 800 });
  for (let i = 0; i < 10; i++) {
    const run = runAt(log.logEnd, { records: 3, timestamp: 1000 + 10 * i });
    change?.(run.bytes, i);
    log.append(run);
  }
  await world.directory.flush();
  return { log, questions };
}

function setMaxTimestamp(bytes: Uint8Array, timestampMs: number): void {
  new DataView(bytes.buffer, bytes.byteOffset).setBigInt64(maxTimestampAtByte, BigInt(timestampMs));
}

describe("the largest timestamp", () => {
  test("is found by headers, and one batch is looked into", async () => {
    const { log, questions } = await tenBatches();
    const found = await log.offsetOfLargestTimestamp({ end: 30 });
    expect(found).toEqual({ offset: 29, timestampMs: 1092 });
    expect(questions).toHaveLength(1);
  });

  test.each([0, 3, 6, 15, 27])("of what lies below %i", async (end) => {
    const { log, questions } = await tenBatches();
    const last = { offset: end - 1, timestampMs: 1000 + 10 * (end / 3 - 1) + 2 };
    expect(await log.offsetOfLargestTimestamp({ end })).toEqual(end === 0 ? null : last);
    expect(questions.length).toBeLessThanOrEqual(1);
  });

  test("need not be the newest", async () => {
    const { log } = await tenBatches((bytes, i) => {
      if (i === 4) setMaxTimestamp(bytes, 1900);
    });
    // The header promises what its records do not hold: its batch is the answer.
    const found = await log.offsetOfLargestTimestamp({ end: 30 });
    expect(found).toEqual({ offset: 12, timestampMs: 1900 });
  });
});

describe("by time", () => {
  test("one batch is looked into, however many there are", async () => {
    const { log, questions } = await tenBatches();
    expect(await log.offsetForTimestamp(1071)).toEqual({ offset: 22, timestampMs: 1071 });
    expect(questions).toHaveLength(1);
  });

  test("nothing at or above the end", async () => {
    const { log } = await tenBatches();
    expect(await log.offsetForTimestamp(1090, { end: 27 })).toBeNull();
    expect(await log.offsetForTimestamp(1080, { end: 27 })).toMatchObject({ offset: 24 });
  });

  test("of a batch that cannot be read its header is the answer, others are as ever", async () => {
    const { log } = await tenBatches((bytes, i) => {
      if (i === 4) bytes[attributesAtByte + 1] = 1; // says that it is gzip, and is not
      if (i === 6) bytes[attributesAtByte + 1] = 7; // a codec that there is not
    });
    expect(await log.offsetForTimestamp(1041)).toEqual({ offset: 12, timestampMs: 1042 });
    expect(await log.offsetForTimestamp(1061)).toEqual({ offset: 18, timestampMs: 1062 });
    expect(await log.offsetForTimestamp(1051)).toEqual({ offset: 16, timestampMs: 1051 });
    expect(await log.offsetOfLargestTimestamp({ end: 30 })).toMatchObject({ offset: 29 });
  });

  test("headers that promise too much cost a few looks, not a log's worth", async () => {
    const { log, questions } = await tenBatches((bytes) => setMaxTimestamp(bytes, 9000));
    expect(await log.offsetForTimestamp(8000)).toEqual({ offset: 9, timestampMs: 9000 });
    expect(questions).toHaveLength(4);
  });
});

describe("while retention raises the log's start", () => {
  test.each([1, 2, 3, 5])("from the disk's operation %i on", async (from) => {
    const files = memoryFiles();
    const world = await openOn(files, { ports: portsWith(files) });
    const log = await createLog(world, logId(0), { segmentBytesMax: 800 });
    for (let i = 0; i < 60; i++) {
      log.append(runAt(log.logEnd, { records: 3, timestamp: 1000 + 10 * i }));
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
