// A Streams app records topic ids, which are different in the restored cluster.

import {
  describeTooLarge,
  escapedBytesOf,
  isTooLargeToParse,
  MalformedError,
  parsedBytesMax,
  recordBatchBytesMax,
  type TopicId,
  utf8Decode,
} from "@sordini/base";
import { isAppHeader, metadataTopicOf, replaceEntryTopicIds } from "@sordini/model";
import {
  BatchBuilder,
  DecompressedTooLargeError,
  isCompacted,
  iterateRecords,
  recordBytesOf,
  type RecordContent,
  type RecordView,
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
    if (batch !== undefined) return isAppHeaderBatch(ports, batch, topic);
  }
  return false;
}

/** Returns whether a topic's first batch is a Streams app's header. It parses no large batch. */
export function isAppHeaderBatch(ports: Codecs, batch: StoredBatch, topic: string): boolean {
  if (batch.bytes.length > headerBatchBytesMax) return false;
  try {
    const [first] = recordsOf(ports, batch);
    return isAppHeader(utf8Decode(first?.value ?? new Uint8Array()), { topic });
  } catch (error) {
    // The leader decides whether such a batch can be restored. It is not a header in any case.
    if (error instanceof MalformedError) return false;
    throw error;
  }
}

/**
 * Replaces the topic ids in a batch of `<app>-metadata`. Returns null if the batch must be copied
 * unchanged. If that is because it cannot be parsed, `onUnparsed` gets a sentence with the reason.
 */
export function withNewTopicIds(
  ports: Codecs,
  batch: StoredBatch,
  options: RewriteOptions,
): Uint8Array | null {
  if (isCompacted(batch.header)) return null;
  try {
    return rewrite(ports, batch, options);
  } catch (error) {
    // The content decides what is thrown. For example, the records may no longer fit into a batch.
    const isTooLarge = error instanceof DecompressedTooLargeError;
    options.onUnparsed(
      isTooLarge ? describeTooLarge("It") : `It cannot be parsed: ${String(error)}.`,
    );
    return null;
  }
}

type Codecs = Pick<RestorePorts, "compression" | "crc32c">;

interface RewriteOptions {
  readonly newIds: ReadonlyMap<TopicId, TopicId>;
  readonly onUnparsed: (reason: string) => void;
  /** Gets the text of each entry, with the old ids. */
  readonly onEntry?: (text: string) => void;
}

function rewrite(ports: Codecs, stored: StoredBatch, options: RewriteOptions): Uint8Array | null {
  const builder = new BatchBuilder({ bytesMax: recordBatchBytesMax });
  let isChanged = false;
  for (const record of recordsOf(ports, stored)) {
    const text = utf8Decode(record.value ?? new Uint8Array());
    options.onEntry?.(text);
    const replaced = replaceEntryTopicIds(text, options.newIds) ?? text;
    isChanged ||= replaced !== text;
    const value = replaced === text ? record.value : replaced;
    if (!builder.append({ ...contentOf(record), value }, record.timestamp)) {
      throw new RangeError("Its records do not fit into one batch with the new ids");
    }
  }
  if (!isChanged) return null;
  const batch = builder.build({ crc32c: ports.crc32c });
  stampBatch(batch, 0, stored.header);
  return batch;
}

/** Returns what a `BatchBuilder` needs to write the same record again, byte for byte. */
export function contentOf(record: RecordView): RecordContent {
  const headers = record
    .readHeaders()
    .map((each) => ({ ...each, key: escapedBytesOf(each.key) ?? each.key }));
  return { key: record.key, value: record.value, headers };
}

function recordsOf({ compression }: Codecs, { header, bytes }: StoredBatch) {
  const options = { compression, bytesMax: parsedBytesMax };
  const records = recordBytesOf(bytes, { header, position: 0 }, options);
  if (isTooLargeToParse(records.length)) {
    throw new DecompressedTooLargeError(`more than ${parsedBytesMax} bytes`);
  }
  return iterateRecords(records, header);
}
