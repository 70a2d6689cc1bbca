import { ByteWriter, type SchemaElement } from "hyparquet-writer";
import type { Column } from "./columns.ts";
import { parquetSchemaOf } from "./parquet-schema.ts";

/**
 * The values of a column in the next row group. Text, bytes and 64-bit integers wait as bytes. As
 * objects, they would take several times the memory, and the garbage collector would copy them.
 */
export class PendingColumn {
  readonly #type: SchemaElement["type"];
  readonly #bytes = new ByteWriter();
  /** In place of a value that is in `#bytes`, it has the position where that value ends. */
  readonly #values: unknown[] = [];

  constructor(column: Column) {
    this.#type = parquetSchemaOf([column])[1]?.type;
  }

  /** Sets the value of a row. The rows that were left out are null. */
  add(row: number, value: unknown): void {
    const bytes = this.#bytes;
    while (this.#values.length < row) this.#values.push(null);
    if (this.#type === "INT64") bytes.appendInt64(value as bigint);
    else if (this.#type !== "BYTE_ARRAY") return void this.#values.push(value);
    else bytes.appendBytes(typeof value === "string" ? Buffer.from(value) : (value as Uint8Array));
    this.#values.push(bytes.index);
  }

  /** Returns the values of all rows. */
  toArray(rowCount: number): unknown[] {
    const { buffer, view } = this.#bytes;
    const values: unknown[] = Array(rowCount).fill(null);
    let start = 0;
    this.#values.forEach((value, row) => {
      if (value === null) return;
      if (this.#type === "INT64") values[row] = view.getBigInt64(start, true);
      else if (this.#type !== "BYTE_ARRAY") values[row] = value;
      else values[row] = new Uint8Array(buffer, start, (value as number) - start);
      start = value as number;
    });
    return values;
  }
}
