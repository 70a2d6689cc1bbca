import type { GeneratedRecord, Generator, OnDelivery } from "../load/generators/generator.ts";

/** A producer that can be replaced as an application would be, by a graceful restart. */
export class RestartableGenerator implements Generator {
  readonly #open: () => Generator;
  #current: Generator;
  #restarting: Promise<void> | null = null;

  constructor(open: () => Generator) {
    this.#open = open;
    this.#current = open();
  }

  /** New records wait until the old producer has flushed, so their order must be preserved. */
  async restart(): Promise<void> {
    this.#restarting = this.#replace();
    try {
      await this.#restarting;
    } finally {
      this.#restarting = null;
    }
  }

  async ready(): Promise<void> {
    await this.#restarting;
    await this.#current.ready();
  }

  enqueue(record: GeneratedRecord, onDelivery: OnDelivery): boolean {
    return this.#restarting === null && this.#current.enqueue(record, onDelivery);
  }

  flush(): Promise<void> {
    return this.#current.flush();
  }

  close(): Promise<void> {
    return this.#current.close();
  }

  async #replace(): Promise<void> {
    await this.#current.flush();
    await this.#current.close();
    this.#current = this.#open();
    await this.#current.ready();
  }
}
