import { type Failure, failure, type Millis, quoted } from "@sordini/base";
import {
  type CommitOffsets,
  type GroupReply,
  isPending,
  type OffsetsTransaction,
} from "@sordini/coordinators";
import type { TopicPartition } from "@sordini/metadata";
import { checkMarker } from "@sordini/replication";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Conditions } from "../coordinator/conditions.ts";
import type { PendingCall } from "../coordinator/pending-call.ts";
import type { Shard } from "../coordinator/shard.ts";
import type { MarkerRequest, TransactionVerifier } from "../transaction-ports.ts";
import type { GroupTypes } from "./group-state-machine.ts";

export interface OffsetTransactionsOptions {
  readonly verifier: TransactionVerifier;
  readonly wheel: DeadlineWheel;
  /** Called when a write has ended, and may have changed the pending offsets. */
  readonly onWritten: () => void;
}

/** A commit that is waiting for the transaction coordinator's verdict. */
interface Verification {
  /** Whether a marker of the same producer has been appended since the verification began. */
  isOutdated: boolean;
}

/**
 * Writes the transactional offsets and the markers of one partition of `__consumer_offsets`.
 * Offsets that followed their transaction's marker would stay pending, or join the next transaction
 * (B49). Both kinds of write therefore go through this class, which checks them in the same
 * synchronous step in which the shard appends them.
 */
export class OffsetTransactions {
  readonly #shard: Shard<GroupTypes>;
  readonly #options: OffsetTransactionsOptions;
  /** The verifications in flight, by producer id. */
  readonly #verifications = new Map<number, Set<Verification>>();
  /** The fetches that are waiting for a marker. */
  readonly #fetches: Conditions;

  constructor(shard: Shard<GroupTypes>, options: OffsetTransactionsOptions) {
    this.#shard = shard;
    this.#options = options;
    this.#fetches = new Conditions(options.wheel);
  }

  /** Verifies the transaction with its coordinator, appends the offsets and replies to `call`. */
  async commit(
    command: CommitOffsets,
    transaction: OffsetsTransaction,
    { call, timeoutMs }: { readonly call: PendingCall<GroupReply>; readonly timeoutMs: Millis },
  ): Promise<void> {
    const request = { ...transaction, partition: this.#shard.leader.ref };
    while (!call.isFinished) {
      const verification = this.#beginVerification(transaction.producerId);
      const verdict = await this.#options.verifier.verify(request, timeoutMs);
      this.#endVerification(transaction.producerId, verification);
      if (call.isFinished) return;
      const refused = this.#shard.checkActive() ?? verdict ?? this.#checkEpoch(transaction);
      if (refused !== null) return call.respond(refused);
      if (!verification.isOutdated) {
        await this.#shard.submit(command, call);
        return this.#onWritten();
      }
      if (transaction.version === 1) return call.respond(transactionEnded(transaction));
      // A version 2 producer does not wait for the markers of its previous transaction. This marker
      // did not fence the epoch and is probably one of those, so the coordinator decides again.
    }
  }

  /** Appends a marker, and resolves to null once fetches see its effect (I37, B52). */
  async writeMarker(request: MarkerRequest): Promise<Failure | null> {
    const state = this.#shard.leader.transactionStateOf(request.producerId);
    const refused = this.#shard.checkActive() ?? checkMarker(request, state);
    if (refused !== null) return refused;
    for (const each of this.#verifications.get(request.producerId) ?? []) each.isOutdated = true;
    const failed = await this.#shard.appendMarker(request);
    this.#onWritten();
    return failed;
  }

  /** Resolves when none of the group's partitions has a pending offset, or after the timeout. */
  untilStable(
    groupId: string,
    partitions: readonly TopicPartition[],
    timeoutMs: Millis,
  ): Promise<void> {
    const isStable = () =>
      !partitions.some((each) => isPending(this.#shard.committedImage, groupId, each));
    return this.#fetches.until(isStable, timeoutMs);
  }

  #checkEpoch({ producerId, producerEpoch }: OffsetsTransaction): Failure | null {
    const { epoch = producerEpoch } = this.#shard.leader.transactionStateOf(producerId) ?? {};
    if (producerEpoch >= epoch) return null;
    return failure(
      "INVALID_PRODUCER_EPOCH",
      `Producer ${producerId} with epoch ${producerEpoch} is fenced: the group coordinator has ` +
        `seen its newer epoch ${epoch}`,
    );
  }

  #beginVerification(producerId: number): Verification {
    const verification = { isOutdated: false };
    const ofProducer = this.#verifications.get(producerId) ?? new Set();
    this.#verifications.set(producerId, ofProducer.add(verification));
    return verification;
  }

  #endVerification(producerId: number, verification: Verification): void {
    const ofProducer = this.#verifications.get(producerId);
    ofProducer?.delete(verification);
    if (ofProducer?.size === 0) this.#verifications.delete(producerId);
  }

  #onWritten(): void {
    this.#fetches.recheck();
    this.#options.onWritten();
  }
}

function transactionEnded({ transactionalId }: OffsetsTransaction): Failure {
  return failure(
    "INVALID_TXN_STATE",
    `The transaction of ${quoted(transactionalId)} ended before its offsets were stored`,
  );
}
