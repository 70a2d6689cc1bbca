import { isUtf8 } from "node:buffer";
import { trimValue } from "@sordini/configs";
import { readLimitedSync } from "@sordini/platform/text";
import { Properties } from "properties-file/parser";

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

/** Reads and parses a properties file. Throws PropertiesError, TextError or the system's error. */
export function readProperties(file: string): Property[] {
  return parseProperties(readPropertiesText(file), file);
}

/** Kafka reads ISO 8859-1, so that is the fallback for a file that is not valid UTF-8. */
export function readPropertiesText(file: string): string {
  const bytes = readLimitedSync(file);
  return bytes.toString(isUtf8(bytes) ? "utf8" : "latin1");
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
  try {
    // A line that has only a backslash sets nothing.
    const entries = new Properties(text)
      .getProperties()
      .filter(({ key, value }) => key + value !== "");
    return entries.map(({ key, value, startingLineNumber }) => ({
      key,
      value: trimValue(value),
      origin: "file",
      source: `${file}:${startingLineNumber}`,
    }));
  } catch {
    // The parser fails only on this escape. Its error has no line, and may quote part of a secret.
    const index = text.split(/\r\n|\n|\r/).findIndex((line) => invalidEscape.test(line));
    const source = index < 0 ? file : `${file}:${index + 1}`;
    throw new PropertiesError(`${source}: \\u needs four hex digits`);
  }
}

/** Matches a line that is not a comment, and in which `\u` is not followed by four hex digits. */
const invalidEscape = /^(?!\s*[#!])(?:[^\\]|\\.)*?\\u(?![\da-fA-F]{4})/;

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
