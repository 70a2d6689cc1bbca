// Finds the table in a CSV file: its separator, its header and its rows.
import { decodeTextStream } from "@sordini/platform/text";
import Papa from "papaparse";
import { UserError } from "../errors.ts";
import { counted, inBytes } from "../output/amounts.ts";
import { lineBytesMax } from "../records/lines.ts";
import { countOf, type Input, shown } from "./input.ts";

export interface Table {
  readonly input: Input;
  readonly delimiter: string;
  readonly newline: "\n" | "\r";
  /** The line of the header. The lines above it are titles. */
  readonly headerLine: number;
  /** The first title, or undefined if there is none. */
  readonly title: string | undefined;
  /** The names of the columns, without the empty ones that trailing separators make. */
  readonly names: readonly string[];
  /** The numbers of cells that a row may have. */
  readonly widths: readonly number[];
  /** Whether the header has spaces around its names, which then are not part of any cell. */
  readonly isPadded: boolean;
}

export interface Row {
  readonly line: number;
  readonly cells: string[];
}

type Dialect = Pick<Table, "delimiter" | "newline">;

const delimiters = [",", ";", "\t", "|"];
const sampleLength = 256 * 1024;

/** Reads the start of a file. Resolves to null if the file has no rows at all. */
export async function tableOf(input: Input): Promise<Table | null> {
  let sample = "";
  for await (const text of decodeTextStream(input.bytes(), input.name)) {
    sample += text;
    if (sample.length >= sampleLength) break;
  }
  const newline = sample.includes("\n") || !sample.includes("\r") ? "\n" : "\r";
  if (sample.length < sampleLength) sample += newline;
  const { delimiter, rows, headerAt } = chooseLayout(sample, newline);
  const header = rows[headerAt];
  if (header === undefined) {
    if (sample.trim() === "") return null;
    throw new UserError(`${input.name} has no header row, or a quote in it is never closed`);
  }
  const names = namesOf(header, input);
  const { cells, line: headerLine } = header;
  const widths = [names.length, cells.length, rows[headerAt + 1]?.cells.length ?? cells.length];
  const isPadded = cells.some((cell) => cell !== cell.trim());
  const title = headerAt > 0 ? rows[0]?.cells[0] : undefined;
  return { input, delimiter, newline, headerLine, title, names, widths, isPadded };
}

/** Yields the rows below the header, without the empty ones. Throws for a malformed row. */
export async function* rowGroups(table: Table): AsyncGenerator<readonly Row[], void> {
  const { input, newline } = table;
  let pending = "";
  let parseAt = 0;
  let line = 1;
  const parse = (): Row[] => {
    const parsed = parseRows(pending, table, line);
    if (parsed.badQuoteLine !== undefined) {
      const problem = 'has a quote inside a quoted cell, or lacks a closing one. Write " as "".';
      throw input.errorAt(parsed.badQuoteLine, problem);
    }
    pending = pending.slice(parsed.length);
    // Waiting for twice the text keeps the work for a long row linear.
    parseAt = 2 * pending.length;
    line = parsed.nextLine;
    const rows = parsed.rows.filter((row) => row.line > table.headerLine);
    for (const row of rows) checkRow(row, table);
    return rows;
  };
  for await (const text of decodeTextStream(input.bytes(), input.name)) {
    pending += text;
    if (pending.length < Math.min(parseAt, lineBytesMax)) continue;
    yield parse();
    if (pending.length < lineBytesMax) continue;
    throw input.errorAt(line, `is longer than ${inBytes(lineBytesMax)}. Is a quote never closed?`);
  }
  pending += newline;
  yield parse();
  if (pending !== "") throw input.errorAt(line, "has a quote that is never closed");
}

/** Parses the complete rows of `text`, which take up `length` characters of it. */
function parseRows(text: string, { delimiter, newline }: Dialect, firstLine: number) {
  const parser = new Papa.Parser({ delimiter, newline });
  const { data, errors, meta } = parser.parse(text, 0, true) as Papa.ParseResult<string[]>;
  const hasQuotes = text.includes('"');
  const rows: Row[] = [];
  let line = firstLine;
  let badQuoteLine: number | undefined;
  for (const [index, cells] of data.entries()) {
    if (index === errors[0]?.row) badQuoteLine = line;
    // Removing each carriage return here also reads files that mix both kinds of line ends.
    const last = cells[cells.length - 1] as string;
    if (last.endsWith("\r")) cells[cells.length - 1] = last.slice(0, -1);
    if (cells.some(isFilled)) rows.push({ line, cells });
    line++;
    if (hasQuotes) for (const cell of cells) line += countOf(newline, cell);
  }
  return { rows, nextLine: line, length: meta.cursor, badQuoteLine };
}

/**
 * Chooses the separator with which the most rows are as wide as the header. The guess of papaparse
 * is not used, because a title, or a decimal comma in every row, misleads it.
 */
function chooseLayout(sample: string, newline: Dialect["newline"]) {
  const declared = /^"?sep=(.)"?[\r\n]/i.exec(sample)?.[1];
  const layouts = (declared === undefined ? delimiters : [declared]).map((delimiter) => {
    const rows = parseRows(sample, { delimiter, newline }, 1).rows.slice(declared ? 1 : 0, 100);
    // A title has only its first cell filled.
    const headerAt = rows.findIndex(({ cells }) => cells.slice(1).some(isFilled));
    const width = rows[headerAt]?.cells.length ?? 0;
    const fitting = rows.slice(headerAt).filter(({ cells }) => cells.length >= width).length;
    const short = rows.length - headerAt - fitting;
    const isTable = headerAt === 0 || (headerAt > 0 && fitting > Math.max(1, short));
    if (isTable) return { delimiter, rows, headerAt, width, fitting, short };
    return { delimiter, rows, headerAt: 0, width: 1, fitting: 0, short: 0 };
  });
  layouts.sort((a, b) => b.fitting - a.fitting || a.short - b.short || b.width - a.width);
  return layouts[0] as (typeof layouts)[number];
}

/** A number other than a year, or a date, is data rather than a name. */
const dataCell = /^(?!(?:19|20)\d\d$)[+-]?\d[\d.,:/ TZ+-]*$/;

function namesOf({ cells, line }: Row, input: Input): string[] {
  const names = cells.slice(0, cells.findLastIndex(isFilled) + 1).map((cell) => cell.trim());
  // R and pandas leave the name of their index empty.
  if (names[0] === "") names[0] = "column1";
  const seen = new Set<string>();
  for (const [index, name] of names.entries()) {
    const fail = (problem: string) => input.errorAt(line, `, column ${index + 1}: ${problem}`);
    if (dataCell.test(name)) {
      throw fail(`${shown(name)} is not a name. The first row must name the columns.`);
    }
    if (seen.has(name)) throw fail(`the header has ${shown(name)} twice. Rename one of them.`);
    if (name !== "") seen.add(name);
  }
  return names;
}

function checkRow({ cells, line }: Row, table: Table): void {
  const { input, names, widths, headerLine } = table;
  if (cells.length < names.length || !widths.includes(cells.length)) throw raggedError();
  for (let index = 0; index < cells.length; index++) {
    if (table.isPadded) cells[index] = (cells[index] as string).trim();
    if (names[index] || !isFilled(cells[index] as string)) continue;
    if (index >= names.length && cells.length !== widths[1]) throw raggedError();
    const problem = `the header on line ${headerLine} has no name for this column`;
    throw input.errorAt(line, `, column ${index + 1}: ${problem}`);
  }
  if (cells[0] === names[0] && names.length > 1 && names.every((name, at) => cells[at] === name)) {
    throw input.errorAt(
      line,
      "repeats the header. Remove it, or load the parts as separate files.",
    );
  }

  function raggedError(): UserError {
    const header = `the header on line ${headerLine} has ${names.length}`;
    const advice =
      cells.length > names.length ? `. Quote cells that contain ${shown(table.delimiter)}.` : "";
    return input.errorAt(line, `has ${counted(cells.length, "cell")}, but ${header}${advice}`);
  }
}

function isFilled(cell: string): boolean {
  return cell.trim() !== "";
}
