import { BatchBuilder } from "@sordini/records";
import { spareBuildersMax } from "../limits.ts";

/** A small pool of batch buffers that all partitions share. */
export class BuilderPool {
  readonly #bytesMax: number;
  readonly #spare: BatchBuilder[] = [];

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  take(): BatchBuilder {
    return this.#spare.pop() ?? new BatchBuilder({ bytesMax: this.#bytesMax });
  }

  release(builder: BatchBuilder): void {
    if (this.#spare.length >= spareBuildersMax) return;
    builder.reset();
    this.#spare.push(builder);
  }
}
