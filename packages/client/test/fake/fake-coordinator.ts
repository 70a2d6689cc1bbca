import type { Socket } from "node:net";
import { errorCode, type ErrorName } from "@sordini/base";
import { apis, producerSession, type RequestOf } from "@sordini/wire";
import type { FakeListener } from "./fake-listener.ts";

interface Identity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** What the coordinator does with a request to end a transaction. */
export type EndVerdict =
  | "serve"
  /** Carries out the request, and then reports a timeout. */
  | "loseResponse"
  /** Reports a timeout without carrying out the request. */
  | "loseRequest";

/** The coordinator of a single transactional id, with the epoch rules of KIP-890. */
export class FakeCoordinator {
  /** The requests that it has received, such as "init" and "commit 7/0", except for sessions. */
  readonly requests: string[] = [];
  onEnd: () => EndVerdict = () => "serve";
  /** Returns the error of an AddPartitionsToTxn request, which takes effect in any case. */
  onAdd: () => ErrorName = () => "NONE";
  /** Returns the error with which a new session is refused, or null. */
  onSession: () => ErrorName | null = () => null;
  /** The epoch after which the producer id changes. */
  lastEpoch = 32_766;
  readonly sessions = new Map<Socket, PromiseWithResolvers<ErrorName>>();
  #current: Identity = { producerId: 7, producerEpoch: -1 };
  /** The previous identity, as long as its producer still owns the id. */
  #previous: Identity | null = null;
  #state = "Empty";

  /** Aborts the open transaction, as after a timeout. */
  timeOut(): void {
    this.#advance("CompleteAbort");
  }

  /** Hands the id to another producer. */
  fence(state = "Empty"): void {
    this.#advance(state);
    this.#previous = null;
    this.endSessions("PRODUCER_FENCED");
  }

  endSessions(error: ErrorName): void {
    for (const { resolve } of this.sessions.values()) resolve(error);
    this.sessions.clear();
  }

  init(request: RequestOf<typeof apis.initProducerId>) {
    const known = request.producerId === -1 ? null : request;
    this.requests.push(known === null ? "init" : `init ${nameOf(known)}`);
    if (request.transactionTimeoutMs > 900_000) return refusal("INVALID_TRANSACTION_TIMEOUT");
    if (known !== null && !this.#isOwner(known)) return refusal("PRODUCER_FENCED");
    if (known === null || isSame(known, this.#current)) this.#advance("Empty");
    return { errorCode: 0, ...this.#current };
  }

  serve(listener: FakeListener): void {
    const endings = new WeakMap<Socket, Promise<ErrorName>>();
    listener.serve(producerSession, (producer, { socket }) => {
      const ending = endings.get(socket);
      if (ending !== undefined) return ending.then(refusal);
      const error = this.#isOwner(producer) ? this.onSession() : "PRODUCER_FENCED";
      if (error !== null) return refusal(error);
      const session = Promise.withResolvers<ErrorName>();
      endings.set(socket, session.promise);
      this.sessions.set(socket, session);
      socket.on("close", () => this.sessions.delete(socket));
      return { errorCode: 0 };
    });
    listener.serve(apis.addPartitionsToTxn, ({ v3AndBelowProducerEpoch: producerEpoch }) => {
      this.requests.push("add");
      if (producerEpoch === this.#current.producerEpoch) this.#state = "Ongoing";
      const { errorCode: partitionErrorCode } = refusal(this.onAdd());
      const resultsByPartition = [{ partitionIndex: 0, partitionErrorCode }];
      return { resultsByTopicV3AndBelow: [{ name: "t", resultsByPartition }] };
    });
    listener.serve(apis.endTxn, ({ committed, ...producer }, { version }) => {
      this.requests.push(`${committed ? "commit" : "abort"} ${nameOf(producer)}`);
      const verdict = this.onEnd();
      const state = committed ? "CompleteCommit" : "CompleteAbort";
      const keepsEpoch = version < 5;
      if (verdict !== "loseRequest" && isSame(producer, this.#current)) {
        if (keepsEpoch) this.#state = state;
        else this.#advance(state);
      }
      if (verdict !== "serve") return refusal("REQUEST_TIMED_OUT");
      const isDone =
        isSame(producer, keepsEpoch ? this.#current : this.#previous) && this.#state === state;
      return isDone ? { errorCode: 0, ...this.#current } : refusal("PRODUCER_FENCED");
    });
    listener.serve(apis.describeTransactions, ({ transactionalIds }) => {
      const found = { errorCode: 0, transactionState: this.#state, ...this.#current, topics: [] };
      return {
        transactionStates: transactionalIds.map((transactionalId) => ({
          transactionalId,
          ...found,
        })),
      };
    });
  }

  #advance(state: string): void {
    const { producerId, producerEpoch } = this.#current;
    this.#previous = this.#current;
    this.#state = state;
    this.#current =
      producerEpoch < this.lastEpoch
        ? { producerId, producerEpoch: producerEpoch + 1 }
        : { producerId: producerId + 1, producerEpoch: 0 };
  }

  #isOwner(producer: Identity | null): boolean {
    return isSame(producer, this.#current) || isSame(producer, this.#previous);
  }
}

function nameOf(producer: Identity | null): string {
  return `${producer?.producerId}/${producer?.producerEpoch}`;
}

function isSame(a: Identity | null, b: Identity | null): boolean {
  return nameOf(a) === nameOf(b);
}

function refusal(error: ErrorName) {
  return { errorCode: errorCode(error), errorMessage: `fake ${error}`, producerEpoch: -1 };
}
