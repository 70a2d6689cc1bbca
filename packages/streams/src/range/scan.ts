// A run reads its sources twice. This first pass finds where the range lies in each partition and
// how far its records are out of order, so that the app knows exact watermarks.

import type { ClientApi } from "@sordini/client";
import { copyReaderOption } from "@sordini/model";
import type { InputRecord, SourceNode } from "../contracts/plan.ts";
import type { Extent, Range } from "../contracts/range.ts";
import { StreamsError } from "../errors.ts";
import { decodeHead } from "../task/input.ts";

export interface ScanOptions {
  readonly app: string;
  readonly range: Range;
  readonly signal: AbortSignal | undefined;
}

/** An out-of-order record that is older than all later ones. */
interface Dip {
  offset: number;
  readonly timeMs: number;
}

/** Beyond this many dips, those with close offsets are merged, which only lowers watermarks. */
const exactDipsMax = 4_096;
const offsetsPerDip = 1_024;

/** Scans each partition of a source up to its last stable offset in `ends`. */
export async function scanSource(
  client: ClientApi,
  { source, ends }: { readonly source: SourceNode; readonly ends: readonly number[] },
  { app, range, signal }: ScanOptions,
): Promise<PartitionScan[]> {
  const { topic, topicName } = source;
  const admin = client.admin();
  const scans = ends.map((end) => new PartitionScan(source, range, end));
  const logStarts = await admin.listOffsets([topicName], "earliest");
  // The brokers can skip the older records only if the timestamps are the event times.
  const starts =
    source.hasTimeFunction || source.readsHistory
      ? logStarts
      : await admin.listOffsets([topicName], { timestampMs: range.fromMs });
  const unread = new Map<number, number>();
  for (const { partition, offset } of starts) {
    if (offset !== null && offset < (ends[partition] ?? 0)) unread.set(partition, offset);
  }
  for (const { partition, offset } of logStarts) {
    const start = unread.get(partition) ?? ends[partition];
    scans[partition]?.begin({ logStart: offset as number, start: start as number });
  }
  if (unread.size === 0) return scans;

  // Like the app, this passes over the copies that were redriven for other groups.
  const internal = { [copyReaderOption]: { group: app } };
  await using consumer = client.consumer({ ...internal, isolation: "read_committed" });
  const done = new AbortController();
  const onProgress = ({ partition, position }: { partition: number; position: number }): void => {
    if (position < (ends[partition] as number)) return;
    if (unread.delete(partition)) consumer.pause([{ topic: topicName, partition }]);
    if (unread.size === 0) done.abort();
  };
  const sources = Array.from(unread, ([partition, from]) => ({ topic, partition, from }));
  const ending = AbortSignal.any(signal ? [signal, done.signal] : [done.signal]);
  try {
    for await (const batch of consumer.batches(sources, { signal: ending, onProgress })) {
      for (const record of batch) scans[batch.partition]?.add(record);
      onProgress({ partition: batch.partition, position: batch.nextOffset });
    }
  } catch (error) {
    if (error !== done.signal.reason) throw error;
  }
  signal?.throwIfAborted();
  if (unread.size > 0) throw new StreamsError("APP_CLOSED", "The client was closed during a run.");
  return scans;
}

/** Collects the extent of one partition from its records. */
export class PartitionScan implements Extent {
  /** The scan ends here, because the later records were not committed when the run started. */
  readonly stableOffset: number;
  startOffset: number;
  endOffset: number;
  /** The number of records in the range, without a table's history. */
  readCount = 0;
  /** The number of records that have no event time, and whose timestamp is outside the range. */
  undatedCount = 0;
  /** Whether the first records were deleted. */
  isTrimmed = false;
  /** Whether the first remaining record precedes the range. It is null if there is none. */
  beginsBefore: boolean | null = null;
  /** Whether any record follows the range. */
  hasLaterRecords = false;
  readonly #source: SourceNode;
  readonly #range: Range;
  /** Both their offsets and their times rise. */
  readonly #dips: Dip[] = [];
  #largestMs = -1;

  constructor(source: SourceNode, range: Range, stableOffset: number) {
    this.#source = source;
    this.#range = range;
    this.stableOffset = stableOffset;
    this.startOffset = stableOffset;
    this.endOffset = stableOffset;
  }

  /** Takes the first offset that the partition has, and the one at which the scan starts. */
  begin({ logStart, start }: { readonly logStart: number; readonly start: number }): void {
    this.isTrimmed = logStart > 0;
    if (start > logStart) this.beginsBefore = true;
  }

  add(record: InputRecord): void {
    const { offset } = record;
    if (offset >= this.stableOffset) return;
    const event = this.#eventOf(record);
    const timeMs = event?.timeMs ?? record.timestampMs;
    this.beginsBefore ??= timeMs < this.#range.fromMs;
    this.hasLaterRecords ||= timeMs >= this.#range.untilMs;
    if (!this.#isRead(timeMs)) {
      if (event === null) this.undatedCount++;
      return;
    }
    this.startOffset = Math.min(this.startOffset, offset);
    this.endOffset = offset + 1;
    if (timeMs >= this.#range.fromMs) this.readCount++;
    if (event === null || !event.movesTime) return;
    if (timeMs < this.#largestMs) this.#addDip({ offset, timeMs });
    else this.#largestMs = timeMs;
  }

  includes(record: InputRecord): boolean {
    return this.#isRead(this.#eventOf(record)?.timeMs ?? record.timestampMs);
  }

  floorAt(offset: number): number {
    const dips = this.#dips;
    let low = 0;
    let high = dips.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((dips[middle] as Dip).offset < offset) low = middle + 1;
      else high = middle;
    }
    return dips[low]?.timeMs ?? Infinity;
  }

  #isRead(timeMs: number): boolean {
    const { fromMs, untilMs } = this.#range;
    return timeMs < untilMs && (timeMs >= fromMs || this.#source.readsHistory === true);
  }

  /** Returns null if the time is unknown. The app reports the error if it reads that record. */
  #eventOf(record: InputRecord): { timeMs: number; movesTime: boolean } | null {
    if (!this.#source.hasTimeFunction) {
      return record.timestampMs < 0 ? null : { timeMs: record.timestampMs, movesTime: true };
    }
    const { message, failure } = decodeHead(this.#source, record);
    if (failure !== null) return null;
    const timeMs = message?.meta.timeMs ?? record.timestampMs;
    return { timeMs, movesTime: message?.isRefused === false };
  }

  #addDip(dip: Dip): void {
    const dips = this.#dips;
    while ((dips.at(-1)?.timeMs ?? -Infinity) >= dip.timeMs) dips.pop();
    const last = dips.at(-1);
    const beforeLast = dips.length > exactDipsMax ? dips.at(-2) : undefined;
    if (last && beforeLast && dip.offset - beforeLast.offset < offsetsPerDip) {
      last.offset = dip.offset;
    } else {
      dips.push(dip);
    }
  }
}
