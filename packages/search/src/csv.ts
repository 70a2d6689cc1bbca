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

const formulaStart = /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;
const negativeNumber = /^-\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i;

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
  /** The first text that got an apostrophe in front, because it looks like a formula. */
  firstGuardedText: string | null = null;
  /** Formatting a time is slow, and neighboring records often have the same second. */
  #second = { startMs: Number.NaN, text: "" };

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
      return /^\w+$/.test(name) ? name : this.#cellOf(name);
    });
    return [...leading, ...names, ...trailingColumns].join(",");
  }

  /** Returns a record's line, without a line break at its end. */
  line(row: CsvRow): string {
    const cells = Array<string>(this.#columns.size).fill("");
    const unlisted: string[] = [];
    for (const [name, json] of row.fields) {
      const column = this.#columns.get(name);
      if (column !== undefined) cells[column] = this.#cellOfJson(json);
      else {
        unlisted.push(`${JSON.stringify(name)}:${json}`);
        this.firstUnlistedField ??= name;
      }
    }
    const topic = this.#hasTopic ? `${this.#cellOf(row.topic)},` : "";
    const time = this.#timeOf(row.timestampMs);
    let line = `${topic}${row.partition},${row.offset},${time},${this.#cellOf(row.key)}`;
    for (const cell of cells) line += `,${cell}`;
    const value = this.#cellOf(unlisted.length > 0 ? `{${unlisted.join(",")}}` : row.value);
    const headers = this.#cellOf(row.headers);
    return `${line},${value},${headers},${row.keyFormat ?? ""},${row.valueFormat}`;
  }

  #timeOf(timestampMs: number): string {
    const startMs = Math.floor(timestampMs / 1000) * 1000;
    if (startMs !== this.#second.startMs) {
      this.#second = { startMs, text: new Date(startMs).toJSON()?.slice(0, -4) ?? "" };
    }
    if (this.#second.text === "") return String(timestampMs);
    return `${this.#second.text}${String(timestampMs - startMs).padStart(3, "0")}Z`;
  }

  #cellOfJson(json: string): string {
    if (json[0] === '"') {
      return this.#cellOf(json.includes("\\") ? (JSON.parse(json) as string) : json.slice(1, -1));
    }
    if (json[0] === "{" || json[0] === "[") return this.#cellOf(json);
    return json === "null" ? "" : json;
  }

  /** A null is an empty cell without quotes. An apostrophe keeps a formula from being run. */
  #cellOf(text: string | null): string {
    if (text === null) return "";
    const escaped = text.includes('"') ? text.replaceAll('"', '""') : text;
    if (!formulaStart.test(text) || negativeNumber.test(text)) return `"${escaped}"`;
    this.firstGuardedText ??= text;
    return `"'${escaped}"`;
  }
}
