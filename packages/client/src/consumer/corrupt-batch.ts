import { MalformedError } from "@sordini/base";
import { type BatchHeader, DecompressedTooLargeError } from "@sordini/records";
import { SordiniError } from "../errors.ts";
import type { TopicPartition } from "../types/topic.ts";

/**
 * Converts a MalformedError (a corrupt or oversized batch) to CORRUPT_MESSAGE. Returns other errors
 * unchanged.
 */
export function toCorruptError(
  { topicPartition, header }: { topicPartition: TopicPartition; header: BatchHeader },
  error: unknown,
): unknown {
  if (!(error instanceof MalformedError)) return error;
  const { topic, partition } = topicPartition;
  const where = `The batch at offset ${header.baseOffset} of ${topic}-${partition}`;
  const message =
    error instanceof DecompressedTooLargeError
      ? `exceeds maxDecompressedBytes when decompressed: ${error.message}`
      : `is corrupt: ${error.message}`;
  return new SordiniError("CORRUPT_MESSAGE", `${where} ${message}`, {
    topic,
    partition,
    cause: error,
  });
}
