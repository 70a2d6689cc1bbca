/**
 * Limits how many sealed segments keep their index in memory, by evicting the least recently used.
 */
export class SealedIndexes {
  readonly #countMax: number;
  readonly #owners = new Set<{ releaseIndex(): void }>();

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  touch(owner: { releaseIndex(): void }): void {
    this.#owners.delete(owner);
    this.#owners.add(owner);
    if (this.#owners.size <= this.#countMax) return;
    const [oldest] = this.#owners;
    if (oldest === undefined) return;
    this.#owners.delete(oldest);
    oldest.releaseIndex();
  }
}
