/** A condition variable. Waiters recheck their condition after each notification. */
export class Changes {
  #next: PromiseWithResolvers<void> | null = null;

  tell(): void {
    this.#next?.resolve();
    this.#next = null;
  }

  /** Resolves at the next `notify`. */
  next(): Promise<void> {
    this.#next ??= Promise.withResolvers();
    return this.#next.promise;
  }

  async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) await this.next();
  }
}
