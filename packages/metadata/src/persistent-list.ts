/**
 * An immutable list. `setAll` and `append` return a new list that shares all untouched pages with
 * the old one. For densely numbered items such as a topic's partitions, it needs a fraction of the
 * memory and time of a PersistentMap.
 */
export class PersistentList<V> {
  readonly size: number;
  /** Every page except the last is full, so equal lists have the same structure. */
  readonly pages: readonly (readonly V[])[];

  private constructor(size: number, pages: readonly (readonly V[])[]) {
    this.size = size;
    this.pages = pages;
  }

  static empty<V>(): PersistentList<V> {
    return new PersistentList<V>(0, []);
  }

  /** Returns the value at `index`, or undefined if the index is invalid. */
  get(index: number): V | undefined {
    return this.pages[Math.floor(index / pageSize)]?.[index % pageSize];
  }

  has(index: number): boolean {
    return this.get(index) !== undefined;
  }

  /** Returns a list with the given values replaced. Throws RangeError for an invalid index. */
  setAll(changes: Iterable<readonly [number, V]>): PersistentList<V> {
    const pages = [...this.pages];
    for (const [index, value] of changes) {
      if (!this.has(index)) throw new RangeError(`index ${index} of ${this.size}`);
      const at = Math.floor(index / pageSize);
      const shared = this.pages[at] as readonly V[];
      // Each page is copied only once.
      const page = pages[at] === shared ? [...shared] : (pages[at] as V[]);
      page[index % pageSize] = value;
      pages[at] = page;
    }
    return new PersistentList<V>(this.size, pages);
  }

  append(values: readonly V[]): PersistentList<V> {
    if (values.length === 0) return this;
    const pages = [...this.pages];
    const open = this.size % pageSize === 0 ? [] : (pages.pop() ?? []);
    const freeSlots = pageSize - open.length;
    pages.push([...open, ...values.slice(0, freeSlots)]);
    for (let from = freeSlots; from < values.length; from += pageSize) {
      pages.push(values.slice(from, from + pageSize));
    }
    return new PersistentList<V>(this.size + values.length, pages);
  }

  /** Returns all values in order. */
  values(): V[] {
    const values: V[] = [];
    for (const page of this.pages) values.push(...page);
    return values;
  }
}

/** Changing one value copies one page of this size, plus the array of pages. */
const pageSize = 64;
