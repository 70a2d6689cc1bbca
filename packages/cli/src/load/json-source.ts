// Makes one record of each document of JSON files.
import { isObject, type Json, parseJson, stringifyJson } from "@sordini/schemas/exact-json";
import { messageOf, UserError } from "../errors.ts";
import { isConsumedRecord } from "../records/line-formats.ts";
import { Column, conversionsOf } from "./columns.ts";
import { type Input, shown } from "./input.ts";
import { compact, type Document, documentGroups, parseDocument } from "./json.ts";
import {
  findName,
  keyOf,
  listed,
  type Source,
  type SourceOptions,
  type Visitor,
} from "./source.ts";

/** With a time field, it reads all files once, to find the order of day and month. */
export async function jsonSource(source: SourceOptions): Promise<Source> {
  const { keyField, timeField, fixedKey, header: headers, partition } = source.options;
  const times = new Column(timeField ?? "", { kinds: ["timestamp"], isNullable: false }, true);
  for (const input of timeField === undefined ? [] : source.inputs) {
    for await (const documents of documentGroups(input)) {
      for (const document of documents) {
        const text = readField(
          document,
          { value: parse(document, source), name: times.name },
          textOf,
        );
        times.observe({ input, line: document.line, text });
      }
    }
  }
  const conversion = conversionsOf([times], source.options).get(times);
  const toKey = (json: string) => keyOf(json, source.types.key);
  const toTimestampMs = (json: string) => conversion?.toTimestampMs(textOf(json));
  return {
    notes: [],
    async read(input: Input, visit: Visitor) {
      for await (const documents of documentGroups(input)) {
        for (const document of documents) {
          const value = parse(document, source);
          const key =
            keyField === undefined
              ? fixedKey
              : readField(document, { value, name: keyField }, toKey);
          const timestampMs =
            timeField === undefined
              ? undefined
              : readField(document, { value, name: timeField }, toTimestampMs);
          visit(
            { key, value: compact(document.text), headers, timestampMs, partition },
            document.line,
          );
        }
      }
    },
  };
}

function parse(document: Document, { isFormatChosen }: SourceOptions): unknown {
  const value = parseDocument(document);
  if (isFormatChosen || !isConsumedRecord(value)) return value;
  throw document.input.errorAt(
    document.line,
    "looks like the output of `consume -o jsonl`. " +
      "Add -i jsonl to restore such records, or -i json to send each line as a value.",
  );
}

/** Passes the exact JSON of a field to `convert`. The name may be a path, such as rider.id. */
function readField<T>(
  document: Document,
  { value, name }: { readonly value: unknown; readonly name: string },
  convert: (json: string) => T,
): T {
  try {
    const path: string[] = [];
    let field = value;
    for (const step of name.includes(".") && !namesIn(value).includes(name)
      ? name.split(".")
      : [name]) {
      const names = namesIn(field);
      const found = findName(step, names);
      if (found === undefined) {
        throw new UserError(
          `there is no such field${names.length > 0 ? `, only ${listed(names)}` : ""}`,
        );
      }
      path.push(found);
      field = (field as Record<string, unknown>)[found];
    }
    if (typeof field === "string" || Number.isSafeInteger(field))
      return convert(JSON.stringify(field));
    // JSON.parse may have rounded a number.
    const descend = (json: Json, step: string): Json =>
      isObject(json) ? (json.get(step) ?? null) : null;
    return convert(stringifyJson(path.reduce(descend, parseJson(document.text, "The value"))));
  } catch (error) {
    throw document.input.errorAt(document.line, `, field ${shown(name)}: ${messageOf(error)}`);
  }
}

function namesIn(value: unknown): string[] {
  return typeof value === "object" && value !== null ? Object.keys(value) : [];
}

function textOf(json: string): string {
  return json.startsWith('"') ? (JSON.parse(json) as string).trim() : json;
}
