import { assert } from "@sordini/base";

// Who holds bytes of this process without using them: parts of messages whose rest does not come,
// answers that nobody reads. There is one ledger for each kind, over all connections of the
// process, since memory is the process's. Whoever has to go when it is full is not who comes last,
// but the largest part of the connection that holds most: so a stranger who fills it pays himself,
// and who holds little never pays for others.

/** A stream, as the ledger knows it. */
export interface Holder {
  readonly account: Account;
  heldBytes: number;
  /** Since when nothing moved for it; monotonic. */
  changedMs: number;
  /** Gives up what it holds: calls `release` for all of it before it returns. */
  readonly giveUp: (why: string) => void;
}

/** What one connection holds. */
export class Account {
  heldBytes = 0;
  readonly holders = new Set<Holder>();
  readonly waiting = new Set<() => void>();
}

export interface LedgerLimits {
  /** Above it the largest holder of the connection gives up. */
  readonly connectionBytesMax: number;
  /** Above it the largest holder of the largest connection gives up. */
  readonly bytesMax: number;
  /** Above these there is no room for more, so that whoever asks first never comes so far. */
  readonly connectionRoomBytes: number;
  readonly roomBytes: number;
  /** A connection that holds less has room even when the process has none: its fair share. */
  readonly shareBytes: number;
  /** Who holds something for this long, and nothing moves, gives up. */
  readonly stallMsMax: number;
  readonly what: string;
}

export class ByteLedger {
  readonly #limits: LedgerLimits;
  readonly #now: () => number;
  /** Those that hold something. */
  readonly #accounts = new Set<Account>();
  /** Those of which somebody waits for room. */
  readonly #waiting = new Set<Account>();
  #heldBytes = 0;

  constructor(limits: LedgerLimits, now: () => number) {
    this.#limits = limits;
    this.#now = now;
  }

  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** May call `giveUp` of this holder or of another one. */
  hold(holder: Holder, bytes: number): void {
    const { account } = holder;
    if (holder.heldBytes === 0) {
      holder.changedMs = this.#now();
      account.holders.add(holder);
      this.#accounts.add(account);
    }
    holder.heldBytes += bytes;
    account.heldBytes += bytes;
    this.#heldBytes += bytes;
    this.#enforce(account);
  }

  release(holder: Holder, bytes: number): void {
    const { account } = holder;
    assert(bytes <= holder.heldBytes, "nobody releases more than he holds");
    holder.heldBytes -= bytes;
    holder.changedMs = this.#now();
    account.heldBytes -= bytes;
    this.#heldBytes -= bytes;
    if (holder.heldBytes === 0) account.holders.delete(holder);
    if (account.heldBytes === 0) this.#accounts.delete(account);
    if (this.#waiting.size > 0) this.#wake();
  }

  hasRoom({ heldBytes }: Account): boolean {
    const { connectionRoomBytes, roomBytes, shareBytes } = this.#limits;
    if (heldBytes >= connectionRoomBytes) return false;
    return this.#heldBytes < roomBytes || heldBytes < shareBytes;
  }

  /** Calls back once there may be room; gives the function that ends the wait. */
  onceRoom(account: Account, callback: () => void): () => void {
    account.waiting.add(callback);
    this.#waiting.add(account);
    return () => this.#forget(account, callback);
  }

  /** Ends what nothing has moved for; to be called now and then. */
  sweep(): void {
    const { stallMsMax, what } = this.#limits;
    const stalledSince = this.#now() - stallMsMax;
    for (const account of [...this.#accounts]) {
      for (const holder of [...account.holders]) {
        if (holder.changedMs > stalledSince) continue;
        holder.giveUp(`${what}, and nothing moved for ${stallMsMax} ms`);
      }
    }
  }

  #enforce(account: Account): void {
    const { connectionBytesMax, bytesMax, what } = this.#limits;
    while (account.heldBytes > connectionBytesMax) {
      const why = `${what}, on one connection more than ${connectionBytesMax} bytes`;
      largest(account.holders).giveUp(why);
    }
    while (this.#heldBytes > bytesMax) {
      const why = `${what}, in all more than ${bytesMax} bytes`;
      largest(largest(this.#accounts).holders).giveUp(why);
    }
  }

  #wake(): void {
    for (const account of [...this.#waiting]) {
      const [callback] = account.waiting;
      if (callback === undefined || !this.hasRoom(account)) continue;
      this.#forget(account, callback);
      callback();
    }
  }

  #forget(account: Account, callback: () => void): void {
    account.waiting.delete(callback);
    if (account.waiting.size === 0) this.#waiting.delete(account);
  }
}

function largest<T extends { readonly heldBytes: number }>(all: Iterable<T>): T {
  let found: T | undefined;
  for (const each of all) {
    if (found === undefined || each.heldBytes > found.heldBytes) found = each;
  }
  assert(found !== undefined, "who is over the limit holds something");
  return found;
}
