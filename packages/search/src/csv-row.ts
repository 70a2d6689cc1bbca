import { isUtf8 } from "node:buffer";
import { isObject, type Json, stringifyJson } from "@sordini/schemas";
import type { CsvRow } from "./csv.ts";
import { tryParseJson } from "./json.ts";
import { bufferOf, type Part, partOf, type SearchedRecord } from "./record.ts";

/** Splits a record into the texts of its cells. The row keeps no reference to the record. */
export function csvRowOf(record: SearchedRecord, topic: string | null = null): CsvRow {
  const key = contentOf(partOf(record, "key"));
  const value = contentOf(partOf(record, "value"));
  const object = isObject(value?.json) ? value.json : null;
  const fields: [string, string][] = [];
  object?.forEach((json, name) => fields.push([name, stringifyJson(json)]));
  const headers = record.headers.map(({ key: name, value: bytes }) => {
    if (bytes === null || isUtf8(bytes))
      return { name, value: bytes && bufferOf(bytes).toString() };
    return { name, valueBase64: bufferOf(bytes).toString("base64") };
  });
  return {
    topic,
    partition: record.partition,
    offset: record.offset,
    timestampMs: record.timestampMs,
    key: key?.text ?? null,
    keyFormat: key?.format ?? null,
    fields,
    value: object === null ? (value?.text ?? null) : null,
    valueFormat: value?.format ?? "tombstone",
    headers: headers.length === 0 ? null : JSON.stringify(headers),
  };
}

function contentOf(part: Part | null): (Part & { readonly json?: Json }) | null {
  if (part === null || part.format === "text" || part.format === "integer") return part;
  const { format, text } = part;
  // DuckDB casts this form to a BLOB, and a spreadsheet cannot take it for a number.
  if (format === "binary") return { format, text: text.replaceAll(/../g, "\\x$&") };
  const json = tryParseJson(text);
  if (json === undefined) return { format: "text", text };
  return { format, text: typeof json === "string" ? json : text, json };
}
