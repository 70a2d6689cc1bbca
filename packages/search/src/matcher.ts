import { isTooLargeToParse } from "@sordini/base";
import { guessRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import { Filter } from "./filter.ts";
import { keyMatcher } from "./key.ts";
import type { SearchedRecord } from "./record.ts";
import { TextSearch } from "./text-search.ts";

/** Selects records. A record must meet every condition that is present. */
export interface Conditions {
  /** Text in the key, the value or a header, in any case. */
  readonly search?: string | undefined;
  /** A CEL expression. */
  readonly filter?: string | undefined;
  readonly key?: Uint8Array | undefined;
  /** How many leading bytes of a record's key are not compared with `key`. Default: 0. */
  readonly keyStart?: number;
  /** The text from which `key` was encoded. A key that is shown as this text matches too. */
  readonly keyText?: string | undefined;
  /** A later version of a Protobuf schema shows the same bytes with more fields, so they match. */
  readonly keyPayload?: KeyPayload | undefined;
}

interface KeyPayload {
  /** What follows the schema id in `key`. */
  readonly bytes: Uint8Array;
  /** The ids and GUIDs of the versions of its schema. Elsewhere, the bytes mean another key. */
  readonly schemas: ReadonlySet<number | string>;
}

/** Tests records against all conditions, starting with the cheapest. It is safe in a server. */
export class Matcher {
  readonly #tests: ((record: SearchedRecord) => boolean)[] = [];
  readonly #filter: Filter | null;

  /** Throws if the filter is invalid. */
  constructor({ key, keyStart = 0, keyText, keyPayload, search, filter: expression }: Conditions) {
    if (key !== undefined) {
      const isShown = keyText === undefined ? null : keyMatcher(keyText);
      this.#tests.push((record) => {
        if (record.key === null) return false;
        if (Buffer.compare(record.key.subarray(keyStart), key) === 0) return true;
        if (keyPayload !== undefined && hasKeyPayload(record, keyPayload)) return true;
        return isShown !== null && !isTooLargeToParse(record.key.length) && isShown(record);
      });
    }
    if (search) {
      const text = new TextSearch(search);
      this.#tests.push((record) => text.matches(record));
    }
    this.#filter = expression ? new Filter(expression, { limitsSize: true }) : null;
  }

  /** The first error of the filter. */
  get filterError(): string | null {
    return this.#filter?.firstError ?? null;
  }

  matches(record: SearchedRecord): boolean {
    for (const test of this.#tests) if (!test(record)) return false;
    return this.#filter?.matches(record) ?? true;
  }
}

function hasKeyPayload({ key, headers }: SearchedRecord, { bytes, schemas }: KeyPayload): boolean {
  const header = headers.findLast((each) => each.key === schemaIdHeaders.key);
  const frame = key && guessRecordFrame(key, header?.value);
  if (frame === null || Buffer.compare(frame.payload, bytes) !== 0) return false;
  return schemas.has(frame.id);
}
