import { ByteWriter, utf8Encode } from "@sordini/base";
import { EncodedMessage } from "./encoded.ts";

/** Values are copied until the writer holds this much, and then referenced. */
const copiedBytesMax = 4096;

const varint = 0;
const lengthDelimited = 2;

/** Where a nested message began: in the writer's own bytes, and in the whole message. */
interface Start {
  readonly position: number;
  readonly length: number;
}

/**
 * Writes the fields of a protobuf message, for the messages that every produce request causes. One
 * writer serves all of them, one after the other.
 */
export class FieldWriter {
  readonly #own = new ByteWriter();
  /** The referenced values, each with its position among the writer's own bytes. */
  #referenced: { readonly position: number; readonly bytes: Uint8Array }[] = [];
  #referencedBytes = 0;

  /** Starts a new message. */
  reset(): void {
    this.#own.reset();
    if (this.#referenced.length > 0) this.#referenced = [];
    this.#referencedBytes = 0;
  }

  /** Writes a safe integer as a varint field. Zero is the default, and is left out. */
  integer(fieldNumber: number, value: number): this {
    if (value === 0) return this;
    const own = this.#own.uvarint(fieldNumber * 8 + varint);
    if (value > 0 && value < 2 ** 31) {
      own.uvarint(value);
      return this;
    }
    // A negative number is its 64-bit two's complement.
    let low = value >>> 0;
    let high = Math.floor(value / 2 ** 32) >>> 0;
    while (high > 0 || low >= 0x80) {
      own.int8((low & 0x7f) - 0x80);
      low = ((low >>> 7) | (high << 25)) >>> 0;
      high >>>= 7;
    }
    own.int8(low);
    return this;
  }

  /** Writes a string field. */
  string(fieldNumber: number, text: string): this {
    if (!isAscii.test(text)) return this.bytes(fieldNumber, [utf8Encode(text)]);
    this.#own
      .uvarint(fieldNumber * 8 + lengthDelimited)
      .uvarint(text.length)
      .ascii(text);
    return this;
  }

  /** Writes one bytes field that consists of `parts`, which must not change until they are sent. */
  bytes(fieldNumber: number, parts: readonly Uint8Array[]): this {
    let sizeBytes = 0;
    for (const part of parts) sizeBytes += part.length;
    this.#own.uvarint(fieldNumber * 8 + lengthDelimited).uvarint(sizeBytes);
    for (const bytes of parts) {
      if (this.#own.length + bytes.length <= copiedBytesMax) {
        this.#own.raw(bytes);
        continue;
      }
      this.#referenced.push({ position: this.#own.length, bytes });
      this.#referencedBytes += bytes.length;
    }
    return this;
  }

  /** Begins a nested message of less than 256 MiB. Pass the result to `end`. */
  begin(fieldNumber: number): Start {
    const position = this.#own.uvarint(fieldNumber * 8 + lengthDelimited).uint32(0).length;
    return { position, length: position + this.#referencedBytes };
  }

  /** Fills in the size of a nested message, as a varint that is padded to four bytes. */
  end({ position, length }: Start): void {
    const size = this.#own.length + this.#referencedBytes - length;
    if (size >= 2 ** 28) throw new RangeError(`A nested message of ${size} bytes is too large`);
    const high = ((size & 0x7f) << 24) | ((size & 0x3f80) << 9);
    const low = ((size & 0x1fc000) >>> 6) | (size >>> 21);
    this.#own.setUint32(position - 4, (0x80808000 | high | low) >>> 0);
  }

  /** Returns the message. */
  finish(): EncodedMessage {
    const own = this.#own.take();
    if (this.#referenced.length === 0) return new EncodedMessage([own]);
    const parts: Uint8Array[] = [];
    let from = 0;
    for (const { position, bytes } of this.#referenced) {
      if (position > from) parts.push(own.subarray(from, position));
      parts.push(bytes);
      from = position;
    }
    if (from < own.length) parts.push(own.subarray(from));
    this.reset();
    return new EncodedMessage(parts);
  }
}

const isAscii = /^[ -~]*$/;
