// An export that sorts a partition by date keeps records as bytes, apart from their batches.

import type { ByteWriter } from "@sordini/base";
import { type BatchHeader, RecordView } from "@sordini/records";
import type { ConsumedRecord } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { FetchedRecord, recordReaderOf } from "./record.ts";

/** Appends a record that a consumer without serdes has returned. */
export function serializeRecord(record: ConsumedRecord, writer: ByteWriter): void {
  const { bytes, baseOffset } = FetchedRecord.encodedOf(record as unknown as FetchedRecord);
  writer.varlong(baseOffset).int64(record.timestampMs).raw(bytes);
}

/** Yields the records that `serializeRecord` has written. They are views of the bytes. */
export function* deserializeRecords(
  bytes: Uint8Array,
  topicPartition: TopicPartition,
): Generator<ConsumedRecord, void> {
  for (const reader = recordReaderOf(bytes); reader.remaining > 0;) {
    // A record reads only these fields of its batch, whose timestamp then replaces its own.
    const header = {
      baseOffset: reader.varlong(),
      maxTimestamp: reader.int64(),
      timestampType: "logAppendTime",
      baseTimestamp: 0,
      lastOffsetDelta: Number.POSITIVE_INFINITY,
    } as BatchHeader;
    const source = { topicPartition, definition: undefined, header };
    yield new FetchedRecord(new RecordView(reader, header), source) as ConsumedRecord;
  }
}
