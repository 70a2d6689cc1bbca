import {
  type Budget,
  type Crc32c,
  type Failure,
  failure,
  isFailure,
  MalformedError,
} from "@sordini/base";
import {
  type BatchHeader,
  type LocatedBatch,
  opaqueBatch,
  readBatchHeader,
  validateProduced,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import { entryOverheadBytes, produceRecordsMax } from "../limits.ts";
import type { BrokerMeter } from "../ports/meter.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { PendingAppend } from "../replicas/produce-waiters.ts";
import type { ProducerBudget } from "../replicas/producer-budget.ts";
import {
  checkSequence,
  type DuplicateBatch,
  isDuplicate,
  type NewBatch,
} from "../replicas/sequence-check.ts";
import type { RecordSet, ValidationResult } from "../replicas/validation-queue.ts";
import {
  firstHeaderOf,
  type ParsedRequest,
  type PartitionRequest,
  recheckLeader,
} from "./partition-request.ts";
import { ProducerAdmission } from "./producer-admission.ts";
import type { RecordValidator } from "./record-validator.ts";
import { RetryComparer } from "./retry-comparer.ts";
import { checkTransaction, verificationFailure } from "./transaction-rules.ts";
import { principalOf } from "../admission/caller.ts";

export interface AppenderOptions extends ReplicaLookup {
  readonly budget: Budget;
  readonly producerBudget: ProducerBudget;
  readonly crc32c: Crc32c;
  readonly inspector: RecordInspector;
  readonly clock: ClusterClock;
  readonly meter?: BrokerMeter | undefined;
}

/**
 * The last step of the produce path. It checks batches against the producer state and appends them
 * in the same tick, so that no other batch or marker can come between.
 *
 * Its methods return an error, or null if `done` has been or will be called with the outcome.
 */
export class Appender {
  readonly #options: AppenderOptions;
  readonly #validator: RecordValidator;
  readonly #admission: ProducerAdmission;
  readonly #comparer: RetryComparer;

  constructor(options: AppenderOptions, validator: RecordValidator) {
    this.#options = options;
    this.#validator = validator;
    this.#admission = new ProducerAdmission(options.producerBudget, options.clock);
    this.#comparer = new RetryComparer(options.inspector);
  }

  /** Appends the batches, or acknowledges them as a retry. */
  append(entry: ParsedRequest, validated: ValidationResult, leader: LeaderReplica): Failure | null {
    if (isFailure<RecordSet>(validated)) return this.refuse(entry, validated, leader);
    let isNewProducer = false;
    if (isIdempotent(entry.batches)) {
      // Retries are recognized by the batches as they were sent, before any recompression.
      const sequence = checkSequence(leader.producers, firstHeaderOf(entry.batches));
      if (isDuplicate(sequence)) return this.#acknowledgeRetry(entry, sequence, leader);
      const refusal = this.#checkProducer(entry, sequence, leader);
      if (refusal !== null) return unlessInFlight(leader, entry.batches, refusal);
      isNewProducer = !isFailure<NewBatch>(sequence) && sequence.isNewProducer;
    }
    const count = validated.batches.reduce((sum, { header }) => sum + header.recordCount, 0);
    const countMax = Math.min(produceRecordsMax, Number.MAX_SAFE_INTEGER - leader.logEnd);
    if (count > countMax) {
      const message = `Too many records for ${leader.name}: ${count}, but the limit is ${countMax}`;
      return failure("INVALID_RECORD", message);
    }
    const { producerBudget } = this.#options;
    const location = isNewProducer
      ? producerBudget.chargeTo(principalOf(entry.caller), () =>
          this.#appendToLog(validated, leader),
        )
      : this.#appendToLog(validated, leader);
    const { sizeBytes } = location;
    this.#options.meter?.onAppended(leader.ref.topicId, { sizeBytes, recordCount: count });
    respondAfterAcks(entry, location, leader);
    return null;
  }

  /**
   * Refuses invalid batches, unless they are a retry. The first copy may have been accepted before
   * the topic's configuration changed. If its retry were refused, the application would send the
   * records again as new ones, and they would be stored twice.
   */
  refuse(entry: PartitionRequest, error: Failure, leader: LeaderReplica): Failure | null {
    const limits = {
      batchBytesMax: entry.partition.batches.length,
      batchCountMax: 1,
    };
    const batches = validateProduced(entry.partition.batches, this.#options.crc32c, limits);
    if (isFailure<readonly LocatedBatch[]>(batches) || !isIdempotent(batches)) return error;
    const sequence = checkSequence(leader.producers, firstHeaderOf(batches));
    if (!isDuplicate(sequence)) return unlessInFlight(leader, batches, error);
    return this.#acknowledgeRetry({ ...entry, batches, verification: null }, sequence, leader);
  }

  /** Keeps the producer's later batches from overtaking these, which it is going to send again. */
  expectRetry({ partition }: PartitionRequest): void {
    const leader = findLeaderReplica(this.#options, partition);
    if (isFailure<LeaderReplica>(leader) || !leader.isWritable) return;
    const first = firstHeaderOrNull(partition.batches);
    if (first === null) return;
    // The sequence numbers of a known producer keep its batches in order.
    if (first.producerId === -1 || leader.producers.has(first.producerId)) return;
    this.#admission.expectRetry(leader.name, first);
  }

  /** Returns null if the producer may append these batches, which are not a retry. */
  #checkProducer(
    entry: ParsedRequest,
    sequence: NewBatch | Failure,
    leader: LeaderReplica,
  ): Failure | null {
    const { transaction, verification, batches } = entry;
    const unverified = verificationFailure(verification);
    if (unverified !== null) return unverified;
    if (isFailure<NewBatch>(sequence)) return sequence;
    const first = firstHeaderOf(batches);
    const { producers, name } = leader;
    const misplaced = checkTransaction(first, { producers, transaction, verification });
    if (misplaced !== null) return misplaced;
    return sequence.isNewProducer
      ? this.#admission.admit(name, first, principalOf(entry.caller))
      : null;
  }

  /** Responds to a retry with the offset of its first copy, unless its records are different. */
  #acknowledgeRetry(entry: ParsedRequest, sequence: DuplicateBatch, leader: LeaderReplica): null {
    if (!sequence.crcDiffers) respondAfterAcks(entry, locationOf(sequence), leader);
    else void this.#compareRetry(entry, sequence, leader);
    return null;
  }

  /** A retry is never appended, so later requests of its connection need not wait for this. */
  async #compareRetry(
    entry: ParsedRequest,
    sequence: DuplicateBatch,
    leader: LeaderReplica,
  ): Promise<void> {
    const { partition, batches, caller } = entry;
    const heldBytes = partition.batches.length + entryOverheadBytes;
    this.#options.budget.acquire(caller, heldBytes);
    const sent = opaqueBatch(partition.batches, batches[0] as LocatedBatch);
    const retry = { sent, baseOffset: sequence.baseOffset, caller };
    const isWanted = () => recheckLeader(this.#options, entry, leader) === null;
    const mismatch = await this.#comparer.compare(retry, { log: leader, isWanted });
    this.#options.budget.release(caller, heldBytes);
    const refusal = recheckLeader(this.#options, entry, leader) ?? mismatch;
    if (refusal === null) respondAfterAcks(entry, locationOf(sequence), leader);
    else entry.done(entry.index, refusal);
  }

  #appendToLog(validated: RecordSet, leader: LeaderReplica): LogLocation {
    const usesAppendTime = leader.config.timestampType === "LogAppendTime";
    const appendTimeMs = usesAppendTime ? this.#options.clock.wallMs() : -1;
    const { bytes, batches } = usesAppendTime
      ? this.#validator.stampAppendTime(validated, appendTimeMs)
      : validated;
    const baseOffset = leader.logEnd;
    const end = leader.append(bytes, batches);
    return { baseOffset, end, sizeBytes: bytes.length, appendTimeMs };
  }
}

/** The location of appended batches in the log. */
type LogLocation = Pick<PendingAppend, "baseOffset" | "end" | "sizeBytes" | "appendTimeMs">;

/**
 * Returns `error`, or a timeout if an earlier copy of the batches is in the validation queue. That
 * copy may still be stored, so the producer must not get a definite error (I23).
 */
function unlessInFlight(
  leader: LeaderReplica,
  batches: readonly LocatedBatch[],
  error: Failure,
): Failure {
  if (!batches.some(({ header }) => leader.validationQueue.hasCopyOf(header))) return error;
  return failure("REQUEST_TIMED_OUT", "An earlier copy of this batch is still in flight; retry");
}

/** Returns the location of the stored copy of a retry. */
function locationOf({ baseOffset, nextOffset }: DuplicateBatch): LogLocation {
  return { baseOffset, end: nextOffset, sizeBytes: 0, appendTimeMs: -1 };
}

/** Responds once the batches satisfy the request's `acks`. */
function respondAfterAcks(
  entry: PartitionRequest,
  location: LogLocation,
  leader: LeaderReplica,
): void {
  const { caller, acks, index, done } = entry;
  const { baseOffset, end, sizeBytes, appendTimeMs } = location;
  const pending = { caller, acks, index, done, baseOffset, end, sizeBytes, appendTimeMs };
  leader.waitFor(pending, entry.timeoutMs);
}

function isIdempotent(batches: readonly LocatedBatch[]): boolean {
  return batches.some(({ header }) => header.producerId !== -1);
}

/** A request can be refused before its batches have been validated, so they may be malformed. */
function firstHeaderOrNull(batches: Uint8Array): BatchHeader | null {
  try {
    return readBatchHeader(batches, 0);
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
