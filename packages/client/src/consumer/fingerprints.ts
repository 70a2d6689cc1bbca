// Without topic ids, as on Event Hubs, only its records tell a recreated topic from the old one.

import { recordBatchBytesMax } from "@sordini/base";
import { checksumOf } from "@sordini/model";
import { iterateBatches, iterateRecords } from "@sordini/records";
import type { Admin } from "../types/admin.ts";
import type { ConsumedRecord } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { decompressBatch } from "./decompress-batch.ts";

/** Returns a short text with the record's offset, timestamp and checksum. It is kept in storage. */
export function fingerprintOf(
  record: Pick<ConsumedRecord, "offset" | "timestampMs" | "rawKey" | "rawValue">,
): string {
  const { offset, timestampMs, rawKey: key, rawValue: value } = record;
  return `${offset}:${timestampMs}:${checksumOf({ key, value })}`;
}

/**
 * Looks for the record of a fingerprint in its partition. Returns "removed" if retention or
 * compaction has removed that offset, and "different" if the log has something else there or ends
 * before it. Rejects like an `Admin` call.
 */
export async function compareWithLog(
  admin: Pick<Admin, "listOffsets" | "readBatches">,
  { topic, partition }: TopicPartition,
  fingerprint: string,
): Promise<"same" | "removed" | "different"> {
  const offset = Number.parseInt(fingerprint, 10);
  const options = { isolation: "read_uncommitted" } as const;
  const [end] = await admin.listOffsets([{ topic, partition }], "latest", options);
  if (offset >= (end?.offset ?? 0)) return "different";
  const [read] = await admin.readBatches([{ topic, partition, offset }], {
    ...options,
    bytesMax: 1,
  });
  if (read === undefined || read.error?.code === "OFFSET_OUT_OF_RANGE") return "removed";
  if (read.error !== null) throw read.error;
  const batch = [...iterateBatches(read.bytes)].find(({ header }) => offset < header.nextOffset);
  if (batch === undefined || offset < batch.header.baseOffset) return "removed";
  if (batch.header.isControl) return "different";
  const bytes = await decompressBatch(read.bytes, batch, recordBatchBytesMax);
  for (const record of iterateRecords(bytes, batch.header)) {
    if (record.offset !== offset) continue;
    const { timestamp: timestampMs, key: rawKey, value: rawValue } = record;
    const found = fingerprintOf({ offset, timestampMs, rawKey, rawValue });
    return found === fingerprint ? "same" : "different";
  }
  return "removed";
}
