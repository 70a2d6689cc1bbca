import { assert, ByteReader, MalformedError } from "@sordini/base";
import { type Decode, structDecoder } from "./decoder.ts";
import { type Encode, structEncoder } from "./encoder.ts";
import { MessageReader } from "./message-reader.ts";
import { MessageWriter } from "./message-writer.ts";
import type { Draft, Fields, Message } from "./schema.ts";

// What Kafka keeps in records, or carries inside of other messages, has schemas like theirs and no
// header: two bytes in front of it say its version.

export interface DataDefinition<F extends Fields = Fields> {
  /** As Kafka calls it, for errors. */
  readonly name: string;
  readonly versions: readonly [first: number, last: number];
  readonly flexibleSince: number | null;
  readonly fields: F;
  /**
   * True: later versions only add to the end, so that one beyond the last is read as the last.
   * Otherwise it is malformed: to guess what it says would be worse than to stop.
   */
  readonly isExtensible?: boolean;
}

export interface Data<F extends Fields = Fields> extends DataDefinition<F> {
  /**
   * Throws MalformedError. Bytes in it are views of `bytes`. `isOwn`: a broker has written them,
   * and whatever it could write must be read, also beyond `entriesMax`.
   */
  decode(bytes: Uint8Array, how?: { readonly isOwn: boolean }): Message<F>;
  encode(value: Draft<F>, version?: number): Uint8Array;
}

/** What is read, with every field. */
export type DataOf<D extends Data> = Message<D["fields"]>;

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
    decode(bytes, how) {
      const reader = new MessageReader(bytes);
      if (how?.isOwn === true) reader.trust();
      const version = readableVersion(definition, reader.int16());
      const value = (decoders[version] ??= structDecoder(fields, formatOf(version)))(reader);
      if (reader.remaining > 0 && definition.isExtensible !== true) {
        throw new MalformedError(`${reader.remaining} bytes too many after ${name}`);
      }
      return value as Message<F>;
    },
    encode(value, version = last) {
      assert(version >= first && version <= last, `${name} has no version ${version}`);
      const writer = new MessageWriter();
      writer.int16(version);
      (encoders[version] ??= structEncoder(fields, formatOf(version)))(writer, value);
      return joined(writer);
    },
  };
}

/** The version that stands before the fields, or for a record's key which kind of key it is. */
export function versionOfData(bytes: Uint8Array): number {
  return new ByteReader(bytes).int16();
}

function readableVersion(definition: DataDefinition, version: number): number {
  const { name, versions, isExtensible } = definition;
  const [first, last] = versions;
  if (version >= first && version <= last) return version;
  if (version > last && isExtensible === true) return last;
  const known = first === last ? `${first}` : `${first} to ${last}`;
  throw new MalformedError(`${name} of version ${version}: this program reads version ${known}`);
}

function joined(writer: MessageWriter): Uint8Array {
  const bytes = new Uint8Array(writer.size);
  let position = 0;
  for (const piece of writer.pieces()) {
    bytes.set(piece, position);
    position += piece.length;
  }
  return bytes;
}
