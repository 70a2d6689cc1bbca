import { setTimeout as sleep } from "node:timers/promises";
import { chunkBytesMax, recordBatchBytesMax } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { FetchedBatch, PartitionWithId } from "@sordini/client/internal";
import { nodeCompression as compression } from "@sordini/compression";
import { systemCrc32c as crc32c } from "@sordini/compression/crc";
import { isBatchIntact, iterateRecords, recordBytesOf, type RecordView } from "@sordini/records";
import { MirrorError } from "./errors.ts";
import { nameOf, type Side } from "./side.ts";

export const codecs = { compression, crc32c };

/** A command other than `run` gives up after this long without progress. It outlasts a failover. */
export const stallMsMax = 30_000;
export const retryMs = 200;

/** The offsets from `from` up to `to`, which must not exceed the last stable offset. */
export interface Range extends PartitionWithId {
  readonly from: number;
  readonly to: number;
}

/**
 * Yields the batches that overlap a range, and skips those that retention has deleted. Throws a
 * MirrorError if the range cannot be read.
 */
export async function* readBatches(side: Side, range: Range): AsyncGenerator<FetchedBatch, void> {
  // Reading the last record of every partition must stay cheap.
  const maxBytes = Math.min(chunkBytesMax / 4, 4096 * (range.to - range.from));
  const limits = { maxBytes, maxWaitMs: 500 };
  let offset = range.from;
  let progressMs = performance.now();
  while (offset < range.to) {
    const before = offset;
    const [result] = await side.call((calls) => calls.fetch([{ ...range, offset }], limits));
    if (!(result instanceof SordiniError)) {
      for (const batch of result?.batches ?? []) {
        if (batch.header.baseOffset >= range.to) return;
        checkIntact(side, range, batch);
        yield batch;
        offset = batch.header.nextOffset;
      }
    } else if (result.code === "OFFSET_OUT_OF_RANGE") {
      offset = Math.max(offset, await side.offset(range, "start"));
    } else if (!result.retriable) throw side.explain(result);
    if (offset > before) progressMs = performance.now();
    else if (performance.now() - progressMs < stallMsMax) await sleep(retryMs);
    else if (result instanceof SordiniError) throw side.explain(result);
    else {
      throw new MirrorError(`On ${side.name}: ${nameOf(range)} has no batch at offset ${offset}`);
    }
  }
}

/** Yields what a `read_committed` consumer gets from a range. */
export async function* readRecords(
  side: Side,
  range: Range,
): AsyncGenerator<RecordView, undefined> {
  for await (const batch of readBatches(side, range)) {
    for (const record of recordsOf(batch)) {
      if (record.offset >= range.from && record.offset < range.to) yield record;
    }
  }
  return undefined;
}

/** Yields the committed records of a batch. Throws a MirrorError if they cannot be parsed. */
export function* recordsOf({ header, bytes, isVisible }: FetchedBatch): Generator<RecordView> {
  if (!isVisible) return;
  const options = { compression, bytesMax: recordBatchBytesMax };
  try {
    yield* iterateRecords(recordBytesOf(bytes, { header, position: 0 }, options), header);
  } catch (cause) {
    const message = `Cannot parse the batch at offset ${header.baseOffset}: ${String(cause)}`;
    throw new MirrorError(message, { cause });
  }
}

/** Throws a MirrorError for a wrong CRC, which the copy's new CRC would otherwise hide. */
export function checkIntact(side: Side, partition: PartitionWithId, batch: FetchedBatch): void {
  if (isBatchIntact(batch.bytes, 0, crc32c)) return;
  throw new MirrorError(
    `On ${side.name}: the batch at offset ${batch.header.baseOffset} of ${nameOf(partition)} has ` +
      "a wrong CRC. Make another replica its leader.",
  );
}

/** Returns whether two records have the same key, value and headers. */
export function hasSameContent(a: RecordView, b: RecordView): boolean {
  if (!isSame(a.key, b.key) || !isSame(a.value, b.value)) return false;
  const [left, right] = [a.readHeaders(), b.readHeaders()];
  return (
    left.length === right.length &&
    left.every(({ key, value }, at) => key === right[at]?.key && isSame(value, right[at].value))
  );
}

function isSame(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : Buffer.compare(a, b) === 0;
}
