import { ByteReader, MalformedError } from "@sordini/base";
import { entriesMax } from "./limits.ts";

/** Reads the fields of one message, and limits the total number of array entries. */
export class MessageReader extends ByteReader {
  #entriesLeft = entriesMax;

  /** Lifts the limit on entries, for data that a broker wrote itself. */
  trust(): void {
    this.#entriesLeft = Number.POSITIVE_INFINITY;
  }

  /** Validates an array's length before it is allocated. Every entry takes at least one byte. */
  expectEntries(count: number): void {
    if (count > this.remaining) {
      throw new MalformedError(`${count} array entries cannot fit in ${this.remaining} bytes`);
    }
    this.#entriesLeft -= count;
    if (this.#entriesLeft < 0) {
      throw new MalformedError(`The message has more than ${entriesMax} entries`);
    }
  }
}
