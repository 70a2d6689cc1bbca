import { Fifo } from "@sordini/base";

/** Lets so many in at once; the others wait in order. */
export class Gate {
  #free: number;
  readonly #waiting = new Fifo<() => void>();

  constructor(atOnceMax: number) {
    this.#free = atOnceMax;
  }

  async pass<T>(work: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await work();
    } finally {
      // Whoever is next takes this place.
      const next = this.#waiting.shift();
      if (next === undefined) this.#free += 1;
      else next();
    }
  }
}
