// Makes one JSON object of each row of CSV files.
import { messageOf, UserError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { printable } from "../output/printable.ts";
import { Column, type Conversion, conversionsOf } from "./columns.ts";
import { type Row, rowGroups, type Table, tableOf } from "./csv.ts";
import { type Input, shown } from "./input.ts";
import {
  findName,
  keyOf,
  listed,
  type Source,
  type SourceOptions,
  type Visitor,
} from "./source.ts";

interface Layout {
  readonly table: Table;
  /** The column of each cell of a row, or null for a column without a name. */
  readonly columns: readonly (Column | null)[];
  readonly keyAt: number | null;
  readonly timeAt: number | null;
}

/** Reads all files once, to choose types that fit every row of every file. */
export async function csvSource(source: SourceOptions): Promise<Source> {
  const columns = new Map<string, Column>();
  const layouts = new Map<Input, Layout>();
  const notes: string[] = [];
  for (const input of source.inputs) {
    const table = await tableOf(input, source.options);
    if (table.preamble.trim() !== "") {
      const skipped = `${counted(table.header.line - 1, "line")} above the header`;
      notes.push(`${printable(input.name)}: skipped ${skipped}: ${shown(table.preamble.trim())}`);
    }
    const layout = layoutOf(table, columns, source);
    layouts.set(input, layout);
    let last: Row | undefined;
    for await (const rows of rowGroups(table)) {
      for (last of rows) observe(last, layout);
    }
    if (last !== undefined && /^(?:grand )?(?:totals?|sum):?$/i.test(last.cells[0] ?? "")) {
      notes.push(
        `${printable(input.name)}: line ${last.line} looks like totals, but is loaded too`,
      );
    }
  }
  const conversions = conversionsOf([...columns.values()], source.options);
  const { timeZone, dateOrder } = source.options;
  if ((timeZone ?? dateOrder) && ![...conversions.values()].some(({ hasDates }) => hasDates)) {
    const advice = "Remove it, or add --time-field to see which cell is not a date.";
    const flag = timeZone ? "--time-zone" : "--date-order";
    throw new UserError(`${flag} has no effect, because no column has only dates. ${advice}`);
  }
  const types = [...conversions].map(([{ name }, { label }]) => `${printable(name)} (${label})`);
  notes.push(`columns: ${types.join(", ")}`);
  return {
    notes,
    async read(input: Input, visit: Visitor) {
      const layout = layouts.get(input) as Layout;
      const recordOf = rowReader(layout, conversions, source);
      for await (const rows of rowGroups(layout.table)) {
        for (const row of rows) visit(recordOf(row), row.line);
      }
    },
  };
}

/** Files share the columns in `known`, so that a field has one name and one type in the topic. */
function layoutOf(
  table: Table,
  known: Map<string, Column>,
  { options, types }: SourceOptions,
): Layout {
  const { input, names } = table;
  const positionOf = (wanted: string | undefined): number | null => {
    if (wanted === undefined) return null;
    const name = findName(wanted, names);
    if (name !== undefined) return names.indexOf(name);
    const problem = `has no column ${shown(wanted)}. Its columns are ${listed(names)}.`;
    throw input.errorAt(table.header.line, problem);
  };
  const keyAt = positionOf(options.keyField);
  const timeAt = positionOf(options.timeField);
  const fields = types.value?.fields;
  const fieldNames = [...(fields ?? known).keys()];
  const columns = names.map((header, at) => {
    if (header === "") return null;
    const field = findName(header, fieldNames);
    const name = field !== undefined && findName(field, names) === header ? field : header;
    const column = known.get(name) ?? new Column(name, fields?.get(name), at === timeAt);
    column.delimiters.add(table.delimiter);
    known.set(name, column);
    return column;
  });
  return { table, columns, keyAt, timeAt };
}

function observe({ cells, line }: Row, { columns, table }: Layout): void {
  for (let at = 0; at < columns.length; at++) {
    const text = (cells[at] as string).trim();
    if (text !== "") columns[at]?.observe({ input: table.input, line, text });
  }
}

function rowReader(
  layout: Layout,
  byColumn: ReadonlyMap<Column, Conversion>,
  source: SourceOptions,
) {
  const { table, columns, keyAt, timeAt } = layout;
  const { header: headers, partition, fixedKey } = source.options;
  const conversions = columns.map((column) => column && byColumn.get(column));
  const prefixes = columns.map((column) => `${JSON.stringify(column?.name)}:`);
  const keyType = source.types.key;
  // A key keeps the spelling of its cell, unless its schema needs a number.
  const isKeyText = keyType === null || keyType.kinds.includes("text");
  return ({ cells, line }: Row) => {
    let at = 0;
    try {
      let members = "";
      let key: string | null | undefined = fixedKey;
      let timestampMs: number | undefined;
      for (; at < conversions.length; at++) {
        const cell = cells[at] as string;
        const json = conversions[at]?.toJson(cell);
        if (json !== undefined) members += `${members === "" ? "" : ","}${prefixes[at]}${json}`;
        if (at === timeAt) timestampMs = conversions[at]?.toTimestampMs(cell);
        if (at !== keyAt) continue;
        if (cell === "" || json === undefined) key = null;
        else if (keyType === null) key = json.startsWith('"') ? cell : cell.trim();
        else key = keyOf(isKeyText ? JSON.stringify(cell) : json, keyType);
      }
      return { key, value: `{${members}}`, headers, timestampMs, partition };
    } catch (error) {
      const column = shown(table.names[at] ?? "");
      throw table.input.errorAt(line, `, column ${column}: ${messageOf(error)}`);
    }
  };
}
