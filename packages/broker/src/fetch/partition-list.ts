/** The position of a partition in each list that can contain it; -1 if it is not in that list. */
interface Listed {
  pendingIndex: number;
  responseIndex: number;
}

/**
 * An unordered set of a cursor's partitions. They enter and leave it in every round, which would
 * make a `Set` reallocate its table, so each partition stores its own position in an array.
 */
export class PartitionList<Partition extends Listed> {
  readonly #field: keyof Listed;
  readonly #items: Partition[] = [];

  constructor(field: keyof Listed) {
    this.#field = field;
  }

  /** The partitions, in no particular order. `add` and `delete` change this array. */
  get items(): readonly Partition[] {
    return this.#items;
  }

  add(partition: Partition): void {
    if (partition[this.#field] === -1) partition[this.#field] = this.#items.push(partition) - 1;
  }

  delete(partition: Partition): void {
    const index = partition[this.#field];
    if (index === -1) return;
    const last = this.#items.pop() as Partition;
    if (last !== partition) {
      this.#items[index] = last;
      last[this.#field] = index;
    }
    partition[this.#field] = -1;
  }
}
