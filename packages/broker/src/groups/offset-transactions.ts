import { type Failure, failure, type Millis, quoted } from "@sordini/base";
import type { TransactionRef } from "@sordini/model";
import {
  type CommitOffsets,
  type GroupReply,
  type Image,
  isPending,
  replayMarker,
} from "@sordini/coordinators";
import type { TopicPartition } from "@sordini/metadata";
import { checkMarker, type ProducerTransactionState } from "@sordini/replication";
import type { Call } from "../admission/caller.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Conditions } from "../admission/conditions.ts";
import type { PendingCall } from "../coordinator/pending-call.ts";
import type { ProducerConnections } from "../coordinator/producer-connections.ts";
import type { Shard } from "../coordinator/shard.ts";
import type { Verification } from "../replicas/verifications.ts";
import type { MarkerRequest, TransactionVerifier } from "../transaction-ports.ts";
import type { GroupTypes } from "./group-state-machine.ts";
import { OffsetConnections } from "./offset-connections.ts";

export interface OffsetTransactionsOptions {
  readonly verifier: TransactionVerifier;
  readonly producerConnections: ProducerConnections;
  readonly wheel: DeadlineWheel;
}

/** A snapshot of a shard's offsets for a backup, which says what transactions it includes. */
export interface OffsetsCut {
  readonly offsets: Image["offsets"];
  /** The offsets include each producer's transactions below this epoch (KIP-890). */
  readonly producers: { producerId: number; endEpoch: number }[];
  /** The awaited groups whose transactions have not ended in time. */
  readonly openGroups: string[];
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
  /** The offset fetches and the backups that are waiting for a marker. */
  readonly #markerWaits: Conditions;
  readonly #connections: OffsetConnections;
  readonly #markerListeners = new Set<(marker: MarkerRequest) => void>();

  constructor(shard: Shard<GroupTypes>, options: OffsetTransactionsOptions) {
    this.#shard = shard;
    this.#options = options;
    this.#connections = new OffsetConnections(options.producerConnections);
    this.#markerWaits = new Conditions(options.wheel);
  }

  /** Verifies the transaction with its coordinator, appends the offsets and replies to `call`. */
  async commit(
    command: CommitOffsets,
    transaction: TransactionRef,
    { call, caller, timeoutMs }: Call & { readonly call: PendingCall<GroupReply> },
  ): Promise<void> {
    const { leader } = this.#shard;
    const request = { ...transaction, partition: leader.ref };
    const verify = () => this.#options.verifier.verify(request, timeoutMs);
    const verification = leader.verifications.hold(request, verify);
    await verification.settled;
    verification.release();
    if (call.isFinished) return;
    const state = leader.transactionStateOf(transaction.producerId);
    const refused =
      this.#shard.checkActive() ??
      checkWrite(transaction, verification, state) ??
      this.#connections.check(transaction, caller, state);
    if (refused !== null) return call.respond(refused);
    await this.#shard.submit(command, call);
    this.#markerWaits.recheck();
  }

  /** Appends a marker, and resolves to null once fetches see its effect (I37, B52). */
  async writeMarker(request: MarkerRequest): Promise<Failure | null> {
    const state = this.#shard.leader.transactionStateOf(request.producerId);
    const refused = this.#shard.checkActive() ?? checkMarker(request, state);
    if (refused !== null) return refused;
    this.#shard.leader.verifications.onMarker(request);
    // A later call of `cut` finds this marker in the shard's state, and must not apply it twice.
    const listeners = [...this.#markerListeners];
    const failed = await this.#shard.appendMarker(request);
    if (failed === null) for (const listener of listeners) listener(request);
    this.#markerWaits.recheck();
    return failed;
  }

  /**
   * Takes a snapshot of the offsets for a backup. It waits for the open transactions of the groups
   * that `isAwaited` selects and applies their outcomes, because other partitions of the backup may
   * already have their markers (docs/adr/0111).
   */
  async cut(
    isAwaited: (groupId: string) => boolean,
    timeoutMs: Millis,
  ): Promise<OffsetsCut | Failure> {
    const { leader, isInDoubt } = this.#shard;
    const refused = this.#shard.checkActive();
    if (refused !== null) return refused;
    if (isInDoubt || !leader.isWritable) {
      return failure("COORDINATOR_NOT_AVAILABLE", `The writes to ${leader.name} are failing`);
    }
    let { image } = this.#shard.state;
    const endEpochs = new Map<number, number>();
    const open = new Map<number, string>();
    for (const { producerId, epoch } of leader.producers.snapshot().entries()) {
      const pending = image.pending.byProducer.get(producerId)?.values() ?? [];
      const group = [...new Set(pending.map((each) => each.group))].find(isAwaited);
      if (group !== undefined) open.set(producerId, group);
      const isSuperseded = pending.length === 0 && leader.producers.hasOpenTransaction(producerId);
      endEpochs.set(producerId, isSuperseded ? epoch + 1 : epoch);
    }
    const listener = (marker: MarkerRequest): void => {
      if (!open.delete(marker.producerId)) return;
      image = replayMarker(image, marker);
      endEpochs.set(marker.producerId, marker.producerEpoch);
    };
    this.#markerListeners.add(listener);
    await this.#markerWaits.until(() => open.size === 0, timeoutMs);
    this.#markerListeners.delete(listener);
    const producers = Array.from(endEpochs, ([producerId, endEpoch]) => ({ producerId, endEpoch }));
    return { offsets: image.offsets, producers, openGroups: [...new Set(open.values())] };
  }

  /** Resolves when none of the group's partitions has a pending offset, or after the timeout. */
  untilStable(
    groupId: string,
    partitions: readonly TopicPartition[],
    timeoutMs: Millis,
  ): Promise<void> {
    const isStable = () =>
      !partitions.some((each) => isPending(this.#shard.committedImage, groupId, each));
    return this.#markerWaits.until(isStable, timeoutMs);
  }
}

/** Returns null if the offsets belong to a transaction whose marker is still to come. */
function checkWrite(
  { transactionalId, producerId, producerEpoch }: TransactionRef,
  { outcome }: Verification,
  state: ProducerTransactionState | undefined,
): Failure | null {
  if (typeof outcome === "object") return outcome;
  const { epoch = producerEpoch, transactionStart = null } = state ?? {};
  if (producerEpoch < epoch) {
    return failure(
      "INVALID_PRODUCER_EPOCH",
      `Producer ${producerId} with epoch ${producerEpoch} is fenced: the group coordinator has ` +
        `seen its newer epoch ${epoch}`,
    );
  }
  if (outcome !== "verified") {
    return failure(
      "TRANSACTION_ABORTABLE",
      `The transaction of ${quoted(transactionalId)} ended before its offsets were stored`,
    );
  }
  if (producerEpoch === epoch || transactionStart === null) return null;
  // An unclean election has lost a marker. This transaction must not adopt the earlier offsets.
  return failure(
    "TRANSACTION_ABORTABLE",
    `An earlier transaction of ${quoted(transactionalId)} still has pending offsets. Abort the ` +
      "transaction and try again.",
  );
}
