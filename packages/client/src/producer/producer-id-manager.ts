import { apis } from "@sordini/wire";
import { type Brokers, lookupCall } from "../cluster/brokers.ts";
import { errorOf, type SordiniError } from "../errors.ts";
import { transactionTimeoutMsDefault } from "../limits.ts";
import { faultOf, type Guard } from "../runtime/guard.ts";

export interface ProducerIdManagerOptions {
  readonly brokers: Brokers;
  readonly guard: Guard;
  /** Called after a request returns an id or fails with a retriable error. */
  readonly onResponse: () => void;
  /** Called after a request fails with a non-retriable error. */
  readonly onRejected: (error: SordiniError) => void;
}

/**
 * Obtains an idempotent producer's id from any broker. The request is sent with the first record,
 * in parallel with the topic lookup.
 */
export class ProducerIdManager {
  readonly #options: ProducerIdManagerOptions;
  #id: number | null = null;
  #isRequesting = false;
  /** The retriable error of the last request, if any. */
  error: SordiniError | null = null;
  /** The lowest epoch in which a new sequence may use the id. See `Sequence.end`. */
  firstEpoch = 0;

  constructor(options: ProducerIdManagerOptions) {
    this.#options = options;
  }

  /** The producer id, or null if `request` must be called first. */
  get id(): number | null {
    return this.#id;
  }

  request(): void {
    if (this.#id !== null || this.#isRequesting) return;
    this.#isRequesting = true;
    const { guard, onResponse, onRejected } = this.#options;
    const settle = guard.wrap((id: number | null, error: SordiniError | null) => {
      this.#isRequesting = false;
      this.#id = id;
      this.firstEpoch = 0;
      this.error = error?.retriable ? error : null;
      if (error?.retriable === false) onRejected(error);
      else onResponse();
    });
    this.#fetchId().then(
      (id) => settle(id, null),
      (error: unknown) => settle(null, faultOf(error)),
    );
  }

  /** Discards an id that another producer is using, or whose epochs are exhausted. */
  discard(id: number): void {
    if (this.#id === id) this.#id = null;
  }

  async #fetchId(): Promise<number> {
    const { producerId } = await this.#options.brokers.request(
      apis.initProducerId,
      { transactionalId: null, transactionTimeoutMs: transactionTimeoutMsDefault },
      {
        ...lookupCall,
        errorIn: (response) =>
          response.errorCode !== 0 ? errorOf(response.errorCode, response.errorMessage) : null,
      },
    );
    return producerId;
  }
}
