/** The network conditions on a link. */
export interface LinkConditions {
  /** If true, nothing is delivered. Bytes wait until the link is unblocked, as with TCP retries. */
  readonly isBlocked: boolean;
  /** The latency that is added to every byte. */
  readonly delayMs: number;
  /** The bandwidth. Infinity means unlimited. */
  readonly bytesPerSecond: number;
}

export const normalConditions: LinkConditions = {
  isBlocked: false,
  delayMs: 0,
  bytesPerSecond: Number.POSITIVE_INFINITY,
};

/** Cumulative counters of a link, which prove that a fault took effect. */
export interface LinkTraffic {
  /** The bytes that were held back because the link was blocked. */
  readonly heldBytes: number;
  /** The connections that were opened while the link was blocked. */
  readonly heldConnections: number;
  /** The bytes that were delayed by latency or a bandwidth limit. */
  readonly delayedBytes: number;
  /** The connections that were reset by a fault. */
  readonly resets: number;
}

/** A one-way link between two nodes. It carries one direction of all their connections. */
export class Link {
  readonly #changed = new Set<() => void>();
  readonly #resets = new Set<() => void>();
  readonly #traffic = { heldBytes: 0, heldConnections: 0, delayedBytes: 0, resets: 0 };
  #conditions = normalConditions;

  get conditions(): LinkConditions {
    return this.#conditions;
  }

  get traffic(): LinkTraffic {
    return { ...this.#traffic };
  }

  /** Replaces the conditions. Omitted fields return to normal. */
  set(conditions: Partial<LinkConditions>): void {
    this.#conditions = { ...normalConditions, ...conditions };
    for (const listener of [...this.#changed]) listener();
  }

  /** Resets every connection that uses this link, which discards the bytes in flight. */
  reset(): void {
    this.#traffic.resets += this.#resets.size;
    for (const listener of [...this.#resets]) listener();
  }

  /** Calls `listener` whenever the conditions change. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#changed.add(listener);
    return () => this.#changed.delete(listener);
  }

  onReset(listener: () => void): () => void {
    this.#resets.add(listener);
    return () => this.#resets.delete(listener);
  }

  /** Adds `amount` to a traffic counter. */
  count(kind: keyof LinkTraffic, amount: number): void {
    this.#traffic[kind] += amount;
  }
}
