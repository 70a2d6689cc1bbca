/** A set of running jobs that can be waited for. Only a job's own caller sees its error. */
export class JobSet {
  readonly #running = new Set<Promise<unknown>>();

  /** Keeps `job` in the set until it settles, and returns it. */
  add<T>(job: Promise<T>): Promise<T> {
    const remove = (): void => void this.#running.delete(job);
    this.#running.add(job);
    job.then(remove, remove);
    return job;
  }

  /** Resolves when the jobs that are running now have ended. It does not wait for later ones. */
  async currentEnded(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  /** Resolves when the set is empty, so it also waits for jobs that are added meanwhile. */
  async allEnded(): Promise<void> {
    while (this.#running.size > 0) await this.currentEnded();
  }
}
