// Chooses the type of each column from the schema and from all of its cells.
import type { FieldKind, FieldType } from "@sordini/schemas/format";
import { UserError } from "../errors.ts";
import { type Cell, shown } from "./input.ts";
import { type DecimalMark, numberJson, NumberSurvey } from "./numbers.ts";
import type { LoadOptions } from "./options.ts";
import { DateColumn, type DateOrder, TimeZone } from "./times.ts";

/** How the cells of a column are converted. The methods throw a UserError for a bad cell. */
export interface Conversion {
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
  readonly numbers = new NumberSurvey();
  readonly dates: DateColumn;
  /** Whether a file separates its cells with commas, which suggests decimal points. */
  isCommaSeparated = false;
  #hasCells = false;
  #isBoolean = true;
  readonly #needsNumbers: boolean;
  readonly #needsDates: boolean;

  constructor(name: string, type: FieldType | undefined, isTimeField: boolean) {
    this.name = name;
    this.type = type ?? { kinds: [], isNullable: true };
    this.isTimeField = isTimeField;
    this.#needsNumbers = this.type.kinds.includes("number");
    this.#needsDates = isTimeField || this.type.kinds.some((kind) => timeKinds.includes(kind));
    this.dates = new DateColumn({ isDeclared: this.#needsDates });
  }

  /** Takes note of a cell that is trimmed and not empty. */
  observe(cell: Cell): void {
    this.#hasCells = true;
    this.#isBoolean &&= /^(?:true|false)$/i.test(cell.text);
    if (this.#needsNumbers || this.numbers.misfit === null) this.numbers.observe(cell);
    if (this.#needsDates || !this.dates.hasMisfit) this.dates.observe(cell);
  }

  /** The kind that the cells suggest if the schema allows it, and otherwise the schema's. */
  get kind(): FieldKind {
    const { kinds } = this.type;
    const found = this.#foundKind();
    if (kinds.length === 0 || kinds.includes(found)) return found;
    return kinds.includes("text") ? "text" : (kinds[0] as FieldKind);
  }

  #foundKind(): FieldKind {
    if (!this.#hasCells) return "text";
    if (this.#isBoolean) return "boolean";
    if (this.numbers.misfit === null && this.numbers.marks.size < 2) return "number";
    return this.dates.hasMisfit ? "text" : "date";
  }
}

/** Settles the columns together, because one column can show how another writes its values. */
export function conversionsOf(
  columns: readonly Column[],
  options: LoadOptions,
): Map<Column, Conversion> {
  const zone = new TimeZone(options.timeZone);
  const numeric = columns.filter(({ kind }) => kind === "number");
  const dated = columns.filter(({ kind, isTimeField }) => isTimeField || timeKinds.includes(kind));
  const marks = numeric.flatMap(({ numbers }) => [...numbers.marks]);
  const orders = dated.flatMap(({ dates }) => [...dates.orders]);
  return new Map(
    columns.map((column) => {
      const mark = numeric.includes(column) ? markOf(column, marks, options.decimalMark) : ".";
      const order = options.dateOrder ?? (dated.includes(column) ? orderOf(column, orders) : "dmy");
      return [column, conversionOf(column, { mark, order, zone })];
    }),
  );
}

function markOf(
  { name, numbers, isCommaSeparated }: Column,
  others: readonly DecimalMark[],
  chosen: DecimalMark | undefined,
): DecimalMark {
  const [own = chosen] = numbers.marks;
  if (own !== undefined || numbers.ambiguous === null) return own ?? ".";
  const { input, line, text } = numbers.ambiguous;
  const hints = new Set(
    isCommaSeparated && text.includes(".") ? [...others, "." as const] : others,
  );
  if (hints.size === 1) return [...hints][0] as DecimalMark;
  const meanings = `${text.replace(",", ".")} or ${text.replace(/[.,]/, "")}`;
  const problem = `${shown(text)} can mean ${meanings}. Add --decimal-mark . or --decimal-mark ,`;
  throw input.errorAt(line, `, column ${shown(name)}: ${problem}`);
}

function orderOf({ name, dates }: Column, others: readonly DateOrder[]): DateOrder {
  const [own] = dates.orders;
  if (own !== undefined || dates.ambiguous === null) return own ?? "dmy";
  if (new Set(others).size === 1) return others[0] as DateOrder;
  const { input, line, text } = dates.ambiguous;
  const problem = `${shown(text)} can start with the day or month. Add --date-order dmy or mdy.`;
  throw input.errorAt(line, `, column ${shown(name)}: ${problem}`);
}

interface Spelling {
  readonly mark: DecimalMark;
  readonly order: DateOrder;
  readonly zone: TimeZone;
}

function conversionOf(column: Column, spelling: Spelling): Conversion {
  const { kind, type, dates, numbers } = column;
  const convert = converterOf(column, spelling);
  let empty: string | undefined;
  if (type.isNullable) empty = "null";
  else if (kind === "text") empty = '""';
  let label: string = kind === "symbol" ? "text" : kind;
  if (type.kinds.length === 0 && kind === "date" && dates.hasClock) label = "date and time";
  if (kind === "number" && spelling.mark === ",") label += " with decimal comma";
  if (kind === "text" && type.kinds.length === 0 && numbers.hasNumbers && numbers.misfit !== null) {
    label += `, because line ${numbers.misfit.line} has ${shown(numbers.misfit.text)}`;
  }
  return {
    label,
    toJson(cell) {
      const text = kind === "text" ? cell : cell.trim();
      return text === "" ? empty : convert(text);
    },
    toTimestampMs: (cell) =>
      Date.parse(spelling.zone.instantOf(dates.read(cell.trim(), spelling.order))),
  };
}

function converterOf(column: Column, { mark, order, zone }: Spelling): (text: string) => string {
  const { kind, type, dates, isTimeField } = column;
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
      return (text) => (isJson(text) ? text : refuse(text, "JSON, which the schema's type needs"));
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
        if (isTimeField && !isDeclared) return `"${zone.instantOf(time)}"`;
        return `"${date}T${clock ?? "00:00:00"}${offset ?? ""}"`;
      };
  }
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
