/**
 * A queue with amortized constant-time operations, unlike a large array, whose `shift` moves every
 * item. This class advances a head index, and compacts its array when half of it is unused.
 */
export class Fifo<T> {
  #items: (T | undefined)[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  /** The oldest item. */
  get first(): T | undefined {
    return this.#items[this.#head];
  }

  /** The newest item. */
  get last(): T | undefined {
    return this.#items[this.#items.length - 1];
  }

  /** Returns the item at `index` from the front. The index must be within the queue. */
  at(index: number): T {
    return this.#items[this.#head + index] as T;
  }

  push(item: T): void {
    this.#items.push(item);
  }

  shift(): T | undefined {
    if (this.length === 0) return undefined;
    const item = this.#items[this.#head];
    // This lets the item be collected before the array is compacted.
    this.#items[this.#head] = undefined;
    this.#head += 1;
    if (this.length === 0) {
      this.#items = []; // This is faster than setting the length, which calls into V8's runtime.
      this.#head = 0;
    } else if (this.#head >= unusedSlotsMin && this.#head * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }

  /** Removes and returns all items, oldest first. */
  drain(): T[] {
    const rest = [...this];
    this.#items.length = 0;
    this.#head = 0;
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
    return (this.#items.slice(this.#head) as T[]).values();
  }
}

/** Compacting the array is not worth the copy for fewer unused slots than this. */
const unusedSlotsMin = 64;
