// Every command that Sordini prints for copying is built here, so that no name can become code.

import { utf8Encode } from "./utf8.ts";

/** A command line that is safe to paste into bash or zsh. Only this module can make one. */
export type CliCommand = string & { readonly isQuoted: true };

type Value = string | number;

/** True adds a switch, an array repeats the flag, and false, null or undefined omits it. */
export type CliFlags = Readonly<
  Record<string, Value | readonly Value[] | boolean | null | undefined>
>;

/**
 * Returns a `sordini` command. `words` must be a literal; operands and flags may be hostile.
 * Flags among the operands keep their position.
 *
 * @example cli("topic create", [name], { partitions: 3, config: ["cleanup.policy=compact"] })
 * @example cli("config set", [{ group }, "share.auto.offset.reset=earliest"])
 */
export function cli(
  words: string,
  operands: readonly (Value | CliFlags)[] = [],
  flags: CliFlags = {},
): CliCommand {
  const all = [...operands, flags];
  const values = all.filter((each) => typeof each !== "object");
  // An operand that starts with a dash would be parsed as a flag, unless it follows "--".
  const ordered = values.some(looksLikeFlag)
    ? [...all.filter((each) => typeof each === "object"), "--", ...values]
    : all;
  const rest = ordered.map((each) =>
    typeof each === "object" ? cliFlags(each) : shellQuote(String(each)),
  );
  return ["sordini", words, ...rest].filter((each) => each !== "").join(" ") as CliCommand;
}

/** Returns flags that the user should add to a command. A name of one letter gets one dash. */
export function cliFlags(flags: CliFlags): string {
  return Object.entries(flags)
    .flatMap(([name, value]) => formatFlag(name, value))
    .join(" ");
}

/** Returns a pipeline that writes each text and a line break to the command's standard input. */
export function withInput(text: string | readonly string[], command: CliCommand): CliCommand {
  return `printf '%s\\n' ${[text].flat().map(shellQuote).join(" ")} | ${command}` as CliCommand;
}

/** Returns a pipeline of two commands. */
export function pipe(first: CliCommand, second: CliCommand): CliCommand {
  return `${first} | ${second}` as CliCommand;
}

/** Returns a command that reads its standard input from a file. */
export function fromFile(path: string, command: CliCommand): CliCommand {
  return `${command} < ${shellQuote(path)}` as CliCommand;
}

// A terminal acts on control characters even within quotes, and invisible characters could make a
// command look like another one. A web page and a one-line error would merge repeated spaces.
const invisible = /\p{C}|[^\S ]|(?<= ) /u;
const escaped = new RegExp(`${invisible.source}|['\\\\!]`, "gu");

/** Quotes text so that a shell passes it on as one argument. Only a NUL changes, to `\0`. */
export function shellQuote(text: string): string {
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text)) return text;
  if (!invisible.test(text)) return `'${text.replaceAll("'", "'\\''")}'`;
  return `$'${text.replaceAll(escaped, escapeCharacter)}'`;
}

function escapeCharacter(character: string): string {
  if (character === "\n") return "\\n";
  // Bash would end the argument at a NUL, and the rest could be the name of something else.
  if (character === "\0") return "\\\\0";
  const bytes = utf8Encode(character);
  return Array.from(bytes, (byte) => `\\x${byte.toString(16).padStart(2, "0")}`).join("");
}

function formatFlag(name: string, value: CliFlags[string]): string[] {
  const isShort = name.length === 1;
  const flag = isShort ? `-${name}` : `--${name}`;
  if (value === true) return [flag];
  if (value === false || value === null || value === undefined) return [];
  const joiner = isShort ? "" : "=";
  return [value]
    .flat()
    .map((each) => `${flag}${looksLikeFlag(each) ? joiner : " "}${shellQuote(String(each))}`);
}

function looksLikeFlag(value: Value): boolean {
  return value !== "-" && String(value).startsWith("-");
}
