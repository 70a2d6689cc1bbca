/** Does one thing after the other until it is stopped: what producers, readers and such share. */
export abstract class LoadLoop {
  #isStopped = false;

  protected get isStopped(): boolean {
    return this.#isStopped;
  }

  start(): void {
    void this.#run();
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) await this.next();
  }

  /** A pause, and the next thing. */
  protected abstract next(): Promise<void>;
}
