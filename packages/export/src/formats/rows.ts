import { isUtf8 } from "node:buffer";
import { isTooLargeToParse } from "@sordini/base";
import type { ConsumedRecord, RecordSide } from "@sordini/client";
import { isJson } from "@sordini/schemas/exact-json";
import { SchemaError } from "@sordini/schemas/format";
import type { Framed, Frames } from "@sordini/schemas/record-codecs";
import { hasLoneSurrogate, type ReadNotes, type Shape } from "@sordini/schemas/typed";
import { isReadableTime } from "../layout.ts";
import { bindType } from "./bindings.ts";
import { type Column, ColumnGroup } from "./columns.ts";
import { SchemaColumns } from "./schema-columns.ts";
import { type FormatOptions, TopicCodecs } from "./topic-codecs.ts";

export interface Row {
  /** The values of the columns that every file begins with. Bytes may be views of the record. */
  readonly cells: unknown[];
  /** The other columns that are not null, and their values. */
  readonly columns: Column[];
  readonly values: unknown[];
  /** The highest sequence number of the columns that the row needs. */
  sequence: number;
  /** An estimate of its memory. */
  bytes: number;
}

const text: Shape = { kind: "string" };
const bytes: Shape = { kind: "bytes" };
const header: Shape = {
  kind: "record",
  fields: [
    ["name", text],
    ["value", text],
    ["value_bytes", bytes],
  ],
};

/** The columns that every file begins with. */
const fixedColumns = {
  _kafka_partition: { kind: "int" },
  _offset: { kind: "long" },
  _timestamp: { kind: "timestamp" },
  _key: text,
  _key_bytes: bytes,
  _headers: { kind: "list", item: header },
  _value: { kind: "json" },
  _value_text: text,
  _value_bytes: bytes,
  _value_type: text,
  _schema_id: { kind: "int" },
  _tombstone: { kind: "boolean" },
  _error: text,
} satisfies Record<string, Shape>;

const at = Object.fromEntries(
  Object.keys(fixedColumns).map((name, index) => [name, index]),
) as Record<keyof typeof fixedColumns, number>;

const noHeaders: readonly unknown[] = [];
const noCells: readonly unknown[] = Object.keys(fixedColumns).map(() => null);
const cellBytes = 16;

/** Turns the records of a topic into rows, and adds the columns that their schemas need. */
export class RowMaker {
  readonly root: ColumnGroup;
  readonly codecs: TopicCodecs;
  readonly #schemas: SchemaColumns;
  readonly #options: FormatOptions;
  #hasExplainedJson = false;

  constructor(options: FormatOptions) {
    const onSuffix = (field: string, column: string): void => {
      const [from, to] = [JSON.stringify(field), JSON.stringify(column)];
      const problem = `the field ${from} also has the column ${to}, since its type or name varies`;
      options.warn(`${problem} (query both columns, and let the reader merge the files' schemas)`);
    };
    const { version } = options;
    this.root = new ColumnGroup({ version, sequence: 0, onSuffix });
    for (const [name, shape] of Object.entries(fixedColumns)) {
      const isOld = version === 1 && name === "_kafka_partition";
      const column = this.root.ownColumn(isOld ? "_partition" : name, shape);
      bindType(column, shape, { readers: [], keepsAll: true });
    }
    this.#options = options;
    this.codecs = new TopicCodecs(options);
    this.#schemas = new SchemaColumns(this.root, this.codecs, options);
  }

  /** Returns undefined if a schema must be fetched with `loadRow`. */
  rowOf(record: ConsumedRecord): Row | undefined {
    const frames = this.codecs.cachedFrames(record);
    if (frames === undefined) return undefined;
    const isReady =
      this.#schemas.has("key", frames.key) && this.#schemas.has("value", frames.value);
    return isReady ? this.#row(record, frames) : undefined;
  }

  /** Rejects if a schema cannot be fetched. */
  async loadRow(record: ConsumedRecord): Promise<Row> {
    const frames = await this.codecs.loadFrames(record);
    await this.#schemas.load("key", frames.key);
    await this.#schemas.load("value", frames.value);
    return this.#row(record, frames);
  }

  #row(record: ConsumedRecord, { key, value }: Frames): Row {
    const { timestampMs } = record;
    const cells = noCells.slice();
    const size = (record.key?.length ?? 0) + (record.value?.length ?? 0);
    const row: Row = {
      cells,
      columns: [],
      values: [],
      sequence: 0,
      bytes: size + cells.length * cellBytes,
    };
    cells[at._kafka_partition] = record.partition;
    cells[at._offset] = BigInt(record.offset);
    if (!this.#isTime(timestampMs)) addError(row, `timestamp: ${timestampMs} is out of range`);
    else if (timestampMs !== -1) cells[at._timestamp] = BigInt(timestampMs) * 1000n;
    cells[at._headers] = record.headers.size === 0 ? noHeaders : headersOf(record, row);
    cells[at._tombstone] = record.value === null;
    if (record.key !== null) {
      const plain = key === null ? textOf(record.key) : null;
      cells[at._key] = plain === null ? null : record.key;
      // A binary key can look like one with a schema, so a decoded key keeps its bytes too.
      if (plain === null) cells[at._key_bytes] = record.key;
      if (key !== null) this.#decode(record, { side: "key", frame: key }, row);
    }
    if (record.value === null) return row;
    if (value === null) this.#writePlainValue(record.value, cells);
    else if (!this.#decode(record, { side: "value", frame: value }, row)) {
      cells[at._value_bytes] = record.value;
    }
    return row;
  }

  #isTime(ms: number): boolean {
    return this.#options.version === 1 ? Number.isSafeInteger(ms) : isReadableTime(ms);
  }

  #writePlainValue(value: Uint8Array, cells: unknown[]): void {
    const plain = textOf(value);
    if (plain === null) cells[at._value_bytes] = value;
    else cells[isQueryable(plain) ? at._value : at._value_text] = value;
    if (this.#hasExplainedJson || cells[at._value] === null) return;
    if (!/^\s*\{/.test(plain as string)) return;
    this.#hasExplainedJson = true;
    const { topic, warn } = this.#options;
    warn(
      `${topic} has JSON without a schema, so its fields are text in the column _value, and not ` +
        "typed columns (to get those, load files with `sordini produce --register-schema`, or " +
        `register a schema for the subject ${topic}-value and produce with it)`,
    );
  }

  /** Returns whether the typed columns hold all of the key or value exactly. */
  #decode(record: ConsumedRecord, part: { side: RecordSide; frame: Framed }, row: Row): boolean {
    const { side } = part;
    const { id, payload, codec } = part.frame;
    const { cells } = row;
    const notes: ReadNotes = { problem: null, extraBytes: 0 };
    try {
      if (typeof codec === "string") throw new SchemaError(codec);
      const schema = this.#schemas.get(side, codec);
      if (side === "value") cells[at._schema_id] = schema.id;
      const { message, value } = schema.typed.read(payload, notes);
      if (side === "key") {
        cells[at._key] = message.shape.kind === "string" ? value : codec.toJson(payload);
      } else {
        cells[at._value_type] = message.name;
      }
      const binding = schema.bindingOf(message);
      row.sequence = Math.max(row.sequence, binding.sequence);
      binding.write(value, notes, (column, cell) => {
        row.columns.push(column);
        row.values.push(cell);
        row.bytes += cellBytes;
      });
      if (side === "value" && notes.problem !== null) cells[at._value] = codec.toJson(payload);
      row.bytes += notes.extraBytes + ((cells[at._value] as string | null)?.length ?? 0);
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
      notes.problem = error.message;
    }
    if (notes.problem === null) return true;
    addError(row, `${side}: ${notes.problem}`);
    this.codecs.report(record, { side, id, reason: notes.problem });
    return false;
  }
}

function addError({ cells }: Row, problem: string): void {
  const earlier = cells[at._error] as string | null;
  cells[at._error] = earlier === null ? problem : `${earlier}; ${problem}`;
}

function headersOf({ headers }: ConsumedRecord, row: Row): unknown[] {
  return Array.from(headers, ([name, raw]) => {
    row.bytes += name.length + (raw?.length ?? 0) + 4 * cellBytes;
    const value = raw && textOf(raw);
    return { name, value, value_bytes: raw !== null && value === null ? Buffer.from(raw) : null };
  });
}

/** Returns null for binary data. A big-endian integer can be valid UTF-8, but has zero bytes. */
function textOf(raw: Uint8Array): string | null {
  const buffer = raw instanceof Buffer ? raw : Buffer.from(raw);
  const decoded = buffer.toString();
  // Invalid bytes are decoded as U+FFFD, so most text needs no second pass.
  return decoded.includes("\0") || (decoded.includes("\ufffd") && !isUtf8(raw)) ? null : decoded;
}

function isQueryable(plain: string): boolean {
  return !isTooLargeToParse(plain.length) && isJson(plain) && !hasLoneSurrogate(plain);
}
