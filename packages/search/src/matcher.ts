import { isTooLargeToParse } from "@sordini/base";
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
    return this.#tests.every((test) => test(record)) && (this.#filter?.matches(record) ?? true);
  }
}
