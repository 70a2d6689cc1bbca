/** Accounts for the bytes of unacknowledged records, and signals when space is available. */
export class BufferSpace {
  readonly #bytesMax: number;
  readonly #onSpace: () => void;
  #usedBytes = 0;

  /** `onSpace` is called whenever bytes are freed and usage is below the limit. */
  constructor(bytesMax: number, onSpace: () => void) {
    this.#bytesMax = bytesMax;
    this.#onSpace = onSpace;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Whether another record may be added. That record may exceed the limit by its own size. */
  get hasSpace(): boolean {
    return this.#usedBytes < this.#bytesMax;
  }

  take(bytes: number): void {
    this.#usedBytes += bytes;
  }

  free(bytes: number): void {
    this.#usedBytes -= bytes;
    if (this.hasSpace) this.#onSpace();
  }
}
