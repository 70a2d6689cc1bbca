import { utf8Decode } from "@sordini/base";
import type { RecordHeaders } from "@sordini/client";
import { deadJobOf, destinationOf, originalOf } from "@sordini/client/internal";
import { checkHeaderCount } from "./changes.ts";
import type { RawRecord, RecordAddress } from "./model.ts";

/**
 * Works out how a dead letter can be processed again, by the rules of a redrive. `job` is null
 * unless a queue has failed it, and `destination` is null if no copy of it can be sent back.
 */
export function parseDeadLetter(record: RawRecord, address: RecordAddress & { topic: string }) {
  const letter = {
    ...address,
    rawKey: record.key,
    rawValue: record.value,
    headers: toRecordHeaders(record.headers),
  };
  checkHeaderCount(letter);
  return {
    job: deadJobOf(letter),
    destination: destinationOf(letter, {}),
    original: originalOf(letter),
  };
}

function toRecordHeaders(entries: RawRecord["headers"]): RecordHeaders {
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
