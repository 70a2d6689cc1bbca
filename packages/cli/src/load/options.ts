// The options with which `produce` loads files. The code that reads files loads on first use.
import { existsSync, statSync } from "node:fs";
import { cli, shellQuote } from "@sordini/base/commands";
import { type Command, InvalidArgumentError, Option } from "commander";
import { unescaped } from "../arguments/escapes.ts";
import { wholeNumber } from "../arguments/parsers.ts";
import type { InputFormat, LineFormat } from "../records/line-formats.ts";
import type { EncodeOptions } from "../serdes/encode.ts";

/** Where an earlier load stopped. */
export interface ResumePoint {
  /** The number of records, from the start, that are known to be stored. */
  readonly count: number;
  /** For each partition, the offset from which some of the following records may be stored. */
  readonly offsets: readonly number[] | null;
}

export interface LoadOptions extends LineFormat, EncodeOptions {
  readonly keyField?: string;
  readonly timeField?: string;
  readonly timeZone?: string;
  readonly dateOrder?: "dmy" | "mdy";
  readonly decimalMark?: "." | ",";
  readonly separator?: string;
  readonly headerLine?: number;
  readonly quoting?: "csv" | "none";
  readonly resume?: ResumePoint;
}

/** Adds the options of `LoadOptions` that only files have. */
export function withLoadOptions(command: Command): Command {
  const key = new Option("--key-field <name>", "Take each key from this column or JSON field");
  const order = new Option("--date-order <order>", "The order of day and month in 01/02/2027");
  const mark = new Option("--decimal-mark <mark>", "The decimal mark of numbers in CSV");
  const quoting = new Option("--quoting <style>", "Whether quotes enclose cells (default: csv)");
  return command
    .addOption(key.conflicts("fixedKey"))
    .option("--time-field <name>", "Take each timestamp from this column or JSON field")
    .option(
      "--time-zone <zone>",
      "The zone of times that have none, such as Europe/Paris",
      timeZone,
    )
    .addOption(order.choices(["dmy", "mdy"]))
    .addOption(mark.choices([".", ","]))
    .option("--separator <character>", "What separates the cells of CSV; \\t is a tab", separator)
    .option("--header-line <number>", "The line that names the columns of CSV", wholeNumber(1))
    .addOption(quoting.choices(["csv", "none"]))
    .option("--resume <point>", "Continue a load from the point that it printed", resumePoint);
}

function separator(text: string): string {
  if (/^[^"\r\n]$/.test(unescaped(text))) return unescaped(text);
  throw new InvalidArgumentError("Expected one character, such as ';' or '\\t'.");
}

function timeZone(text: string): string {
  const name = text.replace(/^UTC(?=[+-])/i, "").replace(/(?<=^[+-])\d(?!\d)/, "0$&");
  // Abbreviations are refused, because EST ignores summer time, and IST names three zones.
  const isClear = /\/|^(?:UTC|GMT)$|^[+-]/i.test(name);
  try {
    if (isClear)
      return new Intl.DateTimeFormat("en", { timeZone: name }).resolvedOptions().timeZone;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  throw new InvalidArgumentError("Expected a zone such as America/New_York, UTC or +01:00.");
}

const formatsByExtension: ReadonlyMap<string, InputFormat> = new Map([
  ["csv", "csv"],
  ["tsv", "csv"],
  ["json", "json"],
  ["jsonl", "json"],
  ["ndjson", "json"],
  ["txt", "text"],
  ["log", "text"],
]);

/** Returns the format that `-i` or the files' extensions choose, or ends with a usage error. */
export function inputFormatOf(
  command: Command,
  topic: string,
  paths: readonly string[],
): InputFormat {
  for (const path of paths.filter((each) => each !== "-")) {
    const word = shellQuote(path);
    if (!existsSync(path)) {
      command.error(
        `error: there is no file ${word}. ` +
          `To send text, pipe it: echo ${word} | ${cli("produce", [topic])}`,
      );
    }
    if (statSync(path).isDirectory())
      command.error(`error: ${word} is a directory. Name its files, as in ${word}/*.csv`);
  }
  const { input } = command.opts<Partial<LineFormat>>();
  if (input !== undefined || paths.length === 0) return input ?? "text";
  const formats = paths.map((path) => {
    const format = formatsByExtension.get(/\.(\w+?)(?:\.gz)?$/.exec(path.toLowerCase())?.[1] ?? "");
    if (format !== undefined) return format;
    const word = shellQuote(path);
    return command.error(
      `error: the name ${word} does not show a format. Add -i csv, json, jsonl or text. ` +
        `Save a spreadsheet as CSV first.`,
    );
  });
  if (new Set(formats).size > 1)
    command.error("error: the files have different formats. Load each format separately.");
  return formats[0] as InputFormat;
}

/** Returns the argument of `--resume`. */
export function resumeArgument({ count, offsets }: ResumePoint): string {
  return offsets === null ? `${count}` : `${count}@${offsets.join(",")}`;
}

function resumePoint(text: string): ResumePoint {
  const [, count, offsets] = /^(\d{1,15})(?:@(\d{1,15}(?:,\d{1,15})*))?$/.exec(text) ?? [];
  if (count === undefined) {
    throw new InvalidArgumentError(
      "Expected what the load printed, such as 20000 or 20000@9950,10050.",
    );
  }
  return { count: Number(count), offsets: offsets?.split(",").map(Number) ?? null };
}
