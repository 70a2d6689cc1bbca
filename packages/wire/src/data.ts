import { assert, ByteReader, MalformedError } from "@sordini/base";
import { type Decode, structDecoder } from "./decoder.ts";
import { type Encode, structEncoder } from "./encoder.ts";
import { MessageReader } from "./message-reader.ts";
import { joined, MessageWriter } from "./message-writer.ts";
import type { Draft, Fields, Message } from "./schema.ts";

// Data that Kafka stores in records or embeds in messages uses the same schemas as requests.
// Instead of a header it has a two-byte version prefix.

export interface DataDefinition<F extends Fields = Fields> {
  /** Kafka's name for the format, used in error messages. */
  readonly name: string;
  readonly versions: readonly [first: number, last: number];
  readonly flexibleSince: number | null;
  readonly fields: F;
  /**
   * True if later versions only append fields, so that an unknown version can be read as the last
   * known one. Otherwise an unknown version is malformed, because guessing could corrupt state.
   */
  readonly isExtensible?: boolean;
}

export interface Data<F extends Fields = Fields> extends DataDefinition<F> {
  /**
   * Decodes the data or throws MalformedError. Byte fields are views of `bytes`. Set `isOwn` for
   * data that a broker wrote itself, which must be readable even if it exceeds `entriesMax`.
   */
  decode(bytes: Uint8Array, options?: { readonly isOwn: boolean }): Message<F>;
  /** Encodes the data, by default in the last version. Small results share a buffer. */
  encode(value: Draft<F>, version?: number): Uint8Array;
}

/** The decoded data, which has every field regardless of its version. */
export type DataOf<D extends Data> = Message<D["fields"]>;

/** All data is encoded here and then copied, which is cheaper than a new buffer for each. */
const writer = new MessageWriter();

/** Creates the codec of a data format. */
export function data<F extends Fields>(definition: DataDefinition<F>): Data<F> {
  const { name, versions, flexibleSince, fields } = definition;
  const [first, last] = versions;
  const decoders: Decode[] = [];
  const encoders: Encode[] = [];
  const formatOf = (version: number) => {
    return { version, isFlexible: flexibleSince !== null && version >= flexibleSince };
  };
  return {
    ...definition,
    decode(bytes, options) {
      const reader = new MessageReader(bytes);
      if (options?.isOwn === true) reader.trust();
      const version = readableVersion(definition, reader.int16());
      const value = (decoders[version] ??= structDecoder(fields, formatOf(version)))(reader);
      if (reader.remaining > 0 && definition.isExtensible !== true) {
        throw new MalformedError(`${name} is followed by ${reader.remaining} unexpected bytes`);
      }
      return value as Message<F>;
    },
    encode(value, version = last) {
      assert(version >= first && version <= last, `${name} has no version ${version}`);
      writer.reset();
      writer.int16(version);
      (encoders[version] ??= structEncoder(fields, formatOf(version)))(writer, value);
      return writer.size === writer.length ? writer.take() : joined(writer);
    },
  };
}

/** Returns the version prefix. In the key of a record it identifies the record type. */
export function versionOfData(bytes: Uint8Array): number {
  return new ByteReader(bytes).int16();
}

function readableVersion(definition: DataDefinition, version: number): number {
  const { name, versions, isExtensible } = definition;
  const [first, last] = versions;
  if (version >= first && version <= last) return version;
  if (version > last && isExtensible === true) return last;
  const known = first === last ? `version ${first} is` : `versions ${first} to ${last} are`;
  throw new MalformedError(`${name} has version ${version}; only ${known} supported`);
}
