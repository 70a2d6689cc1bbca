import { trimValue } from "@sordini/configs";

/** One `key=value`, from a properties file, the environment or the command line. */
export interface Property {
  readonly key: string;
  readonly value: string;
  /** If a config provider has supplied the value, messages show this text in its place. */
  readonly unresolvedValue?: string;
  readonly origin: "file" | "environment" | "override";
  /** The location for error messages: "server.properties:12", "KAFKA_LISTENERS" or "--override". */
  readonly source: string;
}

export class PropertiesError extends Error {
  override readonly name = "PropertiesError";
}

/**
 * Parses the format of `java.util.Properties`. A line is `key=value`, `key: value` or `key value`.
 * Comments start with `#` or `!`, a trailing backslash continues a line, and escapes such as
 * `\uXXXX` are decoded. Values are trimmed, as in Kafka, and a byte order mark is skipped. Throws a
 * PropertiesError for an invalid escape, or for a NUL character, which indicates UTF-16.
 */
export function parseProperties(text: string, file: string): Property[] {
  if (text.includes("\0")) {
    throw new PropertiesError(`${file} is not a UTF-8 text file. Save it as UTF-8.`);
  }
  const properties: Property[] = [];
  const lines = text
    .replace(/^\uFEFF/, "")
    .split(/\r\n|\n|\r/)
    .map((line) => line.replace(/^[ \t\f]+/, ""));
  for (let index = 0; index < lines.length; index++) {
    const source = `${file}:${index + 1}`;
    let line = lines[index] as string;
    if (line.startsWith("#") || line.startsWith("!")) continue;
    while (endsWithOddBackslashes(line)) {
      index++;
      line = line.slice(0, -1) + (lines[index] ?? "");
    }
    if (line === "") continue;
    const { rawKey, rawValue } = splitLine(line);
    const value = trimValue(unescape(rawValue, source));
    properties.push({ key: unescape(rawKey, source), value, origin: "file", source });
  }
  return properties;
}

/**
 * Returns the text of a properties file that `parseProperties` and Java read as these settings.
 * Backslashes, as in Windows paths, are escaped. So is everything but printable ASCII, because Java
 * reads such a file as Latin-1.
 */
export function formatProperties(settings: Readonly<Record<string, string>>): string {
  return Object.entries(settings)
    .map(([key, value]) => `${escape(key).replace(/[=: #!]/g, "\\$&")}=${escape(value)}\n`)
    .join("");
}

function escape(text: string): string {
  return text
    .replaceAll("\\", "\\\\")
    .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function endsWithOddBackslashes(line: string): boolean {
  const backslashes = /\\*$/.exec(line)?.[0].length ?? 0;
  return backslashes % 2 === 1;
}

function splitLine(line: string): { rawKey: string; rawValue: string } {
  const match = /^((?:\\.|[^\\=: \t\f])*)[ \t\f]*[=:]?[ \t\f]*(.*)$/s.exec(line);
  return { rawKey: match?.[1] ?? line, rawValue: match?.[2] ?? "" };
}

const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", f: "\f" };

function unescape(text: string, source: string): string {
  return text.replace(/\\(u[0-9a-fA-F]{4}|.)/gs, (_, escaped: string) => {
    if (escaped === "u") throw new PropertiesError(`${source}: \\u needs four hex digits`);
    if (escaped.length === 5) return String.fromCharCode(Number.parseInt(escaped.slice(1), 16));
    return escapes[escaped] ?? escaped;
  });
}
