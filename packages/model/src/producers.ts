// The rules for idempotent producers that the SDK and the broker share.

/**
 * Identifies an idempotent producer. The first batch of an epoch must have sequence 0, and after it
 * the partition refuses batches of earlier epochs (I27).
 */
export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The largest producer epoch. A producer that reaches it is given a new producer id (I29). */
export const producerEpochMax = 0x7fff;

/**
 * The number of batches per producer that a partition remembers in order to detect duplicates. A
 * producer must not have more batches than this in flight to one partition (I27).
 */
export const producerBatchesMax = 5;

const sequenceMax = 0x7fff_ffff;

/** Adds `count` to a sequence number, which wraps from 2^31 - 1 to 0 (I27). */
export function sequenceAfter(sequence: number, count: number): number {
  return (sequence + count) % (sequenceMax + 1);
}
