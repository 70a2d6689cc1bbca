import { assert, type Failure, type Millis } from "@sordini/base";
import type { TransactionReply } from "./commands.ts";
import type { TransactionContext } from "./context.ts";
import type { TransactionMetadata } from "./image.ts";
import type { TransactionRecord } from "./records.ts";
import { replay } from "./replay.ts";
import {
  liveStateOf,
  type LiveTransaction,
  type TransactionCoordinatorState,
  type TransactionPlan,
} from "./state.ts";
import type { ConnectionTrust } from "./trust.ts";

/** A plan under construction for one transactional id. It writes at most one record. */
export class Draft {
  readonly transactionalId: string;
  readonly context: TransactionContext;
  /** The id's metadata before the command, or undefined if the id is unknown. */
  readonly metadata: TransactionMetadata | undefined;
  readonly #before: TransactionCoordinatorState;
  #record: TransactionRecord | null = null;
  #live: LiveTransaction | undefined;

  constructor(
    state: TransactionCoordinatorState,
    transactionalId: string,
    context: TransactionContext,
  ) {
    this.transactionalId = transactionalId;
    this.context = context;
    this.metadata = state.image.ids.get(transactionalId);
    this.#before = state;
    this.#live = state.live.get(transactionalId);
  }

  /** The wall-clock time in whole milliseconds, as records store it. */
  get wallMs(): Millis {
    return Math.floor(this.context.wallMs);
  }

  /** Whether the id's deadline has passed. */
  get isDue(): boolean {
    return this.#live !== undefined && this.#live.wakeAt <= this.context.now;
  }

  /**
   * Writes the id's new metadata. The deadline and the trusted connections start afresh, unless a
   * transaction stays open. They can therefore never carry over to another transaction.
   */
  write(metadata: TransactionMetadata): void {
    const { transactionalId, context } = this;
    this.#record = { transactionalId, metadata: { ...metadata, updatedAtMs: this.wallMs } };
    const staysOpen = this.metadata?.state === "Ongoing" && metadata.state === "Ongoing";
    if (!staysOpen) this.#live = liveStateOf(metadata, context.now, context);
  }

  /** Writes a tombstone for the id. */
  delete(): void {
    this.#record = { transactionalId: this.transactionalId, metadata: null };
    this.#live = undefined;
  }

  /** Moves the deadline to `delayMs` from now. */
  wakeAfter(delayMs: Millis): void {
    this.#live = { ...this.#existingLive, wakeAt: this.context.now + delayMs };
  }

  /** What is known about the connections of the open transaction. */
  get trust(): ConnectionTrust {
    return this.#existingLive.trust;
  }

  setTrust(trust: ConnectionTrust): void {
    this.#live = { ...this.#existingLive, trust };
  }

  /** Finishes the plan. */
  plan(reply: TransactionReply | Failure): TransactionPlan {
    const { transactionalId } = this;
    const before = this.#before;
    const live =
      this.#live === undefined
        ? before.live.delete(transactionalId)
        : before.live.set(transactionalId, this.#live);
    if (this.#record === null) return { state: { image: before.image, live }, batch: null, reply };
    const records = [this.#record];
    const image = replay(before.image, records);
    return { state: { image, live }, batch: { kind: "data", records }, reply };
  }

  get #existingLive(): LiveTransaction {
    assert(this.#live !== undefined, "every id in the image must have in-memory state");
    return this.#live;
  }
}
