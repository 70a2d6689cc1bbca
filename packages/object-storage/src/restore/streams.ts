// A Streams app records topic ids, which are different in the restored cluster.

import { recordBatchBytesMax, type TopicId, utf8Decode } from "@sordini/base";
import { replaceEntryTopicIds } from "@sordini/model";
import {
  BatchBuilder,
  isCompacted,
  iterateRecords,
  recordBytesOf,
  stampBatch,
} from "@sordini/records";
import type { RestorePorts } from "./ports.ts";
import type { StoredBatch } from "./read-partition.ts";

/** Replaces the topic ids in a batch of `<app>-metadata`. Returns null for any other batch. */
export function withNewTopicIds(
  { compression, crc32c }: RestorePorts,
  { header, bytes }: StoredBatch,
  newIds: ReadonlyMap<TopicId, TopicId>,
): Uint8Array | null {
  if (isCompacted(header)) return null;
  const bytesMax = recordBatchBytesMax;
  const records = recordBytesOf(bytes, { header, position: 0 }, { compression, bytesMax });
  const builder = new BatchBuilder({ bytesMax });
  for (const record of iterateRecords(records, header)) {
    const text = utf8Decode(record.value ?? new Uint8Array());
    const value = replaceEntryTopicIds(text, newIds);
    if (value === null) return null;
    builder.append({ key: record.key, value, headers: record.readHeaders() }, record.timestamp);
  }
  const batch = builder.build({ crc32c });
  stampBatch(batch, 0, header);
  return batch;
}
