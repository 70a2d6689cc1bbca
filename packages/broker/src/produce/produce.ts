import { type Failure, failure, isFailure, isRetriable, type Millis } from "@sordini/base";
import { type LocatedBatch, validateProduced } from "@sordini/records";
import { type CallerId, callerIdOf } from "../admission/caller.ts";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";
import type {
  Acks,
  PartitionFailure,
  ProduceDone,
  ProducePartition,
  ProduceRequest,
} from "../api.ts";
import {
  entryOverheadBytes,
  busyPeerTimeoutMs,
  produceInFlightOverrunMax,
  requestTimeoutMsMax,
} from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import { checkSequence, isDuplicate } from "../replicas/sequence-check.ts";
import type { RecordSet, ValidationResult } from "../replicas/validation-queue.ts";
import type { Verification } from "../replicas/verifications.ts";
import type { TransactionVerifier } from "../ports/transaction-ports.ts";
import { Appender, type AppenderOptions } from "./appender.ts";
import {
  findWritableLeader,
  firstHeaderOf,
  type ParsedRequest,
  parsedRequestOf,
  type PartitionRequest,
  recheckLeader,
} from "./partition-request.ts";
import { RecordValidator, validationQueryFor } from "./record-validator.ts";
import { checkTransactionalFlags, continuesTransaction } from "./transaction-rules.ts";

export interface ProducePathOptions extends AppenderOptions {
  readonly waits: LeaderWaits;
  readonly wheel: DeadlineWheel;
  readonly verifier: TransactionVerifier;
}

/** The settings for a batch with `isAccepted`. */
const noLimits = { maxMessageBytes: 2 ** 30, cleanupPolicy: "delete" } as const;

/**
 * Handles produce requests: validates each partition's batches, and passes them to the `Appender`
 * in the order in which their connection sent them. All checks come before the append, so a
 * rejected batch is definitely not stored (I23).
 *
 * The common path is synchronous and creates no promise or timer. A large compressed batch is
 * validated asynchronously, and the first batch of a transaction waits for its coordinator. Later
 * batches of the same connection and partition wait behind them.
 */
export class ProducePath {
  readonly #options: ProducePathOptions;
  readonly #validator: RecordValidator;
  readonly #appender: Appender;

  constructor(options: ProducePathOptions) {
    this.#options = options;
    this.#validator = new RecordValidator(options);
    this.#appender = new Appender(options, this.#validator);
  }

  /** Calls `done` once for each partition of the request, possibly before this method returns. */
  produce(request: ProduceRequest, done: ProduceDone): void {
    const { partitions, transaction } = request;
    const caller = callerIdOf(request.caller);
    const refusal = checkAcks(request) ?? this.#checkMemory(caller);
    const acks = request.acks as Acks;
    const timeoutMs = Math.min(Math.max(0, request.timeoutMs), requestTimeoutMsMax);
    for (let index = 0; index < partitions.length; index++) {
      const partition = partitions[index] as ProducePartition;
      const entry = { caller, acks, timeoutMs, transaction, done, partition, index };
      if (refusal === null && this.#options.waits.mustWait(partition, caller)) {
        this.#appendAfterWait(entry);
        continue;
      }
      const error = refusal ?? this.#append(entry);
      if (error !== null) this.#fail(entry, error);
    }
  }

  /** Appends the batches when the leader is ready. Until then they count towards the budget. */
  #appendAfterWait(request: PartitionRequest): void {
    const { budget, clock, waits } = this.#options;
    const { partition, caller, timeoutMs } = request;
    const heldBytes = partition.batches.length + entryOverheadBytes;
    budget.acquire(caller, heldBytes);
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    waits.wait(partition, { caller, timeoutMs }, () => {
      const remainingMs = Math.max(0, deadlineMs - clock.monotonicMs());
      const error = this.#append({ ...request, timeoutMs: remainingMs });
      budget.release(caller, heldBytes);
      if (error !== null) this.#fail(request, error);
    });
  }

  /** Reports an error. Every refusal ends here, so that no retry can be overtaken (I27). */
  #fail(request: PartitionRequest, error: PartitionFailure): void {
    if (isRetriable(error.error)) this.#appender.expectRetry(request);
    request.done(request.index, error);
  }

  /** Returns an error, or null if `done` has been or will be called with the outcome. */
  #append(request: PartitionRequest): PartitionFailure | null {
    const { crc32c, clock } = this.#options;
    const { partition, caller, transaction } = request;
    const leader = findWritableLeader(this.#options, request);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const { validationQueue } = leader;
    const config = partition.isAccepted ? { ...leader.config, ...noLimits } : leader.config;
    const batches = validateProduced(partition.batches, crc32c, {
      batchBytesMax: config.maxMessageBytes,
      batchCountMax: 1,
    });
    if (isFailure<readonly LocatedBatch[]>(batches)) {
      return this.#appender.refuse(request, batches, leader);
    }
    const mismatch = checkTransactionalFlags(batches, transaction);
    if (mismatch !== null) return this.#appender.refuse(request, mismatch, leader);
    const verification = this.#verifyIfOpening(request, batches, leader);
    const entry = parsedRequestOf(request, batches, verification);
    const query = validationQueryFor(config, clock);
    const sent = { bytes: partition.batches, batches };
    const validated = this.#validator.check(sent, { query, caller });
    const isFirst = !validationQueue.has(caller);
    if (verification === null && isFirst && !(validated instanceof Promise)) {
      return this.#appender.append(entry, validated, leader);
    }
    this.#enqueue(entry, validated, leader);
    return null;
  }

  /**
   * Verifies batches that would open a transaction. A retry of stored batches opens none, and must
   * get their offset even if the coordinator has ended their transaction.
   */
  #verifyIfOpening(
    { transaction }: PartitionRequest,
    batches: readonly LocatedBatch[],
    leader: LeaderReplica,
  ): Verification | null {
    if (transaction === undefined) return null;
    const first = firstHeaderOf(batches);
    if (continuesTransaction(first, leader.producers)) return null;
    if (isDuplicate(checkSequence(leader.producers, first))) return null;
    const { producerId, producerEpoch } = first;
    const request = { ...transaction, producerId, producerEpoch, partition: leader.ref };
    const verify = () => this.#options.verifier.verify(request, busyPeerTimeoutMs);
    return leader.verifications.hold(request, verify);
  }

  /**
   * Queues the batches until they are validated and verified, and the connection's earlier ones are
   * appended. If the request times out first, they are dropped.
   */
  #enqueue(
    entry: ParsedRequest,
    validated: ValidationResult | Promise<ValidationResult>,
    leader: LeaderReplica,
  ): void {
    const { budget, clock, wheel } = this.#options;
    const { partition, index, caller, timeoutMs, done, batches, verification } = entry;
    let heldBytes = partition.batches.length + entryOverheadBytes;
    budget.acquire(caller, heldBytes);
    // Recompression can turn a few bytes into a megabyte, which must be accounted for (I47).
    const retain = (result: ValidationResult): ValidationResult => {
      if (isFailure<RecordSet>(result) || result.bytes === partition.batches) return result;
      // The check ignores the bytes that these batches already hold. Otherwise a large batch would
      // exceed the limit by itself, and fail in every retry.
      const error = this.#checkMemory(caller, heldBytes);
      if (error !== null) return error;
      heldBytes += result.bytes.length;
      budget.acquire(caller, result.bytes.length);
      return result;
    };
    const timeout = new QueueTimeout(() => done(index, queueTimedOut(timeoutMs, verification)));
    wheel.add(timeout, timeoutMs);
    const onReady = (result: ValidationResult): void => {
      budget.release(caller, heldBytes);
      verification?.release();
      // The timeout was reported earlier, but the batches before these have only now been handled.
      if (timeout.hasExpired) return this.#appender.expectRetry(entry);
      wheel.remove(timeout);
      const deposed = recheckLeader(this.#options, entry, leader);
      const remaining = { timeoutMs: Math.max(0, timeout.dueMs - clock.monotonicMs()) };
      const error = deposed ?? this.#appender.append({ ...entry, ...remaining }, result, leader);
      if (error !== null) this.#fail(entry, error);
    };
    const after = verification?.settled;
    leader.validationQueue.add(caller, validated, { batches, after, retain, onReady });
  }

  /** Returns an error if far more unwritten bytes are held than the budget allows. */
  #checkMemory(caller: CallerId, ignoredBytes = 0): Failure | null {
    const { budget } = this.#options;
    const { total, perClient } = budget;
    const used = budget.used - ignoredBytes;
    const own = budget.usedBy(caller) - ignoredBytes;
    if (own >= perClient * produceInFlightOverrunMax) {
      return failure(
        "THROTTLING_QUOTA_EXCEEDED",
        `This connection has ${own} bytes waiting to be written; the limit is ${perClient}. ` +
          "Send less data at a time.",
      );
    }
    if (used < total * produceInFlightOverrunMax || budget.isWithinPortion(caller)) return null;
    return failure(
      "THROTTLING_QUOTA_EXCEEDED",
      `This broker has ${used} bytes waiting to be written; the limit is ${total}. ` +
        "Send less data at a time.",
    );
  }
}

/** The timeout of a request whose batches are in the validation queue. */
class QueueTimeout extends Deadline {
  readonly #onTimeout: () => void;
  hasExpired = false;

  constructor(onTimeout: () => void) {
    super();
    this.#onTimeout = onTimeout;
  }

  override onDue(): void {
    this.hasExpired = true;
    this.#onTimeout();
  }
}

function queueTimedOut(timeoutMs: Millis, verification: Verification | null): Failure {
  if (verification?.outcome === "pending") {
    return failure(
      "REQUEST_TIMED_OUT",
      `The transaction coordinator did not respond within ${timeoutMs} ms. Nothing was stored.`,
    );
  }
  return failure(
    "REQUEST_TIMED_OUT",
    `The broker was too busy to validate the records within ${timeoutMs} ms. Nothing was stored.`,
  );
}

function checkAcks({ acks, transaction }: ProduceRequest): Failure | null {
  if (acks === -1) return null;
  if (acks !== 0 && acks !== 1) {
    return failure("INVALID_REQUIRED_ACKS", `Invalid acks value ${acks}. Use 0, 1 or -1 (all).`);
  }
  if (transaction === undefined) return null;
  // A commit could otherwise succeed although a new leader lacks some of its records.
  return failure("INVALID_REQUIRED_ACKS", `A transaction requires acks=-1 (all), not acks=${acks}`);
}
