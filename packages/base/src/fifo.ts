import Denque from "denque";

/** A queue with constant-time operations, unlike a large array, whose `shift` moves every item. */
export class Fifo<T> {
  #items = new Denque<T>();

  get length(): number {
    return this.#items.length;
  }

  /** The oldest item. */
  get first(): T | undefined {
    return this.#items.peekFront();
  }

  /** The newest item. */
  get last(): T | undefined {
    return this.#items.peekBack();
  }

  /** Returns the item at `index` from the front. The index must be within the queue. */
  at(index: number): T {
    return this.#items.peekAt(index) as T;
  }

  push(item: T): void {
    this.#items.push(item);
  }

  shift(): T | undefined {
    return this.#items.shift();
  }

  /** Removes and returns all items, oldest first. */
  drain(): T[] {
    const rest = this.#items.toArray();
    this.#items = new Denque();
    return rest;
  }

  /**
   * Returns the index of the first item that satisfies `isPast`, or `length` if none does. This is
   * a binary search, so all later items must satisfy it too.
   */
  partitionPoint(isPast: (item: T) => boolean): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (isPast(this.at(middle))) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Iterates over a snapshot of the queue, oldest first. */
  [Symbol.iterator](): Iterator<T> {
    return this.#items.toArray().values();
  }
}
