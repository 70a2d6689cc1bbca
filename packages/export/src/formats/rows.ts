import { isUtf8 } from "node:buffer";
import { isTooLargeToParse } from "@sordini/base";
import type { ConsumedRecord, RecordSide, SchemaId } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import { frameOf } from "@sordini/schemas/record-codecs";
import { hasLoneSurrogate, type ReadNotes, type Shape } from "@sordini/schemas/typed";
import type { Frame } from "@sordini/schemas/wire";
import { ColumnGroup } from "./columns.ts";
import { type BoundSchema, SchemaColumns } from "./schema-columns.ts";
import { type FormatOptions, TopicCodecs } from "./topic-codecs.ts";

export interface Row {
  /** The values, at the indexes of their columns. */
  readonly cells: unknown[];
  /** The highest serial number of the columns that the row needs. */
  serial: number;
  /** An estimate of its memory. */
  bytes: number;
}

interface Framed extends Frame<SchemaId> {
  readonly side: RecordSide;
  readonly codec: SchemaCodec | string;
  readonly schema: BoundSchema | null;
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
  _partition: { kind: "int" },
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
const cellBytes = 16;

/** Turns the records of a topic into rows, and adds the columns that their schemas need. */
export class RowMaker {
  readonly root: ColumnGroup;
  readonly codecs: TopicCodecs;
  readonly #schemas: SchemaColumns;

  constructor(options: FormatOptions) {
    const onSuffix = (field: string, column: string): void => {
      const [from, to] = [JSON.stringify(field), JSON.stringify(column)];
      options.warn(`the field ${from} also has the column ${to}, since its type or case varies`);
    };
    this.root = new ColumnGroup({ serial: 0, onSuffix });
    for (const [name, shape] of Object.entries(fixedColumns)) this.root.bind(name, shape);
    this.codecs = new TopicCodecs(options);
    this.#schemas = new SchemaColumns(this.root, this.codecs, options);
  }

  /** Returns a promise only if a schema must be fetched. It rejects if that fails. */
  rowOf(record: ConsumedRecord): Row | Promise<Row> {
    const key = this.#find(record, "key");
    const value = this.#find(record, "value");
    if (!(key instanceof Promise || value instanceof Promise)) return this.#row(record, key, value);
    return Promise.all([key, value]).then((frames) => this.#row(record, ...frames));
  }

  #find(record: ConsumedRecord, side: RecordSide): Framed | null | Promise<Framed> {
    const frame = frameOf(record, side);
    if (frame === null) return null;
    const { id, payload } = frame;
    const codec = this.codecs.get(id);
    if (codec === undefined) return this.#load(frame, side);
    const schema = typeof codec === "string" ? null : this.#schemas.get(side, codec);
    return schema === undefined ? this.#load(frame, side) : { id, payload, side, codec, schema };
  }

  async #load(frame: Frame<SchemaId>, side: RecordSide): Promise<Framed> {
    const codec = await this.codecs.load(frame.id);
    const schema =
      typeof codec === "string" ? null : await this.#schemas.load(side, frame.id, codec);
    return { ...frame, side, codec, schema };
  }

  #row(record: ConsumedRecord, key: Framed | null, value: Framed | null): Row {
    const { timestampMs } = record;
    const cells = this.root.columns.map((): unknown => null);
    const size = (record.key?.length ?? 0) + (record.value?.length ?? 0);
    const row = { cells, serial: 0, bytes: size + cells.length * cellBytes };
    cells[at._partition] = record.partition;
    cells[at._offset] = BigInt(record.offset);
    if (!Number.isSafeInteger(timestampMs)) addError(row, `timestamp: ${timestampMs} is too large`);
    else if (timestampMs !== -1) cells[at._timestamp] = BigInt(timestampMs) * 1000n;
    cells[at._headers] = record.headers.size === 0 ? noHeaders : headersOf(record, row);
    cells[at._tombstone] = record.value === null;
    if (record.key !== null) {
      const plain = key === null ? textOf(record.key) : null;
      cells[at._key] = plain === null ? null : Buffer.from(record.key);
      // A binary key can look like one with a schema, so a decoded key keeps its bytes too.
      if (plain === null) cells[at._key_bytes] = Buffer.from(record.key);
      if (key !== null) this.#decode(record, key, row);
    }
    if (record.value === null) return row;
    if (value === null) writePlainValue(record.value, cells);
    else if (!this.#decode(record, value, row)) cells[at._value_bytes] = Buffer.from(record.value);
    return row;
  }

  /** Returns whether the typed columns hold all of the key or value exactly. */
  #decode(record: ConsumedRecord, framed: Framed, row: Row): boolean {
    const { side, id, payload, codec, schema } = framed;
    const { cells } = row;
    const notes: ReadNotes = { misfit: null, extraBytes: 0 };
    try {
      if (typeof codec === "string" || schema === null) throw new Error(codec as string);
      if (side === "value") cells[at._schema_id] = schema.id;
      const { message, value } = schema.typed.read(payload, notes);
      if (side === "key") {
        cells[at._key] = message.shape.kind === "string" ? value : codec.toJson(payload);
      } else {
        cells[at._value_type] = message.name;
        if (notes.misfit !== null) cells[at._value] = codec.toJson(payload);
      }
      const binding = schema.bindingOf(message);
      binding.write(value, cells);
      row.serial = Math.max(row.serial, binding.serial);
      row.bytes += notes.extraBytes + ((cells[at._value] as string | null)?.length ?? 0);
    } catch (error) {
      notes.misfit = (error as Error).message;
    }
    if (notes.misfit === null) return true;
    addError(row, `${side}: ${notes.misfit}`);
    this.codecs.report(record, { side, id, reason: notes.misfit });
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

function writePlainValue(value: Uint8Array, cells: unknown[]): void {
  const plain = textOf(value);
  if (plain === null) cells[at._value_bytes] = Buffer.from(value);
  else cells[isJson(plain) ? at._value : at._value_text] = Buffer.from(value);
}

/** Returns null for binary data. A big-endian integer can be valid UTF-8, but has zero bytes. */
function textOf(raw: Uint8Array): string | null {
  const buffer = raw instanceof Buffer ? raw : Buffer.from(raw);
  const decoded = buffer.toString();
  // Invalid bytes are decoded as U+FFFD, so most text needs no second pass.
  return decoded.includes("\0") || (decoded.includes("\ufffd") && !isUtf8(raw)) ? null : decoded;
}

function isJson(plain: string): boolean {
  // An exception is slow, so most text is recognized by its first character.
  const mayBeJson = /^\s*(?:[[{"\d-]|true|false|null)/.test(plain);
  if (!mayBeJson || isTooLargeToParse(plain.length) || hasLoneSurrogate(plain)) return false;
  try {
    JSON.parse(plain);
    return true;
  } catch {
    return false;
  }
}
