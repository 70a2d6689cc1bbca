import type { SordiniError } from "../errors.ts";
import type { Isolation } from "./consumer.ts";
import type { TopicPartition } from "./topic.ts";

/** Where `readBatches` reads. */
export interface BatchPosition extends TopicPartition {
  /** An offset below the end of the partition. At the end, the call waits and then times out. */
  readonly offset: number;
}

/** Options for `readBatches`. */
export interface ReadBatchesOptions {
  /**
   * The size of all results together, which the positions share equally. A batch is never split, so
   * each broker may exceed it by one batch. Default: 1 MiB.
   */
  readonly bytesMax?: number;
  /** Default: "read_committed", with which a partition ends at its last stable offset. */
  readonly isolation?: Isolation;
}

/** A result of `readBatches`. */
export interface StoredBatches extends TopicPartition {
  /**
   * Whole record batches in Kafka's format, which may be compressed or be transaction markers. The
   * first may start below the position. It is empty if other partitions have used up `bytesMax`.
   */
  readonly bytes: Uint8Array;
  /** The base offsets of the batches that belong to aborted transactions, with "read_committed". */
  readonly abortedOffsets: readonly number[];
  /** Why the partition could not be read within a few seconds, or null. */
  readonly error: SordiniError | null;
}
