// This file also runs in the browser, so it imports nothing.

/** A record as text, before it is known which of its fields get a column. */
export interface CsvRow {
  /** Only a file with records of several topics needs it. */
  readonly topic: string | null;
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly key: string | null;
  readonly keyFormat: string | null;
  /** The fields of a value that is an object, each with its JSON text. */
  readonly fields: readonly (readonly [name: string, json: string])[];
  /** A value that is not an object. */
  readonly value: string | null;
  readonly valueFormat: string;
  readonly headers: string | null;
}

/** Without this mark, Excel reads a file in a legacy encoding. */
export const byteOrderMark = "\ufeff";

/** Values whose field names are data, such as ids, would otherwise make every line longer. */
const fieldColumnsMax = 1_000;

const leadingColumns = ["partition", "offset", "timestamp", "key"];
const trailingColumns = ["value", "headers", "key_format", "value_format"];

/**
 * Writes records as CSV (RFC 4180), with a column for each field of the values in a sample. The
 * column `value` has whatever has no column of its own, so that nothing is dropped.
 */
export class CsvTable {
  readonly #columns = new Map<string, number>();
  readonly #hasTopic: boolean;
  /** The first field that was written without a column of its own. */
  firstUnlistedField: string | null = null;

  constructor(sample: readonly CsvRow[], { hasTopic = false } = {}) {
    this.#hasTopic = hasTopic;
    for (const { fields } of sample) {
      for (const [name] of fields) {
        const isNew = !this.#columns.has(name) && this.#columns.size < fieldColumnsMax;
        if (isNew) this.#columns.set(name, this.#columns.size);
      }
    }
  }

  /** Returns the first line. A field whose name is taken, in any case, is named `value.NAME`. */
  header(): string {
    const leading = this.#hasTopic ? ["topic", ...leadingColumns] : leadingColumns;
    const taken = new Set(["", ...leading, ...trailingColumns]);
    const names = Array.from(this.#columns.keys(), (field) => {
      let name = field;
      while (taken.has(name.toLowerCase())) name = `value.${name}`;
      taken.add(name.toLowerCase());
      return /^\w+$/.test(name) ? name : cellOf(name);
    });
    return [...leading, ...names, ...trailingColumns].join(",");
  }

  /** Returns a record's line, without a line break at its end. */
  line(row: CsvRow): string {
    const cells = Array<string>(this.#columns.size).fill("");
    const unlisted: string[] = [];
    for (const [name, json] of row.fields) {
      const column = this.#columns.get(name);
      if (column !== undefined) cells[column] = cellOfJson(json);
      else {
        unlisted.push(`${JSON.stringify(name)}:${json}`);
        this.firstUnlistedField ??= name;
      }
    }
    return [
      ...(this.#hasTopic ? [cellOf(row.topic)] : []),
      row.partition,
      row.offset,
      new Date(row.timestampMs).toJSON() ?? row.timestampMs,
      cellOf(row.key),
      ...cells,
      cellOf(unlisted.length > 0 ? `{${unlisted.join(",")}}` : row.value),
      cellOf(row.headers),
      row.keyFormat,
      row.valueFormat,
    ].join(",");
  }
}

function cellOfJson(json: string): string {
  if (json.startsWith('"')) {
    return cellOf(json.includes("\\") ? (JSON.parse(json) as string) : json.slice(1, -1));
  }
  if (json.startsWith("{") || json.startsWith("[")) return cellOf(json);
  return json === "null" ? "" : json;
}

/** A null is an empty cell without quotes. An apostrophe keeps a formula from being run. */
function cellOf(text: string | null): string {
  if (text === null) return "";
  const isFormula =
    /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/.test(text) && !/^-\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text);
  return `"${isFormula ? "'" : ""}${text.replaceAll('"', '""')}"`;
}
