import type { X509Certificate } from "node:crypto";
import { type Clock, FairScheduler, type Timer, type Timers } from "@sordini/base";
import { certificatesOf, expiryMsOf, trustedUntilMs } from "./trust.ts";

/** How long one event-loop tick may spend on checking open connections against new CAs. */
const checkSliceMs = 2;

interface Watched {
  readonly chain: readonly X509Certificate[];
  readonly onInvalid: (reason: string) => void;
  expiry: Timer | null;
}

/**
 * Reports when the certificate of an open connection stops being valid, because it or an issuer has
 * expired, or because its CA has left the trust store. TLS itself checks only during the handshake.
 */
export class CertificateWatch {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #scheduler: FairScheduler<null>;
  readonly #watched = new Set<Watched>();
  #ca: string | undefined;
  #trusted: readonly X509Certificate[] = [];

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
    this.#scheduler = new FairScheduler({ timers, timeSlice: { clock, ms: checkSliceMs } });
  }

  /** The certificates of the current trust store. */
  get trusted(): readonly X509Certificate[] {
    return this.#trusted;
  }

  /**
   * Watches a chain that has just passed a handshake, and calls `onInvalid` at most once. Returns a
   * function that stops watching.
   */
  add(chain: readonly [X509Certificate, ...X509Certificate[]], onInvalid: Watched["onInvalid"]) {
    const watched: Watched = { chain, onInvalid, expiry: null };
    // Without a trust store, the issuers are unknown.
    const untilMs = this.#ca === undefined ? expiryMsOf(chain[0]) : this.#trustedUntilMs(watched);
    this.#watched.add(watched);
    this.#expireAt(watched, untilMs);
    return (): void => this.#remove(watched);
  }

  /** Replaces the trusted CAs, which are in PEM format, and checks every chain against them. */
  trust(ca: string | undefined): void {
    if (ca === this.#ca) return;
    this.#ca = ca;
    this.#trusted = certificatesOf(ca);
    for (const watched of this.#watched) {
      this.#scheduler.enqueue(null, () => {
        if (this.#watched.has(watched)) this.#expireAt(watched, this.#trustedUntilMs(watched));
      });
    }
  }

  #trustedUntilMs({ chain }: Watched): number | null {
    return trustedUntilMs(chain, this.#trusted);
  }

  /** `untilMs` is a wall-clock time, or null if the chain is not trusted at all. */
  #expireAt(watched: Watched, untilMs: number | null): void {
    const reason = untilMs === null ? "its CA is no longer trusted" : "it or its CA has expired";
    const delayMs = Math.max(0, (untilMs ?? 0) - this.#clock.wallMs());
    watched.expiry?.cancel();
    watched.expiry = this.#timers.after(delayMs, () => {
      this.#remove(watched);
      watched.onInvalid(reason);
    });
  }

  #remove(watched: Watched): void {
    watched.expiry?.cancel();
    this.#watched.delete(watched);
  }
}
