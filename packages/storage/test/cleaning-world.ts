import { crc32c, type Offset } from "@sordini/base";
import {
  BatchBuilder,
  deleteHorizonOf,
  iterateBatches,
  iterateRecords,
  noDecompression,
  type ProducerStamp,
  recordBytesOf,
  stampBatch,
} from "@sordini/records";
import type { CleaningOptions, CompactionConfig, Files, PartitionLog } from "../src/index.ts";
import { type Opened, openOn, readAll, type TestClock, tinyLimits } from "./world.ts";

// Helpers that fill logs with keyed records and render them for comparison.

export const compaction: CompactionConfig = {
  dirtyRatioMin: 0,
  minLagMs: 0,
  maxLagMs: Number.MAX_SAFE_INTEGER,
  deleteRetentionMs: 500,
};

/** Opens a directory without a tail cache, so that reads return what the segments hold. */
export function openUntailed(files: Files, clock: TestClock): Promise<Opened> {
  return openOn(files, { clock, limits: { ...tinyLimits, tailBytesMax: 0 } });
}

/** Returns the options for an unthrottled pass. */
export function cleaningUpTo(
  lastStable: Offset,
  options: Partial<CleaningOptions> = {},
): CleaningOptions {
  return {
    lastStable,
    isAborted: () => false,
    producers: { has: () => true, needsBatch: () => false },
    tombstoneRemovalEnd: lastStable,
    mapBytesMax: 1 << 20,
    secret: [1, 2, 3, 4],
    pace: () => Promise.resolve(true),
    ...options,
  };
}

/** A key and its value. A null value is a tombstone. */
export type Keyed = readonly [key: string | null, value: string | null];

/** Appends one batch at the log's end. */
export function appendKeyed(
  log: PartitionLog,
  records: readonly Keyed[],
  options: { readonly timestamp: number; readonly producer?: ProducerStamp; epoch?: number },
): Offset {
  const { timestamp, producer, epoch: leaderEpoch = 0 } = options;
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const [key, value] of records) builder.append({ key, value }, timestamp);
  const bytes = builder.build({ crc32c, ...(producer === undefined ? {} : { producer }) });
  const baseOffset = log.logEnd;
  stampBatch(bytes, 0, { baseOffset, leaderEpoch });
  log.append({ bytes, baseOffset, nextOffset: baseOffset + records.length });
  return baseOffset;
}

export interface FoundRecord {
  readonly offset: Offset;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
}

/** Returns all records of the log. */
export async function recordsIn(log: PartitionLog): Promise<FoundRecord[]> {
  return recordsOf(await readAll(log));
}

export function recordsOf(bytes: Uint8Array): FoundRecord[] {
  return [...iterateBatches(bytes)].flatMap((batch) =>
    [...iterateRecords(recordBytesOf(bytes, batch, noDecompression), batch.header)].map(
      (record) => ({
        offset: record.offset,
        timestamp: record.timestamp,
        key: textOf(record.key),
        value: textOf(record.value),
      }),
    ),
  );
}

/** Renders the log with one line per batch. */
export async function renderLog(log: PartitionLog): Promise<string> {
  const bytes = await readAll(log);
  const lines = [...iterateBatches(bytes)].map((batch) => {
    const { header } = batch;
    const records = [...iterateRecords(recordBytesOf(bytes, batch, noDecompression), header)].map(
      ({ offset, key, value }) => `${offset}:${textOf(key) ?? "-"}=${textOf(value) ?? "-"}`,
    );
    const horizon = deleteHorizonOf(header);
    const parts = [
      `${header.baseOffset}-${header.lastOffset}`,
      records.length === 0 ? "no records" : records.join(" "),
      ...(header.producerId < 0 ? [] : [`producer ${header.producerId}/${header.baseSequence}`]),
      ...(horizon === null ? [] : [`tombstones until ${horizon}`]),
    ];
    return parts.join("  ");
  });
  return lines.length === 0 ? "nothing" : lines.join("\n");
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}
