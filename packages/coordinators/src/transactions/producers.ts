import { type Failure, failure, quoted, transactionalIdLengthMax } from "@sordini/base";
import {
  producerEpochMax,
  type ProducerIdentity,
  type TransactionalIdentity,
} from "@sordini/model";
import type { TransactionContext } from "./context.ts";
import { isPrepared, type TransactionImage, type TransactionMetadata } from "./image.ts";

// Which producer owns a transactional id, and how its epoch advances (I35).

/** The last epoch that a producer gets. The one above it is reserved for markers that fence it. */
export const lastUsableEpoch = producerEpochMax - 1;

/** Returns INVALID_REQUEST if the text cannot be a transactional id, or null if it can. */
export function checkTransactionalId(transactionalId: string): Failure | null {
  if (transactionalId === "") {
    return failure("INVALID_REQUEST", "The transactional id is empty. Set transactional.id.");
  }
  if (transactionalId.length <= transactionalIdLengthMax) return null;
  const message = `The transactional id is longer than ${transactionalIdLengthMax} characters`;
  return failure("INVALID_REQUEST", message);
}

/**
 * Returns null if the producer owns the id, even if it does not know its latest epoch yet.
 * Otherwise it returns PRODUCER_FENCED or INVALID_PRODUCER_ID_MAPPING.
 */
export function checkOwner(
  { ids }: TransactionImage,
  producer: TransactionalIdentity,
): Failure | null {
  const metadata = ids.get(producer.transactionalId);
  if (metadata !== undefined && isOwner(metadata, producer)) return null;
  return identityError(metadata, producer);
}

/** Returns whether the producer has the id's current epoch, or may still ask for it. */
export function isOwner(metadata: TransactionMetadata, producer: ProducerIdentity): boolean {
  return isCurrent(metadata, producer) || isOneEpochBehind(metadata, producer);
}

/** Returns whether the producer has the id's current producer id and epoch. */
export function isCurrent(metadata: TransactionMetadata, producer: ProducerIdentity): boolean {
  const { producerId, producerEpoch } = producer;
  return producerId === metadata.producerId && producerEpoch === metadata.producerEpoch;
}

/** Returns whether the producer owns the id but has not learned of the latest epoch bump. */
export function isOneEpochBehind(
  metadata: TransactionMetadata,
  { producerId, producerEpoch }: ProducerIdentity,
): boolean {
  if (!metadata.acceptsPreviousEpoch) return false;
  if (metadata.producerEpoch === 0) {
    const { previousProducerId, previousProducerEpoch } = metadata;
    return producerId === previousProducerId && producerEpoch === previousProducerEpoch;
  }
  return producerId === metadata.producerId && producerEpoch === metadata.producerEpoch - 1;
}

/** What an epoch bump means for the producer that has the current epoch. */
export type EpochBump = "keepProducer" | "replaceProducer";

/**
 * Moves to the next epoch, or to epoch 0 of a new producer id if the epochs are exhausted. Every
 * bump goes through this function, so no path can overflow the epoch (KAFKA-19367). Fails with
 * COORDINATOR_LOAD_IN_PROGRESS if it needs a producer id and the broker has none.
 */
export function bumpEpoch(
  metadata: TransactionMetadata,
  bump: EpochBump,
  context: TransactionContext,
): TransactionMetadata | Failure {
  const bumped = { ...metadata, acceptsPreviousEpoch: bump === "keepProducer" };
  if (metadata.producerEpoch < lastUsableEpoch) {
    return { ...bumped, producerEpoch: metadata.producerEpoch + 1 };
  }
  const producerId = context.takeProducerId();
  if (producerId === null) return noProducerId();
  return {
    ...bumped,
    producerId,
    producerEpoch: 0,
    previousProducerId: metadata.producerId,
    previousProducerEpoch: lastUsableEpoch,
  };
}

/**
 * Returns the identity under which the transaction is logged and its markers are written. It is the
 * current one, unless the decision has exhausted the epochs and changed the producer id. The
 * partitions then know the transaction only by the old id.
 */
export function markerIdentityOf(metadata: TransactionMetadata): ProducerIdentity {
  const { producerId, producerEpoch, previousProducerId, version } = metadata;
  const hasNewId = isPrepared(metadata) && version === 2 && producerEpoch === 0;
  if (hasNewId) return { producerId: previousProducerId, producerEpoch: producerEpochMax };
  return { producerId, producerEpoch };
}

/** Returns the error for a producer that does not have the id's current identity. */
export function identityError(
  metadata: TransactionMetadata | undefined,
  producer: TransactionalIdentity,
): Failure {
  const { transactionalId, producerId } = producer;
  const ownIds = [metadata?.producerId, metadata?.previousProducerId];
  if (metadata !== undefined && producerId >= 0 && ownIds.includes(producerId)) {
    return fenced(metadata, producer);
  }
  const invalid = checkTransactionalId(transactionalId);
  if (invalid !== null) return invalid;
  return failure(
    "INVALID_PRODUCER_ID_MAPPING",
    `Producer id ${producerId} does not belong to transactional id ${quoted(transactionalId)}, ` +
      "which may have expired (transactional.id.expiration.ms). Initialize the producer again.",
  );
}

/** Returns PRODUCER_FENCED, with a message that says whether the producer can recover. */
export function fenced(metadata: TransactionMetadata, producer: TransactionalIdentity): Failure {
  const id = quoted(producer.transactionalId);
  if (isOneEpochBehind(metadata, producer)) {
    return failure(
      "PRODUCER_FENCED",
      `The transaction of ${id} in epoch ${producer.producerEpoch} has already ended. The ` +
        "coordinator aborts a transaction whose producer disconnects or exceeds its timeout " +
        `(${metadata.transactionTimeoutMs} ms). Abort it and begin a new one.`,
    );
  }
  return failure(
    "PRODUCER_FENCED",
    `Producer ${producer.producerId} with epoch ${producer.producerEpoch} has been fenced: ` +
      `another producer has taken over transactional id ${id}, or an operator has aborted its ` +
      "transaction. Close this producer.",
  );
}

/** Returns the retriable error for a command that needs a producer id while the broker has none. */
export function noProducerId(): Failure {
  const message = "The coordinator is waiting for producer ids from the controller; retry";
  return failure("COORDINATOR_LOAD_IN_PROGRESS", message);
}
