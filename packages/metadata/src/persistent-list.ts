// A list that never changes and only grows at its end: `setAll` and `append` return a new list
// that shares all pages but those that they touch. For what is numbered without gaps, as a topic's
// partitions are: a PersistentMap of the same takes several times the memory and the time.

export class PersistentList<V> {
  readonly size: number;
  /** All full but the last, so that equal lists are equal in every part. */
  readonly pages: readonly (readonly V[])[];

  private constructor(size: number, pages: readonly (readonly V[])[]) {
    this.size = size;
    this.pages = pages;
  }

  static empty<V>(): PersistentList<V> {
    return new PersistentList<V>(0, []);
  }

  /** Undefined where there is none, also for what is no index. */
  get(index: number): V | undefined {
    return this.pages[Math.floor(index / pageSize)]?.[index % pageSize];
  }

  has(index: number): boolean {
    return this.get(index) !== undefined;
  }

  /** With other values at indexes that the list has; RangeError for any other index. */
  setAll(changes: Iterable<readonly [number, V]>): PersistentList<V> {
    const pages = [...this.pages];
    for (const [index, value] of changes) {
      if (!this.has(index)) throw new RangeError(`index ${index} of ${this.size}`);
      const at = Math.floor(index / pageSize);
      const shared = this.pages[at] as readonly V[];
      const page = pages[at] === shared ? [...shared] : (pages[at] as V[]); // copied once
      page[index % pageSize] = value;
      pages[at] = page;
    }
    return new PersistentList<V>(this.size, pages);
  }

  append(values: readonly V[]): PersistentList<V> {
    if (values.length === 0) return this;
    const pages = [...this.pages];
    const open = this.size % pageSize === 0 ? [] : (pages.pop() ?? []);
    const room = pageSize - open.length;
    pages.push([...open, ...values.slice(0, room)]);
    for (let from = room; from < values.length; from += pageSize) {
      pages.push(values.slice(from, from + pageSize));
    }
    return new PersistentList<V>(this.size + values.length, pages);
  }

  /** In order. */
  values(): V[] {
    const values: V[] = [];
    for (const page of this.pages) values.push(...page);
    return values;
  }
}

/** What a change of one value copies, and the share of the pages that it copies as well. */
const pageSize = 64;
