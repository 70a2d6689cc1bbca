interface IndexOwner {
  releaseIndex(): void;
}

/** An allowance for the objects around an index. It also bounds the number of small indexes. */
const overheadBytes = 16 * 1024;

/** Limits the memory of the indexes of sealed segments, by evicting the least recently used. */
export class SealedIndexes {
  readonly #bytesMax: number;
  readonly #sizes = new Map<IndexOwner, number>();
  #usedBytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  touch(owner: IndexOwner, sizeBytes: number): void {
    this.forget(owner);
    this.#usedBytes += sizeBytes + overheadBytes;
    for (const oldest of this.#sizes.keys()) {
      if (this.#usedBytes <= this.#bytesMax) break;
      this.forget(oldest);
      oldest.releaseIndex();
    }
    this.#sizes.set(owner, sizeBytes + overheadBytes);
  }

  forget(owner: IndexOwner): void {
    this.#usedBytes -= this.#sizes.get(owner) ?? 0;
    this.#sizes.delete(owner);
  }
}
