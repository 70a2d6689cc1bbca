// A Streams app records topic ids, which are different in the restored cluster.

import { MalformedError, recordBatchBytesMax, type TopicId, utf8Decode } from "@sordini/base";
import { isAppHeader, metadataTopicOf, replaceEntryTopicIds } from "@sordini/model";
import {
  BatchBuilder,
  isCompacted,
  iterateRecords,
  recordBytesOf,
  stampBatch,
} from "@sordini/records";
import type { RestorePorts } from "./ports.ts";
import { isLost, readPartition, type StoredBatch, type StoredPartition } from "./read-partition.ts";

/** An app's header is a single short record, so no larger batch has to be decompressed. */
const headerBatchBytesMax = 4096;

/** Returns whether a Streams app has marked this partition as the one with its entries. */
export async function hasAppEntries(
  ports: RestorePorts,
  source: StoredPartition,
  topic: string,
): Promise<boolean> {
  // No header is valid under any other name, so those topics need no request.
  if (!topic.endsWith(metadataTopicOf(""))) return false;
  for await (const block of readPartition({ ...source, end: Math.min(1, source.end) }, 0)) {
    const [batch] = isLost(block) ? [] : block.batches;
    if (batch === undefined || batch.bytes.length > headerBatchBytesMax) continue;
    try {
      const [first] = recordsOf(ports, batch);
      return isAppHeader(utf8Decode(first?.value ?? new Uint8Array()), { topic });
    } catch (error) {
      // The leader decides whether such a batch can be restored. It is not a header in any case.
      if (!(error instanceof MalformedError)) throw error;
    }
  }
  return false;
}

/** Replaces the topic ids in a batch of `<app>-metadata`. Returns null for any other batch. */
export function withNewTopicIds(
  ports: RestorePorts,
  { header, bytes }: StoredBatch,
  newIds: ReadonlyMap<TopicId, TopicId>,
): Uint8Array | null {
  if (isCompacted(header)) return null;
  const builder = new BatchBuilder({ bytesMax: recordBatchBytesMax });
  for (const record of recordsOf(ports, { header, bytes })) {
    const text = utf8Decode(record.value ?? new Uint8Array());
    const value = replaceEntryTopicIds(text, newIds);
    if (value === null) return null;
    builder.append({ key: record.key, value, headers: record.readHeaders() }, record.timestamp);
  }
  const batch = builder.build({ crc32c: ports.crc32c });
  stampBatch(batch, 0, header);
  return batch;
}

function recordsOf({ compression }: RestorePorts, { header, bytes }: StoredBatch) {
  const options = { compression, bytesMax: recordBatchBytesMax };
  return iterateRecords(recordBytesOf(bytes, { header, position: 0 }, options), header);
}
