import { silentBrokerMs } from "../limits.ts";

/** Tracks how long recent responses took, to tell an unusual silence from a slow network. */
export class ResponseTime {
  /** The slowest response, which loses a quarter of its weight with each later one. */
  #slowestMs = 0;

  /** A silence of this length is unusual: about 1 s on a LAN, and 13 s if responses take 3 s. */
  get unusualMs(): number {
    return Math.ceil(silentBrokerMs + 4 * this.#slowestMs);
  }

  record(ms: number, { timeoutMs }: { readonly timeoutMs: number }): void {
    // A response outlasts its timeout only if the client was frozen or throttled.
    if (ms > timeoutMs) return;
    this.#slowestMs = Math.max(ms, this.#slowestMs * 0.75);
  }
}
