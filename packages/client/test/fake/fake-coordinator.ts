import { errorCode, type ErrorName } from "@sordini/base";
import { endWithFailure, type Handlers, type transactionService } from "@sordini/rpc";

type TransactionHandlers = Handlers<typeof transactionService>;
type SessionStream = Parameters<TransactionHandlers["session"]>[0];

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
  /** Returns the error with which a new session is refused, or null. */
  onSession: () => ErrorName | null = () => null;
  /** The epoch after which the producer id changes. */
  lastEpoch = 32_766;
  readonly sessions = new Set<SessionStream>();
  #current: Identity = { producerId: 7, producerEpoch: -1 };
  /** The previous identity, as long as its producer still owns the id. */
  #previous: Identity | null = null;
  #state = "Empty";

  /** Aborts the open transaction, as after a timeout. */
  timeOut(): void {
    this.#advance("CompleteAbort");
  }

  /** Hands the id to another producer. */
  fence(): void {
    this.#advance("Empty");
    this.#previous = null;
    this.endSessions("PRODUCER_FENCED");
  }

  endSessions(error: ErrorName): void {
    for (const stream of this.sessions) end(stream, error);
    this.sessions.clear();
  }

  handlers(port: () => number): Partial<TransactionHandlers> {
    return {
      findCoordinator: () => ({ host: "127.0.0.1", port: port() }),
      initTransactions: ({ known, transactionTimeoutMs }) => {
        this.requests.push(known === null ? "init" : `init ${nameOf(known)}`);
        if (transactionTimeoutMs > 900_000) return refusal("INVALID_TRANSACTION_TIMEOUT");
        if (known !== null && !this.#isOwner(known)) return refusal("PRODUCER_FENCED");
        if (known === null || isSame(known, this.#current)) this.#advance("Empty");
        return { producer: this.#current };
      },
      session: (stream) => {
        stream.on("error", () => {});
        stream.on("cancelled", () => this.sessions.delete(stream));
        stream.on("data", ({ producer }) => {
          const error = this.#isOwner(producer) ? this.onSession() : "PRODUCER_FENCED";
          if (error !== null) return end(stream, error);
          this.sessions.add(stream);
          stream.write({ graceMs: 200 });
        });
      },
      endTransaction: ({ producer, commit }) => {
        this.requests.push(`${commit ? "commit" : "abort"} ${nameOf(producer)}`);
        const verdict = this.onEnd();
        const state = commit ? "CompleteCommit" : "CompleteAbort";
        if (verdict !== "loseRequest" && isSame(producer, this.#current)) this.#advance(state);
        if (verdict !== "serve") return refusal("REQUEST_TIMED_OUT");
        const isDone = isSame(producer, this.#previous) && this.#state === state;
        return isDone ? { producer: this.#current } : refusal("PRODUCER_FENCED");
      },
      describeTransaction: () => ({ transaction: { state: this.#state, producer: this.#current } }),
    };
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
  return { errorCode: errorCode(error), errorMessage: `fake ${error}` };
}

function end(stream: SessionStream, error: ErrorName): void {
  endWithFailure(stream, { errorCode: errorCode(error), message: error, controllerId: -1 });
}
