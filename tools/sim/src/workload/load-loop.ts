/** The base class of workloads that repeat one step until they are stopped. */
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

  /** Pauses and then performs one step. */
  protected abstract next(): Promise<void>;
}
