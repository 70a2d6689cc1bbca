// A dead letter that was too large for its topic holds only a reference to its record.

import { utf8Decode } from "@sordini/base";
import { deadLetterPrefix, jobIdHeader } from "@sordini/model";
import type { RecordView } from "@sordini/records";
import type { BatchPosition } from "../types/batch-admin.ts";
import type { RecordHeaders } from "../types/consumer.ts";
import { isFailureHeader, originOf, recipientOf, type StoredLetter } from "./origin.ts";

type Header = readonly [name: string, value: Uint8Array | null];

const omittedHeader = `${deadLetterPrefix}omitted`;
/** The console redrives on a broker's event loop, which millions of headers would block. */
const headersMax = 10_000;

/**
 * Returns the position and the checksum of the record that a letter refers to. Returns null for a
 * letter that holds its record, or that lacks a checksum and so cannot prove which record it means.
 */
export function referenceOf(
  letter: StoredLetter,
): (BatchPosition & { readonly checksum: string }) | null {
  if (!letter.headers.has(omittedHeader)) return null;
  const [checksum] = letter.headers.getAll(`${deadLetterPrefix}checksum`);
  const origin = originOf(letter);
  const offset = recipientOf(letter)?.offset;
  if (!checksum || origin?.partition === undefined || offset === undefined) return null;
  const { topic, partition } = origin;
  return { topic, partition, offset, checksum: utf8Decode(checksum) };
}

/** Returns the letter as it would be with its record, or null if that has too many headers. */
export function withOriginal(letter: StoredLetter, original: RecordView): StoredLetter | null {
  if (original.readHeaderCount() > headersMax) return null;
  const own = original
    .readHeaders()
    .map(({ key, value }): Header => [key, value])
    .filter(([name]) => !isFailureHeader(name));
  const hasId = own.some(([name]) => name === jobIdHeader);
  const added = [...letter.headers].filter(([name]) =>
    name === jobIdHeader ? !hasId : isFailureHeader(name) && name !== omittedHeader,
  );
  const { topic, partition, offset } = letter;
  const headers = toRecordHeaders([...own, ...added]);
  return { topic, partition, offset, rawKey: original.key, rawValue: original.value, headers };
}

/** Wraps a list of headers in the interface of a consumed record. */
export function toRecordHeaders(entries: readonly Header[]): RecordHeaders {
  const getAll = (name: string) =>
    entries.filter(([key]) => key === name).map(([, value]) => value);
  return {
    size: entries.length,
    getAll,
    get(name) {
      const bytes = getAll(name).at(-1);
      return bytes && utf8Decode(bytes);
    },
    has: (name) => getAll(name).length > 0,
    [Symbol.iterator]: () => entries.values(),
  };
}
