import { backedOffMs, type Endpoint, formatEndpoint, type Millis } from "@sordini/base";
import { sessionAcceptMs } from "../limits.ts";

/**
 * Decides how long a broker waits for a controller to accept its session. The wait grows with
 * each timeout, because a slow controller would otherwise never finish a registration. It stays
 * short unless the controller is known to be the leader, so that a machine that is switched off
 * does not keep the broker from trying the others.
 */
export class AcceptTimeouts {
  readonly #timeouts = new Map<string, number>();

  of(controller: Endpoint, { isLeader }: { readonly isLeader: boolean }): Millis {
    const { first, max, leaderMax } = sessionAcceptMs;
    const maxMs = isLeader ? leaderMax : max;
    return backedOffMs(first, { failures: this.#countOf(controller), maxMs, factor: 4 });
  }

  onTimeout(controller: Endpoint): void {
    this.#timeouts.set(formatEndpoint(controller), this.#countOf(controller) + 1);
  }

  reset(): void {
    this.#timeouts.clear();
  }

  #countOf(controller: Endpoint): number {
    return this.#timeouts.get(formatEndpoint(controller)) ?? 0;
  }
}
