import type { LogSink } from "@sordini/base";
import { idleMsMin, refusalLogMs } from "./limits.ts";

/** A connection, as far as it matters who may come in. */
export interface Guest {
  readonly address: string;
  /** Ends it at once. */
  readonly sendAway: () => void;
}

export interface AdmissionLimits {
  /** Connections that may be open at once. */
  readonly connectionsMax: number;
  readonly connectionsPerAddressMax: number;
  /** What a refusal says of the one and of the other. */
  readonly whenFull: string;
  readonly whenAddressIsFull: string;
}

interface Entry {
  readonly guest: Guest;
  idleSinceMs: number;
  isGone: boolean;
}

/**
 * Who may come in, of all listeners that share these limits. In a full house a newcomer takes the
 * place of whoever has gone longest without a call, if somebody has none: so idle connections,
 * however many, never keep anybody out who has work.
 */
export class Admission {
  #limits: AdmissionLimits;
  readonly #log: LogSink;
  readonly #now: () => number;
  readonly #countByAddress = new Map<string, number>();
  /** Those without a call, the longest first. */
  readonly #idle = new Set<Entry>();
  #count = 0;
  #loggedMs = Number.NEGATIVE_INFINITY;

  constructor(limits: AdmissionLimits, log: LogSink, now: () => number = () => performance.now()) {
    this.#limits = limits;
    this.#log = log;
    this.#now = now;
  }

  /** From the next guest on: nobody is sent away who is in. */
  limit(limits: Pick<AdmissionLimits, "connectionsMax" | "connectionsPerAddressMax">): void {
    this.#limits = { ...this.#limits, ...limits };
  }

  get count(): number {
    return this.#count;
  }

  /** Null: not admitted, and to be sent away. */
  admit(guest: Guest): Admitted | null {
    const { connectionsMax, connectionsPerAddressMax, ...said } = this.#limits;
    const ofAddress = this.#countByAddress.get(guest.address) ?? 0;
    if (ofAddress >= connectionsPerAddressMax && !this.#makeRoom(guest.address)) {
      return this.#refuse(guest, said.whenAddressIsFull, connectionsPerAddressMax);
    }
    if (this.#count >= connectionsMax && !this.#makeRoom(null)) {
      return this.#refuse(guest, said.whenFull, connectionsMax);
    }
    const entry = { guest, idleSinceMs: this.#now(), isGone: false };
    this.#count += 1;
    this.#countByAddress.set(guest.address, (this.#countByAddress.get(guest.address) ?? 0) + 1);
    this.#idle.add(entry);
    return {
      onIdle: (isIdle) => {
        this.#idle.delete(entry);
        entry.idleSinceMs = this.#now();
        if (isIdle && !entry.isGone) this.#idle.add(entry);
      },
      onGone: () => this.#leave(entry),
    };
  }

  /** Sends away who has been idle for longest; of that address when only its places are taken. */
  #makeRoom(address: string | null): boolean {
    for (const entry of this.#idle) {
      if (this.#now() - entry.idleSinceMs < idleMsMin) return false;
      if (address !== null && entry.guest.address !== address) continue;
      this.#leave(entry);
      entry.guest.sendAway();
      return true;
    }
    return false;
  }

  #leave(entry: Entry): void {
    if (entry.isGone) return;
    entry.isGone = true;
    this.#idle.delete(entry);
    this.#count -= 1;
    const { address } = entry.guest;
    const left = (this.#countByAddress.get(address) ?? 0) - 1;
    if (left > 0) this.#countByAddress.set(address, left);
    else this.#countByAddress.delete(address);
  }

  #refuse({ address }: Guest, why: string, limit: number): null {
    if (this.#now() - this.#loggedMs < refusalLogMs) return null;
    this.#loggedMs = this.#now();
    this.#log.warn(`a connection was refused: ${why}`, { address, limit });
    return null;
  }
}

export interface Admitted {
  /** Its last call has ended, or its first one has begun. */
  readonly onIdle: (isIdle: boolean) => void;
  /** It is closed, for whatever reason; may be said more than once. */
  readonly onGone: () => void;
}
