/** Tracks which keys of a shard must be rebuilt because their appends failed. */
export class FailedAppends {
  /** The keys of the failures since the last rollback, or null if there were no failures. */
  #keys: Set<string> | null = null;
  /** The keys of failed appends that may still commit. This happens only if the log is offline. */
  readonly #inDoubtKeys = new Set<string>();
  #imageAtLastRollback: unknown = null;

  /** Records a failure. `key` is null if only the image must be rolled back. */
  add(key: string | null, { isInDoubt }: { readonly isInDoubt: boolean }): void {
    this.#keys ??= new Set();
    if (key === null) return;
    this.#keys.add(key);
    if (isInDoubt) this.#inDoubtKeys.add(key);
  }

  /**
   * Returns the keys to rebuild, or null if no rollback is needed. If the committed image has
   * changed since the last rollback, an append in doubt may have committed. Its key is then
   * included again, so that its in-memory state keeps matching the image.
   */
  takeKeys(committedImage: unknown): readonly string[] | null {
    const keys = this.#keys;
    if (keys === null) return null;
    if (committedImage !== this.#imageAtLastRollback) {
      for (const key of this.#inDoubtKeys) keys.add(key);
    }
    this.#keys = null;
    this.#imageAtLastRollback = this.#inDoubtKeys.size > 0 ? committedImage : null;
    return [...keys];
  }
}
