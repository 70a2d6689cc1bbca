import { pageBytes } from "../ports/files.ts";

/**
 * A copy of the page in which the journal's last group ends. The next group starts in that page,
 * and writing a whole page means writing its earlier bytes again.
 */
export class PartialPage {
  readonly #bytes = new Uint8Array(pageBytes);

  /** Returns a view of the page's first bytes, which is valid until the next call of `add`. */
  first(length: number): Uint8Array {
    return this.#bytes.subarray(0, length);
  }

  /** Reports that the file has `buffers` from `position` on, followed by zeros up to `end`. */
  add(buffers: readonly Uint8Array[], { position, end }: { position: number; end: number }): void {
    let at = position - (end - (end % pageBytes));
    this.#bytes.fill(0, Math.max(at, 0));
    for (const buffer of buffers) {
      if (at >= 0) this.#bytes.set(buffer, at);
      else if (at + buffer.length > 0) this.#bytes.set(buffer.subarray(-at));
      at += buffer.length;
    }
  }
}
