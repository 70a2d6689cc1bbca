// Makes one JSON object of each row of CSV files.
import type { FieldKind } from "@sordini/schemas/typed";
import { messageOf, UserError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { printable } from "../output/printable.ts";
import { CellError } from "./cells.ts";
import { Column, type Conversion, conversionsOf, type Expectation } from "./columns.ts";
import { rowGroups, skipAdvice, type Table, tableOf } from "./csv.ts";
import { isFilled, type Row } from "./header.ts";
import { type Input, shown } from "./input.ts";
import {
  findName,
  keyOf,
  listed,
  nameFinder,
  type Source,
  type SourceOptions,
  type Visitor,
} from "./source.ts";
import { Totals } from "./totals.ts";

interface Layout {
  readonly table: Table;
  /** The column of each cell of a row. */
  readonly columns: readonly Column[];
  readonly keyAt: number | null;
  readonly timeAt: number | null;
  /** The line of the totals that are left out, or null. */
  totalsLine: number | null;
}

/** Reads all files once, to choose types that fit every row of every file. */
export async function csvSource(source: SourceOptions): Promise<Source> {
  const { options, types, print } = source;
  const known = new Map<string, Column>();
  const layouts = new Map<Input, Layout>();
  const fields = [...(types.value?.fields?.keys() ?? [])];
  for (const input of source.inputs) {
    const table = await tableOf(input, options, fields);
    if (table === null) continue;
    if (table.preamble.trim() !== "") {
      const skipped = `${counted(table.firstLine - 1, "line")} above the header`;
      print(`${printable(input.name)}: skipped ${skipped}: ${shown(table.preamble.trim())}`);
    }
    const layout = layoutOf(table, known, source);
    layouts.set(input, layout);
    await observeRows(layout, source);
  }
  const conversions = conversionsOf(keptColumns([...layouts.values()]), options);
  if (layouts.size > 0) {
    checkOptions(conversions, source);
    const labels = [...conversions].map(([{ name }, { label }]) => `${printable(name)} (${label})`);
    print(`columns: ${labels.join(", ")}`);
  }
  return {
    async read(input: Input, visit: Visitor) {
      const layout = layouts.get(input);
      if (layout === undefined) return;
      const recordOf = rowReader(layout, conversions, source);
      let skippedCount = 0;
      let firstSkipped = Infinity;
      const skip = (line: number): void => {
        skippedCount++;
        firstSkipped = Math.min(firstSkipped, line);
      };
      for await (const rows of rowGroups(layout.table, skip)) {
        for (const row of rows) {
          if (row.line === layout.totalsLine) continue;
          const record = recordOf(row);
          if (record === null) skip(row.line);
          else visit(record, row.line);
        }
      }
      if (skippedCount === 0) return;
      const skipped = `${counted(skippedCount, "bad row")}, starting with line ${firstSkipped}`;
      print(`warning: ${printable(input.name)}: skipped ${skipped}`);
    },
  };
}

/** Refuses an option that applies to no column. */
function checkOptions(conversions: ReadonlyMap<Column, Conversion>, { options }: SourceOptions) {
  const { timeZone, dateOrder, timeUnit, types } = options;
  const names = [...conversions.keys()].map(({ name }) => name);
  const unknown = types?.keys().find((name) => findName(name, names) === undefined);
  if (unknown !== undefined) {
    throw new UserError(`--types names ${shown(unknown)}, but the columns are ${listed(names)}`);
  }
  const mayHaveDates = conversions.entries().some(([{ isEmpty }, of]) => isEmpty || of.hasDates);
  if (mayHaveDates || !(timeZone ?? dateOrder ?? timeUnit)) return;
  const advice = "Remove it, or add --time-field to see which cell is not a date.";
  const flag = timeZone ? "--time-zone" : dateOrder ? "--date-order" : "--time-unit";
  throw new UserError(`${flag} has no effect, because no column has only dates. ${advice}`);
}

/** Leaves out the columns without names and cells, which trailing separators make. */
function keptColumns(layouts: readonly Layout[]): Column[] {
  const kept = new Set<Column>();
  for (const { columns, table } of layouts) {
    for (const [at, column] of columns.entries()) {
      const isNamed = table.options.columns !== undefined || isFilled(table.header.cells[at] ?? "");
      if (isNamed || (column.firstValue ?? column.firstMissing) !== null) kept.add(column);
    }
  }
  return [...kept];
}

/** Files share the columns in `known`, so that a field has one name and one type in the topic. */
function layoutOf(table: Table, known: Map<string, Column>, source: SourceOptions): Layout {
  const { options, types } = source;
  const { input, names } = table;
  const findHeader = nameFinder(names);
  const positionOf = (wanted: string | undefined): number | null => {
    if (wanted === undefined) return null;
    const name = findHeader(wanted);
    if (name !== undefined) return names.indexOf(name);
    const problem = `has no column ${shown(wanted)}. Its columns are ${listed(names)}.`;
    throw input.errorAt(table.firstLine, problem);
  };
  const keyAt = positionOf(options.keyField);
  const timeAt = positionOf(options.timeField);
  const findField = nameFinder([
    ...new Set([...(types.value?.fields?.keys() ?? []), ...known.keys()]),
  ]);
  const columns = names.map((header, at) => {
    const field = findField(header);
    const name = field !== undefined && findHeader(field) === header ? field : header;
    const create = () => new Column(name, expectationOf(name, at === timeAt, source));
    const column = known.getOrInsertComputed(name, create);
    column.delimiters.add(table.delimiter);
    return column;
  });
  return { table, columns, keyAt, timeAt, totalsLine: null };
}

function expectationOf(name: string, isTimeField: boolean, source: SourceOptions): Expectation {
  const { types, options, isSchemaFound, lastValues } = source;
  const field = types.value?.fields?.get(name);
  const chosen = options.types?.get(findName(name, [...options.types.keys()]) ?? "");
  // A found schema only records what earlier files had, so it must not turn 01234 into 1234.
  const isRegistered =
    isSchemaFound && field?.kinds.some((kind) => kind === "date" || kind === "timestamp") === false;
  const type = isRegistered ? undefined : field;
  const units = {
    declared: source.declaredTimeAt([name])?.unit,
    chosen: isTimeField ? options.timeUnit : undefined,
    fallback: options.timeUnit,
  };
  return {
    type: chosen ? { kinds: [chosen], isNullable: type?.isNullable ?? true } : type,
    earlierKinds: isRegistered ? field?.kinds : lastValues.get(name)?.flatMap(kindsOf),
    isRegistered: isRegistered && chosen === undefined,
    isTimeField,
    units,
  };
}

function kindsOf(value: unknown): FieldKind[] {
  if (value === null) return [];
  if (typeof value === "string") return ["text"];
  if (typeof value === "number") return ["number"];
  return [typeof value === "boolean" ? "boolean" : "json"];
}

/** Shows each row to its columns. The last one waits, because it may hold the totals. */
async function observeRows(layout: Layout, { options, print }: SourceOptions): Promise<void> {
  const { columns, table } = layout;
  const { input } = table;
  const totals = new Totals();
  const observe = ({ cells, line }: Row): void => {
    for (let at = 0; at < columns.length; at++) {
      const text = cells[at]?.trim() ?? "";
      const isEmpty = text === "" || options.null?.includes(text) === true;
      const hasValue = !isEmpty && (columns[at] as Column).observe({ input, line, text });
      totals.add(at, hasValue ? text : "");
    }
  };
  let last: Row | undefined;
  for await (const rows of rowGroups(table, () => {})) {
    for (const row of rows) {
      if (last !== undefined) observe(last);
      last = row;
    }
  }
  if (last === undefined) return;
  if (options.totals === "keep" || !totals.areIn(last)) {
    if (options.totals !== "keep" && totals.hasLabelIn(last)) {
      print(`${printable(input.name)}: line ${last.line} is loaded, because it holds no sums`);
    }
    return observe(last);
  }
  if (options.totals === undefined) {
    const advice = "To leave it out, add --totals skip. To load it too, add --totals keep.";
    throw input.errorAt(last.line, `holds the sums of the rows above it. ${advice}`);
  }
  layout.totalsLine = last.line;
  print(`${printable(input.name)}: skipped the totals on line ${last.line}`);
}

/** The function returns null for a row that `--bad-rows` leaves out. */
function rowReader(
  layout: Layout,
  byColumn: ReadonlyMap<Column, Conversion>,
  source: SourceOptions,
) {
  const { table, columns, keyAt, timeAt } = layout;
  const { header: headers, partition, fixedKey, null: nulls, badRows } = source.options;
  const conversions = columns.map((column) => byColumn.get(column));
  // Null would give a field of a found schema a type that its first value then has to change.
  const prefixes = columns.map(({ name, isEmpty, expectation }) =>
    source.isSchemaFound && isEmpty && !expectation.isRegistered
      ? null
      : `${JSON.stringify(name)}:`,
  );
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
        const written = cells[at] ?? "";
        const cell = nulls?.includes(written.trim()) ? "" : written;
        const json = conversions[at]?.toJson(cell);
        if (json !== undefined && prefixes[at] !== null)
          members += `${members === "" ? "" : ","}${prefixes[at]}${json}`;
        if (at === timeAt) timestampMs = conversions[at]?.toTimestampMs(cell);
        if (at !== keyAt) continue;
        if (cell === "" || json === undefined || json === "null") key = null;
        else if (keyType === null) key = json.startsWith('"') ? cell : cell.trim();
        else key = keyOf(isKeyText ? JSON.stringify(cell) : json, keyType);
      }
      return { key, value: `{${members}}`, headers, timestampMs, partition };
    } catch (error) {
      const isSkippable = error instanceof CellError;
      if (isSkippable && badRows === "skip") return null;
      const column = shown(table.names[at] ?? "");
      const problem = messageOf(error) + (isSkippable ? `. ${skipAdvice}` : "");
      throw table.input.errorAt(line, `, column ${column}: ${problem}`);
    }
  };
}
