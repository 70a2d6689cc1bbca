import { deepStrictEqual, ok, strictEqual } from "node:assert";
import { isFailure } from "@sordini/base";
import { producerEpochMax, type TransactionResult } from "@sordini/model";
import {
  isPrepared,
  type ReplyTo,
  resultOf,
  type TransactionCommand,
  type TransactionMetadata,
} from "../../src/transactions/index.ts";

/** A command, and what its sender meant by it. The coordinator sees only the command. */
export interface Request {
  readonly command: TransactionCommand;
  /** The producer instance. Later instances have higher numbers. */
  readonly instance: number;
  /** The sender's transaction, numbered across all instances. */
  readonly transaction: number;
}

/** One command's effect on the transactional id. */
export interface Step {
  /** Null if the coordinator or an operator acted. */
  readonly request: Request | null;
  /** False if the sender has given up on the request. */
  readonly isAwaited: boolean;
  readonly reply: ReplyTo<TransactionCommand> | null;
  readonly before: TransactionMetadata;
  readonly after: TransactionMetadata;
}

/** Checks each step of one transactional id against I32, I34 and I35. */
export class History {
  /** The decision about each of the coordinator's transactions. */
  readonly #decisions = new Map<number, TransactionResult>();
  /** The producer's transaction whose writes each of the coordinator's transactions holds. */
  readonly #contents = new Map<number, number>();
  /** The reverse of `#contents`. */
  readonly #numbers = new Map<number, number>();
  /** The instance to which each identity was given. */
  readonly #holders = new Map<string, number>();
  /** The instance whose first InitProducerId succeeded last. */
  #owner = -1;

  check(step: Step): void {
    this.#checkDecision(step);
    const { request, reply } = step;
    if (request === null || reply === null) return;
    if (isFailure(reply)) {
      this.#checkRefusal(request, step);
      return;
    }
    this.#checkOwner(request, step);
    if (reply.kind === "done") this.#checkAdd(request, step);
    if (request.command.kind === "endTransaction") this.#checkEnd(request, step);
  }

  /** I32: a decision never changes, and an open transaction ends only through one. */
  #checkDecision({ before, after }: Step): void {
    const isSame = before.transactionNumber === after.transactionNumber;
    if (isPrepared(before)) {
      ok(isSame, "a transaction began before its predecessor was complete");
      strictEqual(resultOf(after), resultOf(before), "a decision changed");
      if (isPrepared(after)) deepStrictEqual(after, before, "a decided transaction changed");
    }
    if (before.state !== "Ongoing") return;
    ok(isSame && (after.state === "Ongoing" || isPrepared(after)), "an open transaction vanished");
    const result = resultOf(after);
    if (result !== null) this.#decisions.set(after.transactionNumber, result);
  }

  /** I32: a producer whose commit took effect is never told that its transaction was not open. */
  #checkRefusal({ command, transaction }: Request, { reply, isAwaited, before, after }: Step) {
    if (command.kind !== "initProducer") deepStrictEqual(after, before, "a refusal had an effect");
    if (command.kind !== "endTransaction" || !isAwaited) return;
    const isInvalid = reply !== null && isFailure(reply) && reply.error === "INVALID_TXN_STATE";
    ok(!isInvalid || this.#decisionOf(transaction) !== "commit", "a commit was denied");
  }

  /** I35: once a new producer has been initialized, no request of an earlier one succeeds. */
  #checkOwner({ command, instance }: Request, { after }: Step): void {
    if (command.kind === "initProducer") {
      strictEqual(after.state, "Empty", "the predecessor's transaction is not complete");
      if (command.known === null) this.#owner = instance;
    }
    strictEqual(instance, this.#owner, "a fenced producer succeeded");
    ok(after.producerEpoch < producerEpochMax, "no epoch is left for fencing");
    const identity = `${after.producerId}/${after.producerEpoch}`;
    strictEqual(this.#holders.get(identity) ?? instance, instance, "an identity was given twice");
    this.#holders.set(identity, instance);
  }

  /** I34: a producer's transaction is exactly one of the coordinator's transactions. */
  #checkAdd({ command, transaction }: Request, { isAwaited, after }: Step): void {
    // No write follows a delayed add of version 1. In version 2, the write is what was delayed.
    if (command.kind === "addPartitions" && !isAwaited) return;
    const number = after.transactionNumber;
    strictEqual(this.#contents.get(number) ?? transaction, transaction, "transactions were merged");
    strictEqual(this.#numbers.get(transaction) ?? number, number, "a transaction was torn");
    this.#contents.set(number, transaction);
    this.#numbers.set(transaction, number);
  }

  /** I34: EndTxn ends no other transaction. I32: its success reports the true decision. */
  #checkEnd({ command, transaction }: Request, { isAwaited, before }: Step): void {
    if (before.state === "Ongoing") {
      const content = this.#contents.get(before.transactionNumber) ?? transaction;
      strictEqual(content, transaction, "a delayed EndTxn ended a later transaction");
    }
    if (command.kind === "endTransaction" && isAwaited && this.#numbers.has(transaction)) {
      strictEqual(this.#decisionOf(transaction), command.result, "the wrong outcome was reported");
    }
  }

  #decisionOf(transaction: number): TransactionResult | undefined {
    return this.#decisions.get(this.#numbers.get(transaction) ?? -1);
  }
}
