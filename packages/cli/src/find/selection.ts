import type { ConsumedRecord } from "@sordini/client";
import type { Filter, SearchedRecord } from "@sordini/search";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { printable } from "../output/printable.ts";
import type { DecodedRecord } from "../output/record-format.ts";
import type { RecordDecoder } from "../serdes/decode.ts";
import { Searched } from "./searched-record.ts";

export interface SelectionOptions {
  /** The timestamps to select: from `fromMs` up to, but excluding, `untilMs`. */
  readonly fromMs: number | undefined;
  readonly untilMs: number | undefined;
  readonly hasKey: ((record: SearchedRecord) => boolean) | null;
  readonly filter: Filter | null;
  /** What happens when the filter fails for a record. "warn" also reports the first one at once. */
  readonly onFailure: "count" | "warn" | "stop";
  readonly decoder: RecordDecoder | null;
  readonly stderr: Context["stderr"];
}

/** It is a promise only if a schema must be fetched, because awaiting each record is slow. */
type Eventually<T> = T | Promise<T>;

/** Decides which records `sordini consume` prints, and decodes no more than that needs. */
export class Selection {
  readonly #options: SelectionOptions;

  constructor(options: SelectionOptions) {
    this.#options = options;
  }

  /**
   * Returns the decoded record, or null if it is not selected. With `isRetest`, the filter has seen
   * the record before, and does not count it again.
   */
  select(record: ConsumedRecord, isRetest = false): Eventually<DecodedRecord | null> {
    const { hasKey, decoder } = this.#options;
    if (!this.#isInTime(record)) return null;
    if (hasKey === null) return this.#decodeAndFilter(record, isRetest);
    const { topic, partition, offset, timestampMs, key, headers } = record;
    const onlyKey = { topic, partition, offset, timestampMs, key, value: null, headers };
    return andThen<DecodedRecord>(decoder?.decode(onlyKey) ?? onlyKey, (decoded) =>
      hasKey(new Searched(decoded)) ? this.#decodeAndFilter(record, isRetest) : null,
    );
  }

  /** Like `select`, for a record that is not printed yet. A truthy result selects it. */
  test(record: ConsumedRecord): Eventually<object | boolean | null> {
    const { hasKey, filter } = this.#options;
    return hasKey === null && filter === null ? this.#isInTime(record) : this.select(record);
  }

  /** Prints for how many records the filter has failed, and which field no record has had. */
  reportFailures(): void {
    const { filter, onFailure } = this.#options;
    if (filter === null || (onFailure === "stop" && filter.failedCount > 0)) return;
    const { failedCount, testedCount, firstError, unseenField } = filter;
    if (failedCount > 0) {
      const share = `${failedCount} of ${counted(testedCount, "record")}`;
      this.#warn(`the filter failed for ${share}, which were left out. First error: ${firstError}`);
    }
    if (unseenField !== null) this.#warn(`no record that was tested has the field ${unseenField}`);
  }

  /** Throws UserError if an empty result says more about the filter than about the records. */
  checkFilter(): void {
    const { filter } = this.#options;
    if (filter === null || filter.matchedCount > 0 || filter.failedCount === 0) return;
    if (filter.unseenField === null && filter.failedCount < filter.testedCount) return;
    throw new UserError(
      "the filter does not fit these records; check the names and types of its fields",
    );
  }

  #isInTime({ timestampMs }: ConsumedRecord): boolean {
    const { fromMs = -Infinity, untilMs = Infinity } = this.#options;
    return timestampMs >= fromMs && timestampMs < untilMs;
  }

  #decodeAndFilter(record: ConsumedRecord, isRetest: boolean): Eventually<DecodedRecord | null> {
    const { decoder, filter, onFailure } = this.#options;
    const decoding = decoder?.decode(record) ?? record;
    if (filter === null) return decoding;
    return andThen<DecodedRecord>(decoding, (decoded) => {
      if (isRetest) return filter.evaluate(new Searched(decoded)) === true ? decoded : null;
      const hadFailed = filter.failedCount > 0;
      if (filter.matches(new Searched(decoded))) return decoded;
      if (hadFailed || filter.firstError === null || onFailure === "count") return null;
      const problem = `the filter failed for a record of ${record.topic}: ${filter.firstError}`;
      if (onFailure === "stop") {
        const advice = "test for a field that may be missing with has(value.NAME)";
        throw new UserError(`${printable(problem)}. The group has not skipped it; ${advice}`);
      }
      this.#warn(`${problem}. Such records are left out`);
      return null;
    });
  }

  #warn(text: string): void {
    this.#options.stderr.write(`warning: ${printable(text)}\n`);
  }
}

function andThen<T>(
  value: Eventually<T>,
  next: (value: T) => Eventually<T | null>,
): Eventually<T | null> {
  return value instanceof Promise ? value.then(next) : next(value);
}
