/**
 * An immutable sorted set: a B+ tree whose versions share all but the changed path. It needs about
 * 12 bytes for an item, whereas `PersistentMap` needs about 90 and has no order. `K` is the part of
 * an item that is compared. A node is removed when it is empty, and small leaves are merged.
 */
export class SortedSet<K, T extends K> implements Iterable<T> {
  readonly #compare: Compare<K>;
  readonly #root: Node<T> | undefined;

  private constructor(compare: Compare<K>, root: Node<T> | undefined) {
    this.#compare = compare;
    this.#root = root;
  }

  static empty<K, T extends K>(compare: Compare<K>): SortedSet<K, T> {
    return new SortedSet<K, T>(compare, undefined);
  }

  get size(): number {
    return this.#root === undefined ? 0 : sizeOf(this.#root);
  }

  get first(): T | undefined {
    return this.#root && firstOf(this.#root);
  }

  get(key: K): T | undefined {
    let node = this.#root;
    if (node === undefined) return undefined;
    while (!isLeaf(node)) node = node.children[this.#childIndex(node, key)] as Node<T>;
    const item = node[this.#countIn(node, key) - 1];
    return item !== undefined && this.#compare(item, key) === 0 ? item : undefined;
  }

  /** Adds an item, or replaces the one that compares equal. */
  with(item: T): SortedSet<K, T> {
    return this.#update(item, item);
  }

  without(key: K): SortedSet<K, T> {
    return this.#update(key, undefined);
  }

  /** Returns the number of items that are not greater than `key`. */
  countThrough(key: K): number {
    let count = 0;
    let node = this.#root ?? [];
    while (!isLeaf(node)) {
      const index = this.#childIndex(node, key);
      for (let i = 0; i < index; i++) count += sizeOf(node.children[i] as Node<T>);
      node = node.children[index] as Node<T>;
    }
    return count + this.#countIn(node, key);
  }

  /** Yields the items that are greater than `key` in order, or all items if it is null. */
  after(key: K | null): Generator<T, void> {
    return this.#iterate(this.#root ?? [], key);
  }

  [Symbol.iterator](): Generator<T, void> {
    return this.after(null);
  }

  *#iterate(node: Node<T>, key: K | null): Generator<T, void> {
    if (isLeaf(node)) return yield* node.slice(key === null ? 0 : this.#countIn(node, key));
    const start = key === null ? 0 : this.#childIndex(node, key);
    for (const child of node.children.slice(start)) yield* this.#iterate(child, key);
  }

  #update(key: K, item: T | undefined): SortedSet<K, T> {
    const nodes = this.#updateNode(this.#root ?? [], key, item);
    let root = nodes.length > 1 ? branchOf(nodes) : nodes[0];
    while (root !== undefined && !isLeaf(root) && root.children.length === 1)
      [root] = root.children;
    return new SortedSet(this.#compare, root);
  }

  /** Returns the zero, one or two nodes that replace `node`. */
  #updateNode(node: Node<T>, key: K, item: T | undefined): readonly Node<T>[] {
    if (isLeaf(node)) {
      const end = this.#countIn(node, key);
      const found = end > 0 && this.#compare(node[end - 1] as T, key) === 0 ? 1 : 0;
      if (item === undefined) return split(node.toSpliced(end - found, found));
      return split(node.toSpliced(end - found, found, item));
    }
    const index = this.#childIndex(node, key);
    const before = node.children[index] as Node<T>;
    const after = this.#updateNode(before, key, item);
    if (after.length !== 1) return split(node.children.toSpliced(index, 1, ...after)).map(branchOf);
    const child = after[0] as Node<T>;
    const next = item === undefined ? node.children[index + 1] : undefined;
    if (next && isLeaf(next) && isLeaf(child) && child.length + next.length <= widthMax / 2) {
      return [branchOf(node.children.toSpliced(index, 2, child.concat(next)))];
    }
    const size = node.size + sizeOf(child) - sizeOf(before);
    const first = index === 0 ? firstOf(child) : node.first;
    return [{ size, first, children: node.children.with(index, child) }];
  }

  /** Returns the number of items of a leaf that are not greater than `key`. */
  #countIn(items: readonly T[], key: K): number {
    let low = 0;
    for (let high = items.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.#compare(items[middle] as T, key) <= 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the index of the child in which `key` belongs. */
  #childIndex({ children }: Branch<T>, key: K): number {
    let low = 1;
    for (let high = children.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.#compare(firstOf(children[middle] as Node<T>), key) <= 0) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}

type Compare<K> = (a: K, b: K) => number;
type Node<T> = readonly T[] | Branch<T>;

interface Branch<T> {
  readonly size: number;
  readonly first: T;
  readonly children: readonly Node<T>[];
}

const widthMax = 32;

function isLeaf<T>(node: Node<T>): node is readonly T[] {
  return Array.isArray(node);
}

function sizeOf<T>(node: Node<T>): number {
  return isLeaf(node) ? node.length : node.size;
}

function firstOf<T>(node: Node<T>): T {
  return isLeaf(node) ? (node[0] as T) : node.first;
}

function branchOf<T>(children: readonly Node<T>[]): Branch<T> {
  const size = children.reduce((sum, child) => sum + sizeOf(child), 0);
  return { size, first: firstOf(children[0] as Node<T>), children };
}

function split<E>(entries: readonly E[]): (readonly E[])[] {
  if (entries.length <= widthMax) return entries.length === 0 ? [] : [entries];
  return [entries.slice(0, widthMax / 2), entries.slice(widthMax / 2)];
}
