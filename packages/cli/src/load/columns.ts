// Chooses the type of each column from the schema and from all of its cells.
import { parseJson, stringifyJson } from "@sordini/schemas/exact-json";
import type { FieldKind, FieldType } from "@sordini/schemas/typed";
import { UserError } from "../errors.ts";
import { type Cell, shown } from "./input.ts";
import { type DecimalMark, marks, NumberColumn, numberJson } from "./numbers.ts";
import type { LoadOptions } from "./options.ts";
import { DateColumn, type DateOrder, TimeZone } from "./times.ts";

/** How the cells of a column are converted. The methods throw a UserError for a bad cell. */
export interface Conversion {
  readonly hasDates: boolean;
  /** The type, for users. */
  readonly label: string;
  /** Returns JSON text, or undefined if the field is left out. */
  toJson(cell: string): string | undefined;
  toTimestampMs(cell: string): number;
}

const needsNoEscapes = /^[ !#-[\]-~]*$/;

const timeKinds: readonly FieldKind[] = ["date", "timestamp", "local timestamp"];

/** What the cells of the columns with one name have in common, in all files. */
export class Column {
  readonly name: string;
  /** The type in the topic's schema. Without kinds, the cells decide. */
  readonly type: FieldType;
  readonly isTimeField: boolean;
  readonly numbers: NumberColumn;
  readonly dates: DateColumn;
  /** The separators of the files that have this column. */
  readonly delimiters = new Set<string>();
  #hasCells = false;
  #isBoolean = true;

  constructor(name: string, type: FieldType | undefined, isTimeField: boolean) {
    this.name = name;
    this.type = type ?? { kinds: [], isNullable: true };
    this.isTimeField = isTimeField;
    const { kinds } = this.type;
    const isDated = isTimeField || kinds.some((kind) => timeKinds.includes(kind));
    this.dates = new DateColumn({ isDeclared: isDated });
    this.numbers = new NumberColumn({
      isDeclared: kinds.includes("number") && !kinds.includes("text"),
    });
  }

  /** Takes note of a cell that is trimmed and not empty. */
  observe(cell: Cell): void {
    this.#hasCells = true;
    this.#isBoolean &&= /^(?:true|false)$/i.test(cell.text);
    this.numbers.observe(cell);
    this.dates.observe(cell);
  }

  /** Returns the kind that the cells suggest if the schema allows it, or else the schema's. */
  kindWith(mark: DecimalMark): FieldKind {
    const { kinds } = this.type;
    let found: FieldKind = this.dates.hasMisfit ? "text" : "date";
    if (this.numbers.misfits[mark] === null) found = "number";
    if (this.#isBoolean) found = this.#hasCells ? "boolean" : "text";
    if (kinds.length === 0 || kinds.includes(found)) return found;
    return kinds.includes("text") ? "text" : (kinds[0] as FieldKind);
  }
}

/** Settles each column by the flags, or else by its own cells. Throws if they leave a doubt. */
export function conversionsOf(
  columns: readonly Column[],
  options: LoadOptions,
): Map<Column, Conversion> {
  const zone = new TimeZone(options.timeZone);
  return new Map(
    columns.map((column) => {
      const mark = options.decimalMark ?? markOf(column);
      const kind = column.kindWith(mark);
      const isDated = column.isTimeField || timeKinds.includes(kind);
      const order = options.dateOrder ?? (isDated ? orderOf(column) : "dmy");
      return [column, conversionOf(column, { kind, mark, order, zone })];
    }),
  );
}

function markOf(column: Column): DecimalMark {
  const { name, type, delimiters } = column;
  const { examples, misfits } = column.numbers;
  const example = examples[","] ?? examples["."];
  if (example === null || (delimiters.has(",") && examples[","] === null)) return ".";
  const [mark, other] = marks.filter((each) => misfits[each] === null);
  // The mark that fits for longer makes a message name the cell that is really at fault.
  if (mark === undefined) return (misfits[","]?.line ?? 0) > (misfits["."]?.line ?? 0) ? "," : ".";
  if (column.kindWith(mark) !== "number") return mark;
  // 1,2 and 1.100.200 may be a list and a version, unless more than their spelling says otherwise.
  const isUsual = mark === "." || delimiters.has(";") || examples["."] !== null;
  if (other === undefined && (type.kinds.length > 0 || (isUsual && examples[mark]))) return mark;
  const { input, line, text } = example;
  const meanings = marks.map((each) => numberJson(text, each) ?? "text").join(" or ");
  const advice = "Add --decimal-mark '.' for the first, or --decimal-mark ',' for the second.";
  const problem = `${shown(text)} can mean ${meanings}. ${advice}`;
  throw input.errorAt(line, `, column ${shown(name)}: ${problem}`);
}

function orderOf({ name, dates }: Column): DateOrder {
  if (dates.order !== null || dates.ambiguous === null) return dates.order ?? "dmy";
  const { input, line, text } = dates.ambiguous;
  const problem = `${shown(text)} can start with the day or month. Add --date-order dmy or mdy.`;
  throw input.errorAt(line, `, column ${shown(name)}: ${problem}`);
}

interface Spelling {
  readonly kind: FieldKind;
  readonly mark: DecimalMark;
  readonly order: DateOrder;
  readonly zone: TimeZone;
}

function conversionOf(column: Column, spelling: Spelling): Conversion {
  const { type, dates, numbers } = column;
  const { kind, mark } = spelling;
  const misfit = numbers.hasNumbers ? numbers.misfits[mark] : null;
  const convert = converterOf(column, spelling);
  let empty: string | undefined;
  if (type.isNullable) empty = "null";
  else if (kind === "text") empty = '""';
  let label: string = kind === "symbol" ? "text" : kind;
  if (type.kinds.length === 0 && kind === "date" && dates.hasClock) label = "date and time";
  if (kind === "number" && mark === "," && numbers.examples[","]) label += " with decimal comma";
  if (kind === "text" && type.kinds.length === 0 && misfit !== null) {
    label += `, because line ${misfit.line} has ${shown(misfit.text)}`;
  }
  return {
    label,
    hasDates: column.isTimeField || timeKinds.includes(kind),
    toJson(cell) {
      const text = kind === "text" ? cell : cell.trim();
      return text === "" ? empty : convert(text);
    },
    toTimestampMs: (cell) =>
      Date.parse(spelling.zone.instantOf(dates.read(cell.trim(), spelling.order))),
  };
}

function converterOf(
  column: Column,
  { kind, mark, order, zone }: Spelling,
): (text: string) => string {
  const { type, dates, isTimeField } = column;
  const refuse = (text: string, expected: string): never => {
    throw new UserError(`${shown(text)} is not ${expected}`);
  };
  switch (kind) {
    case "text":
    case "symbol":
      return (text) => (needsNoEscapes.test(text) ? `"${text}"` : JSON.stringify(text));
    case "number":
      return (text) => {
        const json = numberJson(text, mark);
        if (json !== null) return json;
        return /^(?:NaN|-?Infinity)$/.test(text)
          ? `"${text}"`
          : refuse(text, `a number, such as 1234${mark}5`);
      };
    case "boolean":
      return (text) => {
        if (text === "true" || text === "false") return text;
        if (/^(?:true|t|yes|y|1)$/i.test(text)) return "true";
        return /^(?:false|f|no|n|0)$/i.test(text) ? "false" : refuse(text, "true or false");
      };
    case "json":
      return (text) => stringifyJson(parseJson(text, "the cell"));
    case "timestamp":
      return (text) => `"${zone.instantOf(dates.read(text, order))}"`;
    case "local timestamp":
    case "date":
      return (text) => {
        const time = dates.read(text, order);
        const { date, clock, offset } = time;
        const isDeclared = type.kinds.length > 0;
        if (kind === "date" && (clock === null || (isDeclared && clock === "00:00:00")))
          return `"${date}"`;
        if (!isDeclared && (isTimeField || zone.isChosen)) return `"${zone.instantOf(time)}"`;
        return `"${date}T${clock ?? "00:00:00"}${offset ?? ""}"`;
      };
  }
}
