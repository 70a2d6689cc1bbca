import { ByteReader, MalformedError } from "@sordini/base";
import {
  entriesMax,
  namesPerRequestMax,
  requestEntriesMax,
  tagsPerRequestMax,
  textBytesPerRequestMax,
} from "./limits.ts";

/** Thrown for a message that may be well-formed, but contains too much. */
export class TooLargeError extends MalformedError {}

/** Reads the fields of one message, and limits the total number of array entries. */
export class MessageReader extends ByteReader {
  #entriesMax = entriesMax;
  /** Null unless the message is a client's request. */
  #namesMax: number | null = null;
  #entries = 0;
  #names = 0;
  #tags = 0;
  #textBytes = 0;

  /** The entries of the arrays that have been read. */
  get entryCount(): number {
    return this.#entries;
  }

  /** Also limits the names, tags and strings, for a client of a cluster with this many topics. */
  limitRequest(topicCount: number): void {
    this.#namesMax = namesPerRequestMax + topicCount;
    this.#entriesMax = Math.min(entriesMax, requestEntriesMax + topicCount);
  }

  /** Lifts the limit on entries, for data that a broker wrote itself. */
  trust(): void {
    this.#entriesMax = Number.POSITIVE_INFINITY;
  }

  /** Validates an array's length before it is allocated. Every entry takes at least one byte. */
  expectEntries(count: number): void {
    if (count > this.remaining) {
      throw new MalformedError(`${count} array entries cannot fit in ${this.remaining} bytes`);
    }
    this.#entries += count;
    if (this.#entries > this.#entriesMax) {
      throw new TooLargeError(`The message has more than ${this.#entriesMax} entries`);
    }
  }

  /** Counts the entries of an array that name resources. */
  expectNames(count: number): void {
    this.#check((this.#names += count), this.#namesMax ?? 0, "names, or too many very long ones");
  }

  /** Counts the bytes of a string before it is decoded. */
  expectText(bytes: number): void {
    this.#check((this.#textBytes += bytes), textBytesPerRequestMax, "bytes of strings");
  }

  /** Reads the number of a struct's tagged fields. */
  tagCount(): number {
    const count = this.uvarint();
    this.#check((this.#tags += count), tagsPerRequestMax, "tagged fields");
    return count;
  }

  #check(count: number, max: number, what: string): void {
    if (count <= max || this.#namesMax === null) return;
    throw new TooLargeError(`The request has more than ${max} ${what}. Send smaller requests.`);
  }
}
