import type { RecordSet, ValidationResult } from "../replicas/validation-queue.ts";
import type { CallerId } from "../admission/caller.ts";
import {
  type Budget,
  type Clock,
  type Crc32c,
  type Failure,
  failure,
  isFailure,
  type Millis,
} from "@sordini/base";
import { type LocatedBatch, validateProduced } from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type {
  Acks,
  PartitionFailure,
  ProduceDone,
  ProducePartition,
  ProduceRequest,
} from "../api.ts";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";
import {
  entryOverheadBytes,
  produceBatchCountMax,
  produceInFlightOverrunMax,
  produceRecordsMax,
  produceRequestBatchCountMax,
  requestTimeoutMsMax,
} from "../limits.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { PendingAppend } from "../replicas/produce-waiters.ts";
import type { ProducerBudget } from "../replicas/producer-budget.ts";
import type { DuplicateBatches, SequenceCheckResult } from "../replicas/sequence-check.ts";
import { ProducerAdmission } from "./producer-admission.ts";
import { validationQueryFor, RecordValidator } from "./record-validator.ts";
import { RetryComparer } from "./retry-comparer.ts";

export interface ProducePathOptions {
  readonly partitions: PartitionTable;
  readonly view: ClusterView;
  readonly waits: LeaderWaits;
  readonly budget: Budget;
  readonly producerBudget: ProducerBudget;
  readonly crc32c: Crc32c;
  readonly inspector: RecordInspector;
  readonly clock: Clock;
  readonly wheel: DeadlineWheel;
}

/** The number of batches that a request may still contain. All of its slices share one object. */
export interface BatchAllowance {
  batches: number;
}

export function newBatchAllowance(): BatchAllowance {
  return { batches: produceRequestBatchCountMax };
}

interface Request {
  readonly caller: CallerId;
  readonly acks: Acks;
  readonly timeoutMs: number;
  readonly done: ProduceDone;
  readonly allowance: BatchAllowance;
}

/**
 * Handles produce requests: validates each partition's batches, checks their producer sequence,
 * appends them to the leader's log, and responds according to `acks`. All checks come before the
 * append, so a rejected batch is definitely not stored (I23).
 *
 * The common path is synchronous and creates no promise or timer. Large compressed batches are
 * validated asynchronously, and later batches of the same connection and partition wait for them.
 */
export class ProducePath {
  readonly #lookup: ReplicaLookup;
  readonly #waits: LeaderWaits;
  readonly #budget: Budget;
  readonly #crc32c: Crc32c;
  readonly #validator: RecordValidator;
  readonly #admission: ProducerAdmission;
  readonly #comparer: RetryComparer;
  readonly #clock: Clock;
  readonly #wheel: DeadlineWheel;

  constructor(options: ProducePathOptions) {
    const { partitions, view, budget, crc32c, inspector, clock, wheel } = options;
    this.#lookup = { partitions, view };
    this.#waits = options.waits;
    this.#budget = budget;
    this.#crc32c = crc32c;
    this.#validator = new RecordValidator({ inspector, crc32c });
    this.#admission = new ProducerAdmission(options.producerBudget, clock);
    this.#comparer = new RetryComparer(inspector);
    this.#clock = clock;
    this.#wheel = wheel;
  }

  /** Calls `done` once for each partition of the request, possibly before this method returns. */
  produce(request: ProduceRequest, done: ProduceDone, allowance = newBatchAllowance()): void {
    const { acks, partitions } = request;
    const refusal = isAcks(acks) ? this.#checkMemory(request.caller.address) : invalidAcks(acks);
    const shared = { ...requestOf(request, done), allowance };
    for (let index = 0; index < partitions.length; index++) {
      const partition = partitions[index] as ProducePartition;
      if (refusal === null && this.#waits.mustWait(partition, shared.caller)) {
        this.#appendAfterWait(partition, index, shared);
        continue;
      }
      const error = refusal ?? this.#append(partition, index, shared);
      if (error !== null) done(index, error);
    }
  }

  /** Appends the batches when the leader is ready. Until then they count towards the budget. */
  #appendAfterWait(partition: ProducePartition, index: number, request: Request): void {
    const { caller, acks, done } = request;
    const heldBytes = partition.batches.length + entryOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    // An acks=0 producer expects no response, so its timeout does not apply.
    const timeoutMs = acks === 0 ? requestTimeoutMsMax : request.timeoutMs;
    const deadlineMs = this.#clock.monotonicMs() + timeoutMs;
    this.#waits.wait(partition, { caller, timeoutMs }, () => {
      const remainingMs = Math.max(0, deadlineMs - this.#clock.monotonicMs());
      const error = this.#append(partition, index, { ...request, timeoutMs: remainingMs });
      this.#budget.release(caller, heldBytes);
      if (error !== null) done(index, error);
    });
  }

  /** Returns an error, or null if `done` has been or will be called with the outcome. */
  #append(partition: ProducePartition, index: number, request: Request): PartitionFailure | null {
    const leader = this.#findWritableLeader(partition, request);
    if (isFailure<LeaderReplica>(leader)) return leader;
    const { config, validationQueue } = leader;
    const batches = validateProduced(partition.batches, this.#crc32c, {
      batchBytesMax: config.maxMessageBytes,
      batchCountMax: Math.min(produceBatchCountMax, request.allowance.batches),
    });
    const produced = { partition, index, ...request };
    if (isFailure<readonly LocatedBatch[]>(batches)) return this.#refuse(produced, batches, leader);
    const entry = { ...produced, batches };
    request.allowance.batches -= batches.length;
    const query = validationQueryFor(config, this.#clock.wallMs());
    const { caller } = request;
    const sent = { bytes: partition.batches, batches };
    const validated = this.#validator.check(sent, { query, caller });
    const isFirst = !validationQueue.has(caller);
    if (isFirst && !(validated instanceof Promise)) {
      return this.#appendValidated(entry, validated, leader);
    }
    this.#enqueue(entry, validated, leader);
    return null;
  }

  /**
   * Queues the batches until they are validated and the connection's earlier ones are appended. If
   * the request times out first, they are dropped.
   */
  #enqueue(
    entry: ParsedRequest,
    validated: ValidationResult | Promise<ValidationResult>,
    leader: LeaderReplica,
  ): void {
    const { partition, index, caller, acks, timeoutMs, done } = entry;
    let heldBytes = partition.batches.length + entryOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    // Recompression can turn a few bytes into a megabyte, which must be accounted for (I47).
    const retain = (result: ValidationResult): ValidationResult => {
      if (isFailure<RecordSet>(result) || result.bytes === partition.batches) return result;
      const error = this.#checkMemory(caller);
      if (error !== null) return error;
      heldBytes += result.bytes.length;
      this.#budget.acquire(caller, result.bytes.length);
      return result;
    };
    const timeout = new ValidationTimeout(() => done(index, validationTimedOut(timeoutMs)));
    if (acks !== 0) this.#wheel.add(timeout, timeoutMs);
    const onReady = (result: ValidationResult): void => {
      this.#budget.release(caller, heldBytes);
      if (timeout.hasExpired) return;
      this.#wheel.remove(timeout);
      const remaining = { timeoutMs: Math.max(0, timeout.dueMs - this.#clock.monotonicMs()) };
      const error =
        this.#recheckLeader(entry, leader) ??
        this.#appendValidated({ ...entry, ...remaining }, result, leader);
      if (error !== null) done(index, error);
    };
    leader.validationQueue.add(caller, validated, { batches: entry.batches, retain, onReady });
  }

  /**
   * Repeats the leader checks after asynchronous work. If leadership was lost and regained
   * meanwhile, later batches may have overtaken these, so they are refused as well (I27).
   */
  #recheckLeader(entry: PartitionRequest, leader: LeaderReplica): PartitionFailure | null {
    const current = this.#findWritableLeader(entry.partition, entry);
    if (isFailure<LeaderReplica>(current)) return current;
    if (current === leader) return null;
    return failure(
      "NOT_LEADER_OR_FOLLOWER",
      `The leader of ${leader.name} changed during the request`,
    );
  }

  /** Returns the partition's leader if it accepts this append now. */
  #findWritableLeader(
    partition: ProducePartition,
    { acks }: Request,
  ): LeaderReplica | PartitionFailure {
    const leader = findLeaderReplica(this.#lookup, partition);
    if (isFailure<LeaderReplica>(leader)) return leader;
    return leader.checkClientWritable() ?? leader.checkAppendable(acks) ?? leader;
  }

  /** Checks the producer sequence, then appends the batches or acknowledges them as a retry. */
  #appendValidated(
    entry: ParsedRequest,
    validated: ValidationResult,
    leader: LeaderReplica,
  ): Failure | null {
    if (isFailure<RecordSet>(validated)) return this.#refuse(entry, validated, leader);
    const { batches } = validated;
    // Retries are recognized by the batches as they were sent, before any recompression.
    const sequence = isIdempotent(entry.batches)
      ? checkSequences(leader, entry.batches)
      : notIdempotent;
    if (isFailure<SequenceCheckResult>(sequence)) {
      return unlessInFlight(leader, entry.batches, sequence);
    }
    if (sequence.kind === "duplicate") return this.#acknowledgeRetry(entry, sequence, leader);
    const count = batches.reduce((sum, { header }) => sum + header.recordCount, 0);
    const countMax = Math.min(produceRecordsMax, Number.MAX_SAFE_INTEGER - leader.logEnd);
    if (count > countMax) {
      const message = `Too many records for ${leader.name}: ${count}, but the limit is ${countMax}`;
      return failure("INVALID_RECORD", message);
    }
    if (sequence.isNewProducer) {
      const refusal = this.#admission.admit(leader.name, (entry.batches[0] as LocatedBatch).header);
      if (refusal !== null) return unlessInFlight(leader, entry.batches, refusal);
    }
    respondAfterAcks(entry, this.#appendToLog(validated, leader), leader);
    return null;
  }

  /** Responds to a retry with the offset of its first copy, unless its records are different. */
  #acknowledgeRetry(entry: ParsedRequest, sequence: DuplicateBatches, leader: LeaderReplica): null {
    if (sequence.toCompare.length === 0) respondAfterAcks(entry, locationOf(sequence), leader);
    else void this.#compareRetry(entry, sequence, leader);
    return null;
  }

  /** A retry is never appended, so later requests of its connection need not wait for this. */
  async #compareRetry(
    entry: ParsedRequest,
    sequence: DuplicateBatches,
    leader: LeaderReplica,
  ): Promise<void> {
    const { partition, batches, caller } = entry;
    const heldBytes = partition.batches.length + entryOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    const retry = { bytes: partition.batches, batches, caller, toCompare: sequence.toCompare };
    const isWanted = () => this.#recheckLeader(entry, leader) === null;
    const mismatch = await this.#comparer.compare(retry, { log: leader, isWanted });
    this.#budget.release(caller, heldBytes);
    const refusal = this.#recheckLeader(entry, leader) ?? mismatch;
    if (refusal === null) respondAfterAcks(entry, locationOf(sequence), leader);
    else entry.done(entry.index, refusal);
  }

  #appendToLog(validated: RecordSet, leader: LeaderReplica): LogLocation {
    const usesAppendTime = leader.config.timestampType === "LogAppendTime";
    const appendTimeMs = usesAppendTime ? this.#clock.wallMs() : -1;
    const { bytes, batches } = usesAppendTime
      ? this.#validator.stampAppendTime(validated, appendTimeMs)
      : validated;
    const baseOffset = leader.logEnd;
    const end = leader.append(bytes, batches);
    return { baseOffset, end, sizeBytes: bytes.length, appendTimeMs };
  }

  /**
   * Refuses invalid batches, unless they are a retry. The first copy may have been accepted before
   * the topic's configuration changed. If its retry were refused, the application would send the
   * records again as new ones, and they would be stored twice.
   */
  #refuse(entry: PartitionRequest, error: Failure, leader: LeaderReplica): Failure | null {
    const limits = {
      batchBytesMax: entry.partition.batches.length,
      batchCountMax: produceBatchCountMax,
    };
    const batches = validateProduced(entry.partition.batches, this.#crc32c, limits);
    if (isFailure<readonly LocatedBatch[]>(batches) || !isIdempotent(batches)) return error;
    const sequence = checkSequences(leader, batches);
    if (isFailure<SequenceCheckResult>(sequence) || sequence.kind === "append") {
      return unlessInFlight(leader, batches, error);
    }
    return this.#acknowledgeRetry({ ...entry, batches }, sequence, leader);
  }

  /** Returns an error if far more unwritten bytes are held than the budget allows. */
  #checkMemory(caller: CallerId): Failure | null {
    const { used, total, perClient } = this.#budget;
    const own = this.#budget.usedBy(caller);
    if (own >= perClient * produceInFlightOverrunMax) {
      return failure(
        "THROTTLING_QUOTA_EXCEEDED",
        `This connection has ${own} bytes waiting to be written; the limit is ${perClient}. ` +
          "Send less data at a time.",
      );
    }
    if (used < total * produceInFlightOverrunMax) return null;
    return failure(
      "THROTTLING_QUOTA_EXCEEDED",
      `This broker has ${used} bytes waiting to be written; the limit is ${total}. ` +
        "Send less data at a time.",
    );
  }
}

/** One partition of a produce request. */
interface PartitionRequest extends Request {
  readonly partition: ProducePartition;
  readonly index: number;
}

/** A partition whose batch headers and CRCs are valid. */
interface ParsedRequest extends PartitionRequest {
  /** The batches as the producer sent them. */
  readonly batches: readonly LocatedBatch[];
}

/** The location of appended batches in the log. */
type LogLocation = Pick<PendingAppend, "baseOffset" | "end" | "sizeBytes" | "appendTimeMs">;

/** The timeout of a request whose batches are in the validation queue. */
class ValidationTimeout extends Deadline {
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

function validationTimedOut(timeoutMs: Millis): Failure {
  return failure(
    "REQUEST_TIMED_OUT",
    `The broker was too busy to validate the records within ${timeoutMs} ms. Nothing was stored.`,
  );
}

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

function requestOf({ caller, acks, timeoutMs }: ProduceRequest, done: ProduceDone) {
  const bounded = Math.min(Math.max(0, timeoutMs), requestTimeoutMsMax);
  return { caller: caller.address, acks: acks as Acks, timeoutMs: bounded, done };
}

function isAcks(acks: number): acks is Acks {
  return acks === -1 || acks === 0 || acks === 1;
}

function invalidAcks(acks: number): Failure {
  return failure("INVALID_REQUIRED_ACKS", `Invalid acks value ${acks}. Use 0, 1 or -1 (all).`);
}

/** Returns the location of the stored copy of a retry. */
function locationOf({ baseOffset, nextOffset }: DuplicateBatches): LogLocation {
  return { baseOffset, end: nextOffset, sizeBytes: 0, appendTimeMs: -1 };
}

/** Responds immediately for `acks=0`, and otherwise once the batches are written or committed. */
function respondAfterAcks(
  entry: PartitionRequest,
  location: LogLocation,
  leader: LeaderReplica,
): void {
  const { caller, acks, index, done } = entry;
  const { baseOffset, appendTimeMs } = location;
  if (acks === 0) done(index, { baseOffset, logStart: leader.logStart, appendTimeMs });
  leader.waitFor({ caller, acks, index, done, ...location }, entry.timeoutMs);
}

const notIdempotent: SequenceCheckResult = { kind: "append", isNewProducer: false };

function checkSequences(
  leader: LeaderReplica,
  batches: readonly LocatedBatch[],
): SequenceCheckResult | Failure {
  return leader.checkSequences(batches.map(({ header }) => header));
}

function isIdempotent(batches: readonly LocatedBatch[]): boolean {
  return batches.some(({ header }) => header.producerId !== -1);
}
