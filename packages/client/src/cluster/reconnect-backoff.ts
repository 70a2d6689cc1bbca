import { backoffMs, type Millis } from "@sordini/base";
import type { ConnectError } from "@sordini/security";
import { reconnectBackoffMsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { withJitter } from "../retries/waiting.ts";

/** With this factor, a broker that returns is noticed within about a third of its outage. */
const delays = { growth: 1.3, maxMs: reconnectBackoffMsMax };

/**
 * Spaces all of a client's attempts to connect to one failing address. Between two attempts, a
 * connection fails at once with the last reason. It does not wait, because its owner should use
 * that time to find another broker.
 */
export class ReconnectBackoff {
  readonly #runtime: Pick<Runtime, "clock" | "rng">;
  #outage: { reason: ConnectError; attempts: number; retryAtMs: Millis } | null = null;

  constructor(runtime: Pick<Runtime, "clock" | "rng">) {
    this.#runtime = runtime;
  }

  /** Returns null and counts an attempt if one is due. Otherwise returns the last failure. */
  takeAttempt(): ConnectError | null {
    const outage = this.#outage;
    if (outage === null) return null;
    const nowMs = this.#runtime.clock.monotonicMs();
    if (nowMs < outage.retryAtMs) return outage.reason;
    outage.retryAtMs = nowMs + withJitter(this.#runtime.rng, backoffMs(++outage.attempts, delays));
    return null;
  }

  failed(reason: ConnectError): void {
    this.#outage ??= { reason, attempts: 0, retryAtMs: -Infinity };
    this.#outage.reason = reason;
  }

  reset(): void {
    this.#outage = null;
  }
}
