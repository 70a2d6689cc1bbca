import type { Timer, Timers } from "@sordini/base";
import { cachedClientsMax, clientAgeMsMax } from "./limits.ts";

/**
 * Keeps clients for reuse, bounded in number and age. A client that leaves the cache is not closed,
 * because a request may still use it. Its streams end once they are idle, and then it is collected.
 */
export class ClientCache<Client extends object> {
  readonly #timers: Pick<Timers, "after">;
  /** The oldest client comes first. */
  readonly #cached = new Map<string, { readonly client: Client; readonly expiry: Timer }>();
  /** Every client that has not been collected, so that a shutdown reaches those in use too. */
  readonly #alive = new Set<WeakRef<Client>>();
  readonly #collected = new FinalizationRegistry<WeakRef<Client>>((reference) => {
    this.#alive.delete(reference);
  });

  constructor(timers: Pick<Timers, "after">) {
    this.#timers = timers;
  }

  /** Returns the cached client, or else the one that `create` returns. */
  get(key: string, create: () => Client): Client {
    const known = this.#cached.get(key);
    if (known !== undefined) return known.client;
    const [oldest = key] = this.#cached.keys();
    if (this.#cached.size >= cachedClientsMax) this.#forget(oldest);
    const client = create();
    const expiry = this.#timers.after(clientAgeMsMax, () => this.#forget(key));
    this.#cached.set(key, { client, expiry });
    const reference = new WeakRef(client);
    this.#alive.add(reference);
    this.#collected.register(client, reference);
    return client;
  }

  /** Empties the cache, and returns every client that may still be in use. */
  clear(): Client[] {
    const clients = [...this.#alive].flatMap((reference) => reference.deref() ?? []);
    for (const key of this.#cached.keys()) this.#forget(key);
    this.#alive.clear();
    return clients;
  }

  #forget(key: string): void {
    this.#cached.get(key)?.expiry.cancel();
    this.#cached.delete(key);
  }
}
