import { isUtf8 } from "node:buffer";
import { isObject, type Json, stringifyJson } from "@sordini/schemas";
import type { CsvRow } from "./csv.ts";
import { tryParseJson } from "./json.ts";
import { bufferOf, type Part, partOf, type SearchedRecord } from "./record.ts";

/** Splits a record into the texts of its cells. The row keeps no reference to the record. */
export function csvRowOf(record: SearchedRecord, topic: string | null = null): CsvRow {
  const key = contentOf(partOf(record, "key"));
  const part = partOf(record, "value");
  const flat = part?.format === "json" ? flatFieldsOf(part.text) : null;
  const value = flat === null ? contentOf(part) : (part as Content);
  const json = value?.json;
  const fields = isObject(json)
    ? Array.from(json, ([name, field]) => [name, stringifyJson(field)] as const)
    : flat;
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
    fields: fields ?? [],
    value: fields === null ? (value?.text ?? null) : null,
    valueFormat: value?.format ?? "tombstone",
    headers: headers.length === 0 ? null : JSON.stringify(headers),
  };
}

const unescaped = /[ !#-[\]-\uffff]*/.source;
const scalar = `"${unescaped}"|${/-?(?:0|[1-9]\d*)(?:\.\d+)?|true|false|null/.source}`;
const flatField = new RegExp(` ?"(${unescaped})": ?(${scalar})(?:,(?!$)|\\}$)`, "y");

/** A faster way for the usual object, which has neither nesting nor escapes. Otherwise null. */
function flatFieldsOf(json: string): CsvRow["fields"] | null {
  const fields: [string, string][] = [];
  flatField.lastIndex = 1;
  do {
    const match = flatField.exec(json);
    if (match === null || json[0] !== "{") return null;
    fields.push([match[1] as string, match[2] as string]);
  } while (flatField.lastIndex < json.length);
  return fields;
}

type Content = Part & { readonly json?: Json };

function contentOf(part: Part | null): Content | null {
  if (part === null || part.format === "text" || part.format === "integer") return part;
  const { format, text } = part;
  // DuckDB casts this form to a BLOB, and a spreadsheet cannot take it for a number.
  if (format === "binary") return { format, text: text.replaceAll(/../g, "\\x$&") };
  const json = tryParseJson(text);
  if (json === undefined) return { format: "text", text };
  return { format, text: typeof json === "string" ? json : text, json };
}
