import { Budget, type Failure, failure, isFailure, type Millis, type Offset } from "@sordini/base";
import type { DeletedRecords, DeleteRecordsPartition, PartitionFailure } from "../api.ts";
import type { Call, CallerId } from "../admission/caller.ts";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";
import { deletionsMax, deletionsPerCallerMax, deletionWaitMsMax } from "../limits.ts";
import { findLeaderReplica, type ReplicaLookup } from "./find-leader.ts";
import type { PendingDeletion, LeaderReplica } from "./leader-replica.ts";

export interface RecordDeleterOptions extends ReplicaLookup {
  readonly wheel: DeadlineWheel;
}

const highWatermarkAsked = -1;

/**
 * Raises the log starts of partitions (KIP-107). The followers are told with the next push, and
 * answer with their positions; until then one of them could lead and show what was deleted.
 */
export class RecordDeleter {
  readonly #whereabouts: ReplicaLookup;
  readonly #wheel: DeadlineWheel;
  readonly #underWay = new Budget({
    total: deletionsMax,
    perClient: deletionsPerCallerMax,
  });

  constructor({ partitions, view, wheel }: RecordDeleterOptions) {
    this.#whereabouts = { partitions, view };
    this.#wheel = wheel;
  }

  /** Answers in the order of `partitions`. Never rejects. */
  delete(
    partitions: readonly DeleteRecordsPartition[],
    { caller: { address: caller }, timeoutMs }: Call,
  ): Promise<readonly DeletedRecords[]> {
    const waitMs = Math.max(0, Math.min(timeoutMs, deletionWaitMsMax));
    return Promise.all(partitions.map((asked) => this.#deleteOne(asked, { caller, waitMs })));
  }

  async #deleteOne(
    asked: DeleteRecordsPartition,
    { caller, waitMs }: { readonly caller: CallerId; readonly waitMs: number },
  ): Promise<DeletedRecords> {
    const led = findLeaderReplica(this.#whereabouts, asked);
    if (isFailure<LeaderReplica>(led)) return led;
    const refusal = led.checkClientWritable() ?? led.checkDeletable();
    if (refusal !== null) return refusal;
    // Of a damaged log a person may keep what can be read: it is not the time to remove files.
    if (!led.isWritable) return led.logOfflineError();
    const start = startFor(led, asked.beforeOffset);
    if (typeof start !== "number") return start;
    if (!this.#underWay.hasCapacity(caller)) return tooMany;
    this.#underWay.acquire(caller, 1);
    try {
      return await this.#deleteBelow(start, led, waitMs);
    } finally {
      this.#underWay.release(caller, 1);
    }
  }

  #deleteBelow(start: Offset, led: LeaderReplica, waitMs: Millis): Promise<DeletedRecords> {
    return new Promise((resolve) => {
      const deletion = new Deletion(led, start, (result) => {
        this.#wheel.remove(deletion);
        resolve(result);
      });
      this.#wheel.add(deletion, waitMs);
      led.deleteBelow(start, deletion);
    });
  }
}

const tooMany = failure(
  "THROTTLING_QUOTA_EXCEEDED",
  "too many deletions of this connection, or of all together, wait already; ask again later",
);

/** I43: what is not committed may yet be, and then it must be there. */
function startFor(led: LeaderReplica, asked: Offset): Offset | Failure {
  const highWatermark = led.visibleHighWatermark;
  if (highWatermark === undefined) {
    const what = `the new leader of ${led.name} does not know yet what is committed`;
    return failure("OFFSET_NOT_AVAILABLE", what);
  }
  if (asked === highWatermarkAsked) return highWatermark;
  if (asked >= 0 && asked <= highWatermark) return asked;
  const what = `${led.name} can be deleted up to ${highWatermark}, its high watermark`;
  return failure("OFFSET_OUT_OF_RANGE", `${what}, not up to ${asked}`);
}

/** Waits until no replica that may lead has records below an offset. */
class Deletion extends Deadline implements PendingDeletion {
  readonly #led: LeaderReplica;
  readonly #start: Offset;
  readonly #done: (result: DeletedRecords) => void;

  constructor(led: LeaderReplica, start: Offset, done: (result: DeletedRecords) => void) {
    super();
    this.#led = led;
    this.#start = start;
    this.#done = done;
  }

  onNews(): void {
    const { lowWatermark } = this.#led;
    if (lowWatermark >= this.#start) this.#end({ lowWatermark });
  }

  fail(why: PartitionFailure): void {
    this.#end(why);
  }

  override onDue(): void {
    const { name, logStart } = this.#led;
    const what =
      logStart >= this.#start
        ? `the records of ${name} below ${this.#start} are deleted on their leader, but not yet ` +
          "on every other replica in sync"
        : `the records of ${name} below ${this.#start} are not deleted yet; they may still be`;
    this.#end(failure("REQUEST_TIMED_OUT", what));
  }

  #end(result: DeletedRecords): void {
    if (this.#led.endDeletion(this)) this.#done(result);
  }
}
