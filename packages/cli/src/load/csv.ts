// Finds the table in a CSV file: its separator, its header and its rows.
import { decodeTextStream } from "@sordini/platform/text";
import Papa from "papaparse";
import { UserError } from "../errors.ts";
import { counted, inBytes } from "../output/amounts.ts";
import { lineBytesMax } from "../records/lines.ts";
import { countOf, type Input, shown } from "./input.ts";
import type { LoadOptions } from "./options.ts";

interface Dialect {
  readonly delimiter: string;
  readonly newline: "\n" | "\r";
  readonly quoteChar: string;
}

export interface Row {
  readonly line: number;
  readonly cells: string[];
}

export interface Table extends Dialect {
  readonly input: Input;
  readonly options: LoadOptions;
  readonly header: Row;
  /** The lines above the header, which are skipped. */
  readonly preamble: string;
  /** The names of the columns, without the empty ones that trailing separators make. */
  readonly names: readonly string[];
  /** The numbers of cells that a row may have, which differ by trailing separators. */
  readonly widths: readonly number[];
  /** Whether the header has spaces around its names, which then are not part of any cell. */
  readonly isPadded: boolean;
}

const delimiters = [",", ";", "\t", "|"];
const sampleLength = 256 * 1024;
const titlesMax = 10;

/** Reads the start of a file. Throws a UserError if its separator or its header is in doubt. */
export async function tableOf(input: Input, options: LoadOptions): Promise<Table> {
  const sample = await sampleOf(input, options.headerLine ?? titlesMax);
  const newline = newlineOf(sample);
  // No text has the character NUL.
  const quoteChar = options.quoting === "none" ? "\0" : '"';
  const declared = /^"?sep=(.)"?[\r\n]/i.exec(sample)?.[1];
  const known =
    options.separator ?? declared ?? (/\.tsv(?:\.gz)?$/i.test(input.name) ? "\t" : null);
  const firstLine = options.headerLine ?? (declared === undefined ? 1 : 2);
  const text = sample.slice(linesAbove(firstLine).length);
  const readings = (known === null ? delimiters : [known]).map((delimiter) => {
    const { rows } = parseRows(text, { delimiter, newline, quoteChar }, firstLine);
    return readingOf(rows.slice(0, 100), delimiter, options.headerLine === undefined);
  });
  const { delimiter, header, below } = choose(readings, input);
  if (header === undefined) {
    throw new UserError(`${input.name} has no header row, or a quote in it is never closed`);
  }
  if (options.headerLine === undefined) checkIsHeader(header, below, input);
  const names = namesOf(header, input);
  const widths = [names.length, header.cells.length, (below[0] ?? header).cells.length];
  const preamble = linesAbove(header.line);
  const dialect: Dialect = { delimiter, newline, quoteChar };
  return {
    ...dialect,
    input,
    options,
    header,
    preamble,
    names,
    widths,
    isPadded: isPadded(header),
  };

  function linesAbove(line: number): string {
    return [...sample.split(newline, line - 1), ""].join(newline);
  }
}

async function sampleOf(input: Input, linesMin: number): Promise<string> {
  let sample = "";
  let lines = 0;
  for await (const text of decodeTextStream(input.bytes(), input.name)) {
    sample += text;
    lines += countOf("\n", text) || countOf("\r", text);
    if (sample.length >= (lines > linesMin ? sampleLength : lineBytesMax)) return sample;
  }
  return sample + newlineOf(sample);
}

function newlineOf(sample: string): Dialect["newline"] {
  // On Windows, Python's csv module ends rows with \r\r\n unless the file is opened specially.
  return /\r{0,2}\n|\r/.exec(sample.replaceAll(/"[^"]*"/g, ""))?.[0] === "\r" ? "\r" : "\n";
}

type Reading = ReturnType<typeof readingOf>;

/** Describes the table that one separator gives. */
function readingOf(rows: readonly Row[], delimiter: string, allowsTitles: boolean) {
  // A title has only its first cell filled.
  const start = rows.findIndex((row) => widthOf(row) > 1);
  const width = widthOf(rows[start]);
  const fitting = rows
    .slice(start + 1)
    .filter((row) => row.cells.length >= width && widthOf(row) <= width);
  const misfits = rows.length - start - 1 - fitting.length;
  // In a file with one column, a few cells may contain any separator.
  const hasTitles =
    allowsTitles && start > 0 && fitting.length > Math.max(misfits, start - titlesMax);
  const isTable = start === 0 || hasTitles;
  const isDoubtful = hasTitles && (start > titlesMax || rows[start]?.cells.some(isFigure) === true);
  const titles = rows.slice(0, isTable ? start : 0);
  const [header, ...below] = rows.slice(titles.length);
  // A wrong separator cuts through quoted cells, which leaves their quotes in the names.
  const hasStrayQuotes = header?.cells.some((cell) => countOf('"', cell) % 2 === 1);
  const flaws = [!isTable, isDoubtful, misfits > 0, hasTitles, hasStrayQuotes];
  return { delimiter, titles, header, below, isTable, isDoubtful, isSplit: start >= 0, flaws };
}

/** The guess of papaparse is not used, because titles and decimal commas mislead it. */
function choose(readings: readonly Reading[], input: Input): Reading {
  const rank = ({ flaws }: Reading) => flaws.map(Number).join("");
  const [best, next] = readings.toSorted((a, b) => rank(a).localeCompare(rank(b))) as [
    Reading,
    Reading?,
  ];
  const { header, titles, below } = best;
  if (!best.isTable || header === undefined) return readings[0] as Reading;
  if (next !== undefined && rank(next) === rank(best)) {
    const [one, other] = [best, next].map(flagOf);
    throw input.errorAt(header.line, `has two possible separators. Add ${one} or ${other}.`);
  }
  const hasEvidence =
    titles.every(({ cells }) => cells.length > 1) ||
    (titles.length === 1 && header.line > (titles[0] as Row).line + 1) ||
    namesAboveFigures(header, below) > 0;
  if (hasEvidence && !best.isDoubtful) return best;
  const unsplit = readings.find(({ isSplit }) => !isSplit);
  const orElse = unsplit ? ` If the file has only one column, add ${flagOf(unsplit)}.` : "";
  const advice = `If it is, add --header-line ${header.line}.${orElse}`;
  throw input.errorAt(header.line, `may be the header, below a title. ${advice}`);
}

function flagOf({ delimiter }: Reading): string {
  return `--separator '${delimiter.replace("\t", "\\t")}'`;
}

/** Stops at signs that `header` is data or a title. `--header-line` overrides them. */
function checkIsHeader(header: Row, below: readonly Row[], input: Input): void {
  const override = `add --header-line ${header.line}`;
  if (/^partition,offset,timestamp,key,.*key_format,value_format$/s.test(header.cells.join())) {
    const advice = "To copy or correct records, use `consume -o jsonl` and `produce -i jsonl`";
    const problem = "is the header of `consume -o csv`, from which records cannot be restored";
    throw input.errorAt(header.line, `${problem}. ${advice}. To load plain rows, ${override}.`);
  }
  const shapeOf = (cell = "") => cell.trim().replaceAll(/^[+-]|[\d.,]+/g, "");
  const figure = header.cells.find(
    (cell, at) =>
      isFigure(cell) &&
      below.slice(0, 1).every(({ cells }) => shapeOf(cells[at]) === shapeOf(cell)),
  );
  // Pandas numbers its columns, and leaves the name of its index empty.
  if (figure !== undefined && header.cells[0] !== "") {
    const advice = `Add a row that names the columns. If this one does, ${override}.`;
    throw input.errorAt(header.line, `looks like data, because it has ${shown(figure)}. ${advice}`);
  }
  for (const [index, row] of below.slice(0, titlesMax).entries()) {
    if (row.cells.some(isFigure)) return;
    const isSetOff = row.line > (below[index - 1] ?? header).line + 1 && widthOf(row) > 1;
    const isBelowProse = index === 0 && isPadded(header) && !isPadded(row);
    const count = namesAboveFigures(row, below.slice(index + 1));
    const mayBeUnits = index === 0 && below.length > 2 && (count > 1 || row.cells[0] === "");
    if (count === 0 || !(isSetOff || isBelowProse || mayBeUnits)) continue;
    const advice = `If it has names, add --header-line ${row.line}. If it is data, ${override}.`;
    throw input.errorAt(row.line, `has words above numbers. ${advice} Remove a row of units.`);
  }
}

/** Counts the columns that have a word in `row`, and only numbers or dates below it. */
function namesAboveFigures(row: Row, below: readonly Row[]): number {
  return row.cells.filter((cell, at) => {
    const column = below.map(({ cells }) => cells[at] ?? "").filter(isFilled);
    // A row of units leaves its first cell empty, and may have signs such as % or -.
    const isText = row.cells[0] === "" ? isFilled(cell) : /\p{L}/u.test(cell);
    const isWord = isText && !/^\W*(?:n\/?a|nan|null|none)\s*$/i.test(cell);
    return isWord && column.length > 0 && column.every((each) => /^\W*\d[\d\W_TZ]*$/.test(each));
  }).length;
}

/** Whether a cell is a date, or a number other than a year. */
function isFigure(cell: string): boolean {
  return /^(?!(?:19|20)\d\d$)[+-]?\d[\d.,:/ TZ+-]*$/.test(cell.trim());
}

function namesOf(header: Row, input: Input): string[] {
  const names = header.cells.slice(0, widthOf(header)).map((cell) => cell.trim());
  // R and pandas leave the name of their index empty.
  if (names[0] === "") names[0] = "column1";
  const seen = new Set<string>();
  for (const name of names.filter(isFilled)) {
    if (seen.has(name)) throw input.errorAt(header.line, `has ${shown(name)} twice. Rename one.`);
    seen.add(name);
  }
  return names;
}

/** Yields the rows below the header, without the empty ones. Throws for a malformed row. */
export async function* rowGroups(table: Table): AsyncGenerator<readonly Row[], void> {
  const { input, newline, header } = table;
  const advice = 'Write " as "" in quoted cells. If the file quotes no cells, add --quoting none.';
  let pending = "";
  let parseAt = 0;
  let line = header.line;
  const parse = (): Row[] => {
    const parsed = parseRows(pending, table, line);
    if (parsed.badQuoteLine !== undefined) {
      throw input.errorAt(parsed.badQuoteLine, `has a quote inside a quoted cell. ${advice}`);
    }
    pending = pending.slice(parsed.length);
    // Waiting for twice the text keeps the work for a long row linear.
    parseAt = 2 * pending.length;
    line = parsed.nextLine;
    for (const row of parsed.rows) checkRow(row, table);
    return parsed.rows.filter((row) => row.line > header.line);
  };
  let skipped = 0;
  for await (const text of decodeTextStream(input.bytes(), input.name)) {
    pending += text.slice(Math.max(0, table.preamble.length - skipped));
    skipped += text.length;
    if (pending.length < Math.min(parseAt, lineBytesMax)) continue;
    yield parse();
    if (pending.length < lineBytesMax) continue;
    throw input.errorAt(line, `is longer than ${inBytes(lineBytesMax)}. Is a quote never closed?`);
  }
  pending += newline;
  yield parse();
  if (pending !== "") throw input.errorAt(line, `has a quote that is never closed. ${advice}`);
}

function checkRow(row: Row, table: Table): void {
  const { input, names, widths, header, delimiter, newline } = table;
  const { cells, line } = row;
  if (table.isPadded && table.options.quoting !== "none") {
    if (cells.some((cell) => /^\s+"/.test(cell))) {
      throw input.errorAt(line, "has a space before a quoted cell. Remove such spaces.");
    }
  }
  if (line === header.line) return;
  if (cells.length < names.length || !widths.includes(cells.length)) throw raggedError(row, table);
  for (let index = 0; index < cells.length; index++) {
    if (table.isPadded) cells[index] = (cells[index] as string).trim();
    if (names[index] || !isFilled(cells[index] as string)) continue;
    if (index >= header.cells.length) throw raggedError(row, table);
    const problem = `the header on line ${header.line} has no name for this column`;
    throw input.errorAt(line, `, column ${index + 1}: ${problem}. Name it, or add --header-line.`);
  }
  // The header of a second file may start with a byte order mark.
  const isName = (name: string, at: number) => cells[at] === name || cells[at]?.[0] === "\ufeff";
  if (names.length > 1 && names.every(isName)) {
    throw input.errorAt(line, "repeats the header. Remove it, or load each part as a file.");
  }
  // Many TSV files do not quote, so a quote in one row and another further down can join rows.
  if (delimiter !== "\t" || table.options.quoting || !cells.some((cell) => cell.includes(newline)))
    return;
  const lines = cells.join("\t").split(newline);
  if (names.length > 1 && lines.every((each) => countOf("\t", each) === cells.length - 1)) {
    const advice = "If that is one cell, add --quoting csv. Otherwise add --quoting none.";
    throw input.errorAt(line, `has quotes around what looks like several rows. ${advice}`);
  }
}

function raggedError({ cells, line }: Row, { input, header, names, delimiter }: Table): UserError {
  const size = counted(cells.length, "cell");
  const problem = `has ${size}, but the header on line ${header.line} has ${names.length}.`;
  const quote = cells.length > names.length ? ` Quote cells that contain ${shown(delimiter)}.` : "";
  const flags = " If that is the wrong header or separator, add --header-line or --separator.";
  return input.errorAt(line, problem + quote + (line <= header.line + titlesMax ? flags : ""));
}

/** Parses the complete rows of `text`, which take up `length` characters. It omits empty rows. */
function parseRows(text: string, dialect: Dialect, firstLine: number) {
  const { delimiter, newline, quoteChar } = dialect;
  const parser = new Papa.Parser({ delimiter, newline, quoteChar });
  const { data, errors, meta } = parser.parse(text, 0, true) as Papa.ParseResult<string[]>;
  const hasQuotes = text.includes(quoteChar);
  const rows: Row[] = [];
  let line = firstLine;
  let badQuoteLine: number | undefined;
  for (const [index, cells] of data.entries()) {
    if (index === errors[0]?.row) badQuoteLine = line;
    // Removing each carriage return here also reads files that mix both kinds of line ends.
    const last = cells[cells.length - 1] as string;
    if (last.endsWith("\r")) cells[cells.length - 1] = last.replace(/\r\r?$/, "");
    if (cells.some(isFilled)) rows.push({ line, cells });
    line++;
    if (hasQuotes) for (const cell of cells) line += countOf(newline, cell);
  }
  return { rows, nextLine: line, length: meta.cursor, badQuoteLine };
}

function isFilled(cell: string): boolean {
  return cell.trim() !== "";
}

/** Returns the number of cells without the empty ones at the end. */
function widthOf(row: Row | undefined): number {
  return (row?.cells.findLastIndex(isFilled) ?? -1) + 1;
}

function isPadded({ cells }: Row): boolean {
  return cells.some((cell) => cell !== cell.trim());
}
