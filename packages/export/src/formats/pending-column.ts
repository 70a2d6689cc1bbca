import { ByteWriter, type SchemaElement } from "hyparquet-writer";
import type { Column } from "./columns.ts";
import { physicalTypeOf } from "./parquet-schema.ts";

/**
 * The values of a column in the next row group. Nulls take no memory. Text, bytes and 64-bit
 * integers wait as bytes. As objects, they would take several times the memory, and the garbage
 * collector would copy them.
 */
export class PendingColumn {
  readonly #type: SchemaElement["type"];
  readonly #bytes = new ByteWriter(64);
  /** The row of each value. */
  readonly #rows: number[] = [];
  /** In place of a value that is in `#bytes`, it has the position where that value ends. */
  readonly #values: unknown[] = [];

  constructor(column: Column) {
    this.#type = physicalTypeOf(column);
  }

  /** Roughly the size of the values in a file. It is unknown for a nested column. */
  get sizeBytes(): number {
    return this.#type === undefined ? Infinity : this.#bytes.index + 4 * this.#rows.length;
  }

  /** Sets the value of a row. The rows that were left out are null. */
  add(row: number, value: unknown): void {
    const bytes = this.#bytes;
    this.#rows.push(row);
    if (this.#type === "INT64") bytes.appendInt64(value as bigint);
    else if (this.#type !== "BYTE_ARRAY") return void this.#values.push(value);
    else bytes.appendBytes(typeof value === "string" ? Buffer.from(value) : (value as Uint8Array));
    this.#values.push(bytes.index);
  }

  /** Returns a copy of `nulls`, which has one for each row, with the values filled in. */
  toArray(nulls: readonly unknown[]): unknown[] {
    const { buffer, view } = this.#bytes;
    const values = nulls.slice();
    let start = 0;
    this.#values.forEach((value, index) => {
      const row = this.#rows[index] as number;
      if (this.#type === "INT64") values[row] = view.getBigInt64(start, true);
      else if (this.#type !== "BYTE_ARRAY") values[row] = value;
      else values[row] = new Uint8Array(buffer, start, (value as number) - start);
      start = value as number;
    });
    return values;
  }
}
