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
  /** Pairs of a value's index and its row, for each value that follows a null. */
  readonly #jumps: number[] = [];
  #nextRow = 0;
  /** In place of a value that is in `#bytes`, it has the position where that value ends. */
  readonly #values: unknown[] = [];

  constructor(column: Column) {
    this.#type = physicalTypeOf(column);
  }

  /** Roughly the size of the values in a file. It is unknown for a nested column. */
  get sizeBytes(): number {
    return this.#type === undefined ? Infinity : this.#bytes.index + 4 * this.#values.length;
  }

  /** Sets the value of a row. The rows that were left out are null. */
  add(row: number, value: unknown): void {
    const bytes = this.#bytes;
    if (row !== this.#nextRow) this.#jumps.push(this.#values.length, row);
    this.#nextRow = row + 1;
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
    for (let index = 0, row = 0, jump = 0; index < this.#values.length; index++, row++) {
      if (jump < this.#jumps.length && this.#jumps[jump] === index) {
        row = this.#jumps[jump + 1] as number;
        jump += 2;
      }
      const value = this.#values[index];
      if (this.#type === "INT64") values[row] = view.getBigInt64(start, true);
      else if (this.#type !== "BYTE_ARRAY") values[row] = value;
      else values[row] = new Uint8Array(buffer, start, (value as number) - start);
      start = value as number;
    }
    return values;
  }
}
