/** A condition variable. Waiters recheck their condition after each notification. */
export class Notifier {
  #next: PromiseWithResolvers<void> | null = null;

  notify(): void {
    this.#next?.resolve();
    this.#next = null;
  }

  /** Resolves at the next `notify`. */
  next(): Promise<void> {
    this.#next ??= Promise.withResolvers();
    return this.#next.promise;
  }

  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await this.next();
  }
}
