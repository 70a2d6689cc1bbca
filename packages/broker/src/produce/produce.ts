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
  produceBatchCountMax,
  produceInFlightOverrunMax,
  produceOverheadBytes,
  produceRequestBatchCountMax,
  produceRunRecordsMax,
  produceTimeoutMsMax,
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

/** What one request may still carry: the same object for all its slices. */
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
 * From a produce request to the leader's log. All checks come before the append, so each of their
 * errors is definite (I23). Per batch this costs a header, a CRC, one pass over its records and
 * twelve bytes patched in place; per partition one waiter; no promise and no timer. Large batches
 * that are compressed are looked into elsewhere, and what stands behind them waits for its turn.
 */
export class ProducePath {
  readonly #whereabouts: ReplicaLookup;
  readonly #waits: LeaderWaits;
  readonly #budget: Budget;
  readonly #crc32c: Crc32c;
  readonly #checks: RecordValidator;
  readonly #admission: ProducerAdmission;
  readonly #comparer: RetryComparer;
  readonly #clock: Clock;
  readonly #wheel: DeadlineWheel;

  constructor(options: ProducePathOptions) {
    const { partitions, view, budget, crc32c, inspector, clock, wheel } = options;
    this.#whereabouts = { partitions, view };
    this.#waits = options.waits;
    this.#budget = budget;
    this.#crc32c = crc32c;
    this.#checks = new RecordValidator({ inspector, crc32c });
    this.#admission = new ProducerAdmission(options.producerBudget, clock);
    this.#comparer = new RetryComparer(inspector);
    this.#clock = clock;
    this.#wheel = wheel;
  }

  produce(request: ProduceRequest, done: ProduceDone, allowance = newBatchAllowance()): void {
    const { acks, partitions } = request;
    const refusal = isAcks(acks) ? this.#overrun(request.caller.address) : invalidAcks(acks);
    const shared = { ...requestOf(request, done), allowance };
    for (let index = 0; index < partitions.length; index++) {
      const asked = partitions[index] as ProducePartition;
      if (refusal === null && this.#waits.mustWait(asked, shared.caller)) {
        this.#appendAfterWait(asked, index, shared);
        continue;
      }
      const why = refusal ?? this.#append(asked, index, shared);
      if (why !== null) done(index, why);
    }
  }

  /** Appends the batches when the leader is ready. Until then they count as the caller's memory. */
  #appendAfterWait(asked: ProducePartition, index: number, request: Request): void {
    const { caller, acks, done } = request;
    const heldBytes = asked.batches.length + produceOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    // A producer with acks=0 waits for nothing, so its timeout has no meaning.
    const timeoutMs = acks === 0 ? produceTimeoutMsMax : request.timeoutMs;
    const deadlineMs = this.#clock.monotonicMs() + timeoutMs;
    this.#waits.wait(asked, { caller, timeoutMs }, () => {
      const leftMs = Math.max(0, deadlineMs - this.#clock.monotonicMs());
      const why = this.#append(asked, index, { ...request, timeoutMs: leftMs });
      this.#budget.release(caller, heldBytes);
      if (why !== null) done(index, why);
    });
  }

  /** Null: the append is under way and `done` was or will be called by its waiter. */
  #append(asked: ProducePartition, index: number, request: Request): PartitionFailure | null {
    const led = this.#placeOf(asked, request);
    if (isFailure<LeaderReplica>(led)) return led;
    const { config, validationQueue: inCheck } = led;
    const batches = validateProduced(asked.batches, this.#crc32c, {
      batchBytesMax: config.maxMessageBytes,
      batchCountMax: Math.min(produceBatchCountMax, request.allowance.batches),
    });
    const produced = { asked, index, ...request };
    if (isFailure<readonly LocatedBatch[]>(batches)) return this.#refuse(produced, batches, led);
    const run = { ...produced, batches };
    request.allowance.batches -= batches.length;
    const query = validationQueryFor(config, this.#clock.wallMs());
    const { caller } = request;
    const sent = { bytes: asked.batches, batches };
    const checked = this.#checks.check(sent, { query, caller });
    const isFirst = !inCheck.has(caller);
    if (isFirst && !(checked instanceof Promise)) return this.#take(run, checked, led);
    this.#takeLater(run, checked, led);
    return null;
  }

  /** In its turn, when its records have been looked into, and while its producer waits for that. */
  #takeLater(
    run: ValidRun,
    checked: ValidationResult | Promise<ValidationResult>,
    led: LeaderReplica,
  ): void {
    const { asked, index, caller, acks, timeoutMs, done } = run;
    let heldBytes = asked.batches.length + produceOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    /** A few bytes may be a megabyte when they are packed anew (I47). */
    const keep = (found: ValidationResult): ValidationResult => {
      if (isFailure<RecordSet>(found) || found.bytes === asked.batches) return found;
      const why = this.#overrun(caller);
      if (why !== null) return why;
      heldBytes += found.bytes.length;
      this.#budget.acquire(caller, found.bytes.length);
      return found;
    };
    const patience = new Patience(() => done(index, notCheckedInTime(timeoutMs)));
    if (acks !== 0) this.#wheel.add(patience, timeoutMs);
    const take = (found: ValidationResult): void => {
      this.#budget.release(caller, heldBytes);
      if (patience.isOver) return;
      this.#wheel.remove(patience);
      const left = { timeoutMs: Math.max(0, patience.dueMs - this.#clock.monotonicMs()) };
      const why = this.#whyNotAnyMore(run, led) ?? this.#take({ ...run, ...left }, found, led);
      if (why !== null) done(index, why);
    };
    led.validationQueue.add(caller, checked, { batches: run.batches, retain: keep, onReady: take });
  }

  /**
   * While the records were looked into, this may have ceased to be the leader. If it leads again by
   * now, others may have overtaken the run (I27).
   */
  #whyNotAnyMore(run: ProducedRun, led: LeaderReplica): PartitionFailure | null {
    const now = this.#placeOf(run.asked, run);
    if (isFailure<LeaderReplica>(now)) return now;
    if (now === led) return null;
    return failure("NOT_LEADER_OR_FOLLOWER", `${led.name} had another leader meanwhile`);
  }

  /** Where the run may be appended, as things stand. */
  #placeOf(asked: ProducePartition, { acks }: Request): LeaderReplica | PartitionFailure {
    const led = findLeaderReplica(this.#whereabouts, asked);
    return isFailure<LeaderReplica>(led)
      ? led
      : (led.checkClientWritable() ?? led.checkAppendable(acks) ?? led);
  }

  #take(run: ValidRun, checked: ValidationResult, led: LeaderReplica): Failure | null {
    if (isFailure<RecordSet>(checked)) return this.#refuse(run, checked, led);
    const { batches } = checked;
    // As they were sent: a retry is known by that, whatever the topic's settings made of it.
    const verdict = isIdempotent(run.batches) ? checkSequences(led, run.batches) : newRun;
    if (isFailure<SequenceCheckResult>(verdict)) return unlessInCheck(led, run.batches, verdict);
    if (verdict.kind === "duplicate") return this.#acknowledgeRetry(run, verdict, led);
    const count = batches.reduce((sum, { header }) => sum + header.recordCount, 0);
    const left = Math.min(produceRunRecordsMax, Number.MAX_SAFE_INTEGER - led.logEnd);
    if (count > left) {
      const what = `${count} records for ${led.name} in one request, ${left} at most may be`;
      return failure("INVALID_RECORD", what);
    }
    if (verdict.isNewProducer) {
      const refusal = this.#admission.admit(led.name, (run.batches[0] as LocatedBatch).header);
      if (refusal !== null) return unlessInCheck(led, run.batches, refusal);
    }
    answerWhenSafe(run, this.#place(checked, led), led);
    return null;
  }

  /** Responds to a retry with the offset of its first copy, unless its records are different. */
  #acknowledgeRetry(run: ValidRun, verdict: DuplicateBatches, led: LeaderReplica): null {
    if (verdict.toCompare.length === 0) answerWhenSafe(run, placeOf(verdict), led);
    else void this.#compareRetry(run, verdict, led);
    return null;
  }

  /** A retry is never appended, so later requests of its connection need not wait for this. */
  async #compareRetry(run: ValidRun, verdict: DuplicateBatches, led: LeaderReplica): Promise<void> {
    const { asked, batches, caller } = run;
    const heldBytes = asked.batches.length + produceOverheadBytes;
    this.#budget.acquire(caller, heldBytes);
    const retry = { bytes: asked.batches, batches, caller, toCompare: verdict.toCompare };
    const isWanted = () => this.#whyNotAnyMore(run, led) === null;
    const mismatch = await this.#comparer.compare(retry, { log: led, isWanted });
    this.#budget.release(caller, heldBytes);
    const refusal = this.#whyNotAnyMore(run, led) ?? mismatch;
    if (refusal === null) answerWhenSafe(run, placeOf(verdict), led);
    else run.done(run.index, refusal);
  }

  /** Appends the run. */
  #place(checked: RecordSet, led: LeaderReplica): Place {
    const isTimed = led.config.timestampType === "LogAppendTime";
    const appendTimeMs = isTimed ? this.#clock.wallMs() : -1;
    const run = isTimed ? this.#checks.stampAppendTime(checked, appendTimeMs) : checked;
    const baseOffset = led.logEnd;
    const end = led.append(run.bytes, run.batches);
    return { baseOffset, end, sizeBytes: run.bytes.length, appendTimeMs };
  }

  /**
   * A run that the topic's settings do not allow may be there since before they changed, or about
   * to be, and its producer may not have heard: told that it was refused, it would send its records
   * anew.
   */
  #refuse(run: ProducedRun, why: Failure, led: LeaderReplica): Failure | null {
    const limits = { batchBytesMax: run.asked.batches.length, batchCountMax: produceBatchCountMax };
    const batches = validateProduced(run.asked.batches, this.#crc32c, limits);
    if (isFailure<readonly LocatedBatch[]>(batches) || !isIdempotent(batches)) return why;
    const verdict = checkSequences(led, batches);
    if (isFailure<SequenceCheckResult>(verdict) || verdict.kind === "append") {
      return unlessInCheck(led, batches, why);
    }
    return this.#acknowledgeRetry({ ...run, batches }, verdict, led);
  }

  #overrun(caller: CallerId): Failure | null {
    const { used, total, perClient } = this.#budget;
    const own = this.#budget.usedBy(caller);
    if (own >= perClient * produceInFlightOverrunMax) {
      const what = `${own} bytes of this connection wait to be written, ${perClient} may`;
      return failure("THROTTLING_QUOTA_EXCEEDED", `${what}; send less at a time`);
    }
    if (used < total * produceInFlightOverrunMax) return null;
    const what = `${used} bytes wait to be written, ${total} may; send less at a time`;
    return failure("THROTTLING_QUOTA_EXCEEDED", what);
  }
}

interface ProducedRun extends Request {
  readonly asked: ProducePartition;
  readonly index: number;
}

/** Its headers and the CRCs of its batches are right. */
interface ValidRun extends ProducedRun {
  /** As they were sent. */
  readonly batches: readonly LocatedBatch[];
}

/** Where a run stands in the log. */
type Place = Pick<PendingAppend, "baseOffset" | "end" | "sizeBytes" | "appendTimeMs">;

/** How long a producer waits for its run to be appended. */
class Patience extends Deadline {
  readonly #tell: () => void;
  isOver = false;

  constructor(tell: () => void) {
    super();
    this.#tell = tell;
  }

  override onDue(): void {
    this.isOver = true;
    this.#tell();
  }
}

function notCheckedInTime(timeoutMs: Millis): Failure {
  const what = `its records were not looked into within ${timeoutMs} ms`;
  return failure("REQUEST_TIMED_OUT", `${what}, as others were before them: nothing was stored`);
}

/** No refusal is the last word while the same records, sent before, may still be stored (I23). */
function unlessInCheck(
  led: LeaderReplica,
  batches: readonly LocatedBatch[],
  why: Failure,
): Failure {
  if (!batches.some(({ header }) => led.validationQueue.hasCopyOf(header))) return why;
  return failure("REQUEST_TIMED_OUT", "these records came before and may be stored yet: ask again");
}

function requestOf({ caller, acks, timeoutMs }: ProduceRequest, done: ProduceDone) {
  const bounded = Math.min(Math.max(0, timeoutMs), produceTimeoutMsMax);
  return { caller: caller.address, acks: acks as Acks, timeoutMs: bounded, done };
}

function isAcks(acks: number): acks is Acks {
  return acks === -1 || acks === 0 || acks === 1;
}

function invalidAcks(acks: number): Failure {
  return failure("INVALID_REQUIRED_ACKS", `acks is ${acks}; it may be 0, 1 or -1 (all)`);
}

/** Of a run that is there already. */
function placeOf({ baseOffset, nextOffset }: DuplicateBatches): Place {
  return { baseOffset, end: nextOffset, sizeBytes: 0, appendTimeMs: -1 };
}

function answerWhenSafe(run: ProducedRun, place: Place, led: LeaderReplica): void {
  const { caller, acks, index, done } = run;
  const { baseOffset, appendTimeMs } = place;
  if (acks === 0) done(index, { baseOffset, logStart: led.logStart, appendTimeMs });
  led.waitFor({ caller, acks, index, done, ...place }, run.timeoutMs);
}

const newRun: SequenceCheckResult = { kind: "append", isNewProducer: false };

function checkSequences(
  led: LeaderReplica,
  batches: readonly LocatedBatch[],
): SequenceCheckResult | Failure {
  return led.checkSequences(batches.map(({ header }) => header));
}

function isIdempotent(batches: readonly LocatedBatch[]): boolean {
  return batches.some(({ header }) => header.producerId !== -1);
}
