import { type Clock, sleep, type Timers, timeSliceMs } from "@sordini/base";
import type { QuotaAccount } from "./client-quotas.ts";
import { requestOverheadMs, responseDelayMsMax } from "./policies.ts";

type Time = { readonly clock: Clock; readonly timers: Timers };

/**
 * Charges one request's time on the event loop to `request_percentage` (KIP-124). That time is a
 * fixed overhead, plus the handler and the encoder up to the point at which each first waits. A
 * large request is instead charged for every time slice that it is given.
 *
 * Waiting is never charged. Neither is the work that is done later on behalf of many requests, such
 * as writing, reading and replicating batches, which the byte rates limit.
 */
export class RequestTimer {
  readonly #account: QuotaAccount;
  readonly #time: Time;
  #isSliced = false;

  constructor(account: QuotaAccount, time: Time) {
    this.#account = account;
    this.#time = time;
    account.charge(requestOverheadMs);
  }

  /** Runs `work`, and charges the time until it returns. */
  measure<T>(work: () => T): T {
    if (this.#isSliced) return work();
    const { clock } = this.#time;
    const startMs = clock.monotonicMs();
    const result = work();
    this.#account.charge(clock.monotonicMs() - startMs);
    return result;
  }

  /** Charges one time slice. From then on `measure` charges nothing, so no time counts twice. */
  onSlice(): void {
    this.#isSliced = true;
    this.#account.charge(timeSliceMs);
  }

  /** Throttles a call that has no connection or stream of its own to pause. */
  async delayResponse(): Promise<void> {
    const delayMs = Math.min(this.#account.delayMs(), responseDelayMsMax);
    if (delayMs > 0) await sleep(this.#time.timers, delayMs);
  }
}
