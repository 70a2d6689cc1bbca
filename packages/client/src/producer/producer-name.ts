import { assert } from "@sordini/base";
import { clientService } from "@sordini/rpc";
import type { Brokers } from "../cluster/brokers.ts";
import { errorOf, type SordiniError } from "../errors.ts";
import { attemptTimeoutMsMax, metadataRoundMs } from "../limits.ts";
import { faultOf, type Guard } from "../runtime/guard.ts";

export interface ProducerNameOptions {
  readonly brokers: Brokers;
  readonly guard: Guard;
  /** Called after a request returns an id or fails with a retriable error. */
  readonly onAnswer: () => void;
  /** Called after a request fails with a non-retriable error. */
  readonly onRefused: (error: SordiniError) => void;
}

/**
 * Obtains an idempotent producer's id from any broker. The request is sent with the first record,
 * in parallel with the topic lookup.
 */
export class ProducerName {
  readonly #options: ProducerNameOptions;
  #id: number | null = null;
  #isAsking = false;
  /** The retriable error of the last request, if any. */
  error: SordiniError | null = null;

  constructor(options: ProducerNameOptions) {
    this.#options = options;
  }

  /** The producer id, or null if `request` must be called first. */
  get id(): number | null {
    return this.#id;
  }

  ask(): void {
    if (this.#id !== null || this.#isAsking) return;
    this.#isAsking = true;
    const { guard, onAnswer, onRefused } = this.#options;
    const settle = guard.wrap((id: number | null, error: SordiniError | null) => {
      this.#isAsking = false;
      this.#id = id;
      this.error = error?.retriable ? error : null;
      if (error?.retriable === false) onRefused(error);
      else onAnswer();
    });
    this.#question().then(
      (id) => settle(id, null),
      (error: unknown) => settle(null, faultOf(error)),
    );
  }

  /** Discards an id that another producer is using, or whose epochs are exhausted. */
  giveUp(id: number): void {
    if (this.#id === id) this.#id = null;
  }

  async #question(): Promise<number> {
    const { producer } = await this.#options.brokers.call(
      clientService.initProducer,
      {},
      {
        timeoutMs: metadataRoundMs,
        attemptMs: attemptTimeoutMsMax,
        refusalIn: (answer) =>
          answer.producer === null ? errorOf(answer.errorCode, answer.errorMessage) : null,
      },
    );
    assert(producer !== null, "A successful InitProducer response has a producer id");
    return producer.producerId;
  }
}
