import type { Failure, Millis } from "@sordini/base";
import type { TransactionMarker, TransactionRef, TransactionVersion } from "@sordini/model";
import type { PartitionRef } from "@sordini/metadata";

// The interfaces through which the transaction coordinator and the partitions call each other.

/**
 * A partition leader's check of a producer's first transactional write. In version 1 the
 * coordinator only checks that the partition was added. In version 2 it adds the partition.
 */
export interface VerifyRequest extends TransactionRef {
  readonly partition: PartitionRef;
}

/** Lets a partition leader call the transaction coordinator, which may be on another broker. */
export interface TransactionVerifier {
  /**
   * Resolves to null once the coordinator has durably recorded the partition in the producer's open
   * transaction, so that a marker is certain to follow (KIP-890). Never rejects.
   *
   * It retries while the coordinator moves, loads or completes the previous transaction, and fails
   * with COORDINATOR_NOT_AVAILABLE after `timeoutMs`. The other errors are final:
   * INVALID_PRODUCER_EPOCH (the producer is fenced, or its transaction has ended),
   * INVALID_PRODUCER_ID_MAPPING and TRANSACTION_ABORTABLE (the partition was not added, or there
   * are too many open transactions).
   */
  verify(request: VerifyRequest, timeoutMs: Millis): Promise<Failure | null>;
}

/** A marker to append to one partition. */
export interface MarkerRequest extends TransactionMarker {
  readonly version: TransactionVersion;
  readonly partition: PartitionRef;
}

/** Lets a transaction coordinator write to the partitions that this broker leads. */
export interface MarkerWriter {
  /**
   * Appends the marker and resolves to null once it has committed. Repeating a marker is harmless.
   * Never rejects. TRANSACTION_COORDINATOR_FENCED and INVALID_PRODUCER_EPOCH are final, and mean
   * that a newer coordinator or epoch has written to the partition. Other errors may be retried.
   */
  writeMarker(request: MarkerRequest, timeoutMs: Millis): Promise<Failure | null>;
}
