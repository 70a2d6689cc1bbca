/** A condition variable: whoever waits looks again each time that something may have changed. */
export class Changes {
  #next: PromiseWithResolvers<void> | null = null;

  tell(): void {
    this.#next?.resolve();
    this.#next = null;
  }

  /** Resolves at the next `tell`. */
  next(): Promise<void> {
    this.#next ??= Promise.withResolvers();
    return this.#next.promise;
  }

  async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) await this.next();
  }
}
