import { ByteReader, MalformedError } from "@sordini/base";
import { entriesMax } from "./limits.ts";

/** Reads the fields of one message, and counts the entries that it makes of them. */
export class MessageReader extends ByteReader {
  #entriesLeft = entriesMax;

  /** For bytes that are no stranger's: they may have any number of entries. */
  trust(): void {
    this.#entriesLeft = Number.POSITIVE_INFINITY;
  }

  /** Comes before entries are made: each has a byte or more, and a message has a limit. */
  expectEntries(count: number): void {
    if (count > this.remaining) {
      throw new MalformedError(`${count} entries cannot lie in ${this.remaining} bytes`);
    }
    this.#entriesLeft -= count;
    if (this.#entriesLeft < 0) throw new MalformedError(`more than ${entriesMax} entries`);
  }
}
