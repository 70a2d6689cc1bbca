import { BatchBuilder, type TextWriterOf } from "@sordini/records";
import { spareBuildersMax } from "../limits.ts";

export const nodeTextWriterOf: TextWriterOf = (bytes) => {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return (text, position) => buffer.write(text, position);
};

/** A small pool of batch buffers that all partitions share. */
export class BuilderPool {
  readonly #bytesMax: number;
  readonly #spare: BatchBuilder[] = [];

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  take(): BatchBuilder {
    return (
      this.#spare.pop() ??
      new BatchBuilder({ bytesMax: this.#bytesMax, textWriterOf: nodeTextWriterOf })
    );
  }

  release(builder: BatchBuilder): void {
    if (this.#spare.length >= spareBuildersMax) return;
    builder.reset();
    this.#spare.push(builder);
  }
}
