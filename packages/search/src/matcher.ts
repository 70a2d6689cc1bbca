import { isTooLargeToParse, utf8Decode } from "@sordini/base";
import { Filter } from "./filter.ts";
import { keyMatcher } from "./key.ts";
import { partOf, type SearchedRecord } from "./record.ts";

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
}

/** Tests records against all conditions, starting with the cheapest. It is safe in a server. */
export class Matcher {
  readonly #tests: ((record: SearchedRecord) => boolean)[] = [];
  readonly #filter: Filter | null;

  /** Throws if the filter is invalid. */
  constructor({ key, keyStart = 0, keyText, search, filter: expression }: Conditions) {
    if (key !== undefined) {
      const isShown = keyText === undefined ? null : keyMatcher(keyText);
      this.#tests.push((record) => {
        if (record.key === null) return false;
        if (Buffer.compare(record.key.subarray(keyStart), key) === 0) return true;
        return isShown !== null && !isTooLargeToParse(record.key.length) && isShown(record);
      });
    }
    if (search) {
      const lowerCase = search.toLowerCase();
      this.#tests.push((record) => contains(record, lowerCase));
    }
    this.#filter = expression ? new Filter(expression, { limitsSize: true }) : null;
  }

  /** The first error of the filter. */
  get filterError(): string | null {
    return this.#filter?.firstError ?? null;
  }

  matches(record: SearchedRecord): boolean {
    return this.#tests.every((test) => test(record)) && (this.#filter?.matches(record) ?? true);
  }
}

function contains(record: SearchedRecord, lowerCase: string): boolean {
  const isIn = (text: string): boolean =>
    text.toLowerCase().includes(lowerCase) ||
    (text.includes("\\") && unescaped(text).toLowerCase().includes(lowerCase));
  for (const side of ["key", "value"] as const) {
    const bytes = record[side];
    if (bytes === null) continue;
    const part = isTooLargeToParse(bytes.length) ? null : partOf(record, side);
    if (part !== null && isIn(part.text)) return true;
    // Bytes are shown with spaces between them.
    if (part?.format === "binary" && part.text.includes(lowerCase.replaceAll(/\b \b/g, ""))) {
      return true;
    }
    // Binary formats usually store their strings as UTF-8.
    if ((part === null || part.format === "binary") && isIn(utf8Decode(bytes))) return true;
  }
  return record.headers.some(
    ({ key, value }) => isIn(key) || (value !== null && isIn(utf8Decode(value))),
  );
}

/** Resolves JSON's escapes, with which Python writes "ü", Go writes "&" and PHP writes "/". */
function unescaped(text: string): string {
  const escapes = /(?:\\(?:u[\da-fA-F]{4}|["\\/bfnrt])){1,1000}/g;
  return text.replaceAll(escapes, (escaped) => JSON.parse(`"${escaped}"`) as string);
}
