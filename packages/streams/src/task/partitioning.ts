import { crc32 } from "node:zlib";
import { partitionOfKey } from "@sordini/client";
import type { InputRecord, Subtopology } from "../contracts/plan.ts";
import type { PartitionCheck } from "../contracts/task.ts";
import { listed, StreamsError } from "../errors.ts";

/** The default partitioners of Java's client and the SDK, of librdkafka, and of Sarama. */
const partitioners: Readonly<Record<string, (key: Uint8Array, count: number) => number>> = {
  murmur2: partitionOfKey,
  "CRC-32": (key, count) => crc32(key) % count,
  "FNV-1a": (key, count) => Math.abs(fnv1a(key)) % count,
};

/**
 * Verifies that the topics that meet in a subtopology's state have equal keys in equal partitions.
 * That holds if one partitioner explains all of their records, so all tasks share this object.
 */
export class Partitioning implements PartitionCheck {
  readonly topics: readonly string[];
  /** The names of the partitioners that explain all records so far. It is never empty. */
  candidates: readonly string[];

  constructor({ sources }: Subtopology) {
    const joined = sources.filter((source) => source.requiresKeyPartitioning);
    const hasRepartition = joined.some((source) => source.isRepartition);
    this.topics = joined.map((source) => source.topicName);
    this.candidates = hasRepartition ? ["murmur2"] : Object.keys(partitioners);
  }

  check({ rawKey, topic, partition, offset }: InputRecord, partitionCount: number): void {
    if (rawKey === null) return;
    const explains = (name: string) => partitioners[name]?.(rawKey, partitionCount) === partition;
    if (this.candidates.every(explains)) return;
    if (this.candidates.some(explains)) {
      this.candidates = this.candidates.filter(explains);
      return;
    }
    throw new StreamsError(
      "WRONG_PARTITION",
      `The record at offset ${offset} of ${topic}-${partition} is not in the partition that ` +
        `${this.candidates.join(" or ")} chooses for its key, so it could miss the records with ` +
        `that key in ${listed(this.topics)}. Either their producers partition differently ` +
        "(librdkafka uses CRC-32, whereas Java, the SDK and keyBy use murmur2), or a partition " +
        "count has changed. Use keyBy on each topic before they meet. If the app has already " +
        "run, that usually needs `sordini streams reset`.",
    );
  }
}

/** Returns the 32-bit FNV-1a hash as a signed integer. */
function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c_9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x0100_0193);
  return hash;
}
