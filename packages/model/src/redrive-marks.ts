// A dead letter's copy is for the group that has failed it. The copy says so in a header, its mark,
// and other groups pass over it if it equals an original that they have had
// (docs/design/sdk.md#redriven-copies).

import { crc32c, type Offset, utf8Decode, utf8Encode } from "@sordini/base";
import { deadLetterPrefix } from "./dead-letters.ts";

/**
 * The mark counts only as a record's first header, where a consumer finds it in constant time. It
 * has the prefix of a failure's headers, so that no version copies it into another dead letter.
 */
export const redriveMarkHeader = `${deadLetterPrefix}redriven-for`;

/** A group, and for a Streams app also an id that changes with each reset. */
export interface Recipient {
  readonly group: string;
  readonly incarnation?: string | undefined;
}

/** Names the recipient of a copy, and its original. */
export interface RedriveMark extends Recipient {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** The result of `checksumOf`. Another client may copy the header into a different record. */
  readonly checksum: string;
}

interface Content {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/**
 * The key of an internal consumer option, whose value is a `CopyReader`, or null to get every copy.
 * By default, the reader is the consumer's group.
 */
export const copyReaderOption = Symbol.for("sordini.copyReader");

/** The option with which a tool shows every record, even if it has a group. */
export const readsEveryCopy = { [copyReaderOption]: null };

/** A consumer that passes over the copies for other recipients. */
export interface CopyReader extends Recipient {
  /** By topic and partition, the offsets below which it has read nothing. */
  readonly firstOffsets?: ReadonlyMap<string, readonly Offset[]> | undefined;
}

/** Returns the value of the header. */
export function encodeRedriveMark(mark: RedriveMark): Uint8Array {
  const { group, incarnation, topic, partition, offset, checksum } = mark;
  return utf8Encode(JSON.stringify({ group, incarnation, topic, partition, offset, checksum }));
}

/** Returns a text that tells a record's key and value from those of another. */
export function checksumOf({ key, value }: Content): string {
  return [key, value].map((bytes) => (bytes === null ? "" : crc32c(bytes).toString(16))).join(":");
}

/**
 * Returns the offset that a mark for another recipient names. Returns null if the mark is for this
 * one, is malformed, or was not made for this record. Any producer can forge a mark, so the reader
 * must still compare the copy with the record at that offset.
 */
export function foreignOriginalOf(
  markBytes: Uint8Array,
  copy: Content & Pick<RedriveMark, "topic" | "partition" | "offset">,
  reader: Recipient,
): Offset | null {
  let mark: Readonly<Record<string, unknown>>;
  try {
    mark = Object(JSON.parse(utf8Decode(markBytes)));
  } catch {
    return null;
  }
  const { group, incarnation, offset } = mark;
  if (typeof group !== "string" || typeof offset !== "number") return null;
  if (!Number.isInteger(offset) || offset >= copy.offset) return null;
  if (mark.topic !== copy.topic || mark.partition !== copy.partition) return null;
  const wasReset = Boolean(incarnation && reader.incarnation) && incarnation !== reader.incarnation;
  if (group === reader.group && !wasReset) return null;
  return mark.checksum === checksumOf(copy) ? offset : null;
}
