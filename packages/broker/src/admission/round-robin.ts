import { Fifo } from "@sordini/base";

/** A queue for each owner, served in rotation: whoever was served goes behind the others. */
export class RoundRobin<Owner, T> {
  /** In the order of their turns. Nobody is in here with an empty queue. */
  readonly #queues = new Map<Owner, Fifo<T>>();

  get isEmpty(): boolean {
    return this.#queues.size === 0;
  }

  has(owner: Owner): boolean {
    return this.#queues.has(owner);
  }

  push(owner: Owner, item: T): void {
    const queue = this.#queues.get(owner) ?? new Fifo<T>();
    if (queue.length === 0) this.#queues.set(owner, queue);
    queue.push(item);
  }

  /** The next item of the next owner, of those who may be served now. */
  shift(mayBeServed: (owner: Owner) => boolean = () => true): Served<Owner, T> | undefined {
    for (const [owner, queue] of this.#queues) {
      if (!mayBeServed(owner)) continue;
      const item = queue.shift() as T;
      this.#queues.delete(owner);
      if (queue.length > 0) this.#queues.set(owner, queue); // behind the others
      return { owner, item };
    }
    return undefined;
  }
}

export interface Served<Owner, T> {
  readonly owner: Owner;
  readonly item: T;
}
