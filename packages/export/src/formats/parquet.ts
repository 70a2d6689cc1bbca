// This file relies on internals of hyparquet-writer: the fields of ByteWriter, and a writer's
// `schema` and `row_groups`. Its version must stay pinned, and each upgrade needs these checked.
import { constants, zstdCompressSync } from "node:zlib";
import type { ConsumedRecord } from "@sordini/client";
import { ByteWriter, type ColumnSource, ParquetWriter, type SchemaElement } from "hyparquet-writer";
import type { FileEncoder, FileFormat } from "../format.ts";
import type { Column, ColumnGroup, ColumnType } from "./columns.ts";
import { parquetSchemaOf, withJsonAsText } from "./parquet-schema.ts";
import { PendingColumn } from "./pending-column.ts";
import { type Row, RowMaker } from "./rows.ts";
import type { FormatOptions } from "./topic-codecs.ts";

/** A row group is written when its rows take about this much memory. */
const rowGroupBytes = 8 << 20;
/**
 * The footer describes each column of each row group, in about 100 bytes. Trino refuses a footer of
 * 15 MB, and until the file ends, the descriptions take ten times as much memory.
 */
const chunksMax = 20_000;
/** Compressing a smaller chunk saves nothing, but would be most of the work for a small file. */
const compressedBytesMin = 128;
const zstdOptions = { params: { [constants.ZSTD_c_compressionLevel]: 1 } };
/** Longer strings are not used as the bounds of a row group. */
const boundLengthMax = 1_000;

/** Parquet with typed columns and zstd. `docs/files/columns.md` describes the rows. */
export function parquetFormat(options: FormatOptions): FileFormat {
  const maker = new RowMaker(options);
  let layout: Layout | null = null;
  const currentLayout = (): Layout => {
    if (layout?.sequence !== maker.root.topic.sequence) layout = layoutOf(maker.root);
    return layout;
  };
  return {
    extension: ".parquet",
    async open() {
      maker.codecs.forgetFailures();
      return new ParquetEncoder(maker, currentLayout);
    },
  };
}

/** The columns of the topic up to a sequence number. */
interface Layout {
  readonly sequence: number;
  readonly columns: readonly (ColumnOptions & { readonly index: number })[];
  /** The schema in the footer, and the one with which the library writes the values. */
  readonly schema: SchemaElement[];
  readonly plainSchema: SchemaElement[];
  /** The number of column chunks in each row group. */
  readonly leafCount: number;
}

type ColumnOptions = Pick<ColumnSource, "name" | "encoding" | "statistics">;

/** The first row group fixes a file's columns. */
interface StartedFile extends Layout {
  readonly writer: ParquetWriter;
}

class ParquetEncoder implements FileEncoder {
  readonly #maker: RowMaker;
  readonly #currentLayout: () => Layout;
  readonly #output = new ByteWriter();
  #file: StartedFile | null = null;
  /** The values of the next row group, by the indexes of their columns. */
  #pending: PendingColumn[] = [];
  #rowCount = 0;
  #rowsBytes = 0;

  constructor(maker: RowMaker, currentLayout: () => Layout) {
    this.#maker = maker;
    this.#currentLayout = currentLayout;
  }

  async add(records: readonly ConsumedRecord[]): Promise<number> {
    let count = 0;
    for (const record of records) {
      const row = this.#maker.rowOf(record) ?? (await this.#maker.loadRow(record));
      if (this.#file !== null && !canTake(this.#file, row)) break;
      this.#append(row);
      this.#rowsBytes += row.bytes;
      if (this.#rowsBytes >= rowGroupBytes) this.#writeRowGroup();
      count++;
    }
    return count;
  }

  take(): Uint8Array[] {
    const output = this.#output;
    if (output.index === 0) return [];
    const bytes = output.getBytes();
    // The writer goes on counting its position in the file, in `offset`.
    const { buffer, view, index } = new ByteWriter();
    Object.assign(output, { buffer, view, index });
    return [bytes];
  }

  async finish(): Promise<Uint8Array[]> {
    const { writer, schema } = this.#writeRowGroup();
    writer.schema = schema;
    await writer.finish();
    return this.take();
  }

  #append({ cells, columns, values }: Row): void {
    const row = this.#rowCount++;
    for (let index = 0; index < cells.length; index++) {
      const cell = cells[index];
      if (cell !== null) this.#pendingAt(index).add(row, cell);
    }
    columns.forEach(({ index }, at) => this.#pendingAt(index).add(row, values[at]));
  }

  #pendingAt(index: number): PendingColumn {
    return (this.#pending[index] ??= new PendingColumn(this.#maker.root.columns[index] as Column));
  }

  #writeRowGroup(): StartedFile {
    this.#file ??= this.#start();
    const { writer, columns } = this.#file;
    const rowGroupSize = this.#rowCount;
    const nulls: unknown[] = Array(rowGroupSize).fill(null);
    const columnData = columns.map((column) =>
      sourceOf(column, this.#pending[column.index], nulls),
    );
    this.#pending = [];
    this.#rowCount = 0;
    this.#rowsBytes = 0;
    // It returns a promise only if its output does.
    void writer.write({ columnData, rowGroupSize });
    detachBounds(writer);
    return this.#file;
  }

  #start(): StartedFile {
    const layout = this.#currentLayout();
    const writer = new ParquetWriter({
      writer: this.#output,
      schema: layout.plainSchema,
      codec: "ZSTD",
      compressors: { ZSTD: (bytes) => zstdCompressSync(bytes, zstdOptions) },
    });
    return { ...layout, writer };
  }
}

function canTake({ writer, sequence, leafCount }: StartedFile, row: Row): boolean {
  return row.sequence <= sequence && (writer.row_groups.length + 1) * leafCount <= chunksMax;
}

function layoutOf({ columns, topic: { sequence, version } }: ColumnGroup): Layout {
  const typed = parquetSchemaOf(columns);
  const schema = version === 1 ? typed : typed.map(withJsonAsText);
  return {
    sequence,
    columns: columns.map((column) => ({
      index: column.index,
      name: column.name,
      // The library's dictionaries turn -0 into 0.
      ...(contains(column, "double") && { encoding: "PLAIN" }),
      // The bounds of JSON and of bytes help no query.
      statistics: !contains(column, "json") && !contains(column, "bytes"),
    })),
    schema,
    plainSchema: schema.map(withoutConversion),
    leafCount: schema.filter(({ type }) => type !== undefined).length,
  };
}

/**
 * The library converts the values of annotated columns, but ours are ready. It would even serialize
 * JSON text once more. So only the footer gets these annotations.
 */
function withoutConversion(element: SchemaElement): SchemaElement {
  if (element.converted_type === "JSON") return { ...element, converted_type: "UTF8" };
  const { converted_type: _converted, logical_type: _logical, ...plain } = element;
  return element.type === "INT32" || element.type === "INT64" ? plain : element;
}

function sourceOf(
  column: ColumnOptions,
  pending: PendingColumn | undefined,
  nulls: unknown[],
): ColumnSource {
  if (pending === undefined) {
    // The library would visit each null for statistics, and again for a dictionary.
    const { name } = column;
    return { name, data: nulls, codec: "UNCOMPRESSED", encoding: "PLAIN", statistics: false };
  }
  return {
    ...column,
    codec: pending.sizeBytes < compressedBytesMin ? "UNCOMPRESSED" : "ZSTD",
    // The writer asks for one column at a time, so the others need no objects meanwhile.
    get data() {
      return pending.toArray(nulls);
    },
  };
}

/**
 * The writer keeps each row group's smallest and largest values until the file ends. They must be
 * neither long nor views of larger buffers, or memory would grow with the file.
 */
function detachBounds(writer: ParquetWriter): void {
  for (const { meta_data: metadata } of writer.row_groups.at(-1)?.columns ?? []) {
    const statistics = metadata?.statistics ?? {};
    for (const bound of ["min_value", "max_value"] as const) {
      const value = statistics[bound];
      if (typeof value !== "string" && !(value instanceof Uint8Array)) continue;
      if (value.length > boundLengthMax) delete statistics[bound];
      else statistics[bound] = new Uint8Array(Buffer.from(value));
    }
  }
}

function contains({ shape, item, fields }: ColumnType, kind: string): boolean {
  const children = item === null ? (fields?.columns ?? []) : [item];
  return shape.kind === kind || children.some((child) => contains(child, kind));
}
