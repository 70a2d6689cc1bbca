// Makes one record of each document of JSON files.
import { isObject, type Json, parseJson, stringifyJson } from "@sordini/schemas/exact-json";
import { messageOf, UserError } from "../errors.ts";
import { isConsumedRecord } from "../records/line-formats.ts";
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
import { DateColumn, TimeZone } from "./times.ts";

/** Returns the source for `-i json`. */
export function jsonSource(source: SourceOptions): Source {
  const { options, types } = source;
  const { keyField, timeField, fixedKey, header: headers, partition } = options;
  const dates = new DateColumn({ isDeclared: true });
  const zone = new TimeZone(options.timeZone);
  const keyIn = fieldReader(keyField, (json) => keyOf(json, types.key));
  const timeIn = fieldReader(timeField, (json, { input, line }) => {
    const text = json.startsWith('"') ? (JSON.parse(json) as string).trim() : json;
    // Only the dates so far can show the order, because JSON is read only once.
    dates.observe({ input, line, text });
    const order = options.dateOrder ?? dates.order;
    if (order === null && dates.ambiguous !== null) {
      const advice = "Add --date-order dmy or mdy.";
      throw new UserError(`${shown(text)} can start with the day or month. ${advice}`);
    }
    return Date.parse(zone.instantOf(dates.read(text, order ?? "dmy")));
  });
  return {
    notes: [],
    async read(input: Input, visit: Visitor) {
      for await (const documents of documentGroups(input)) {
        for (const document of documents) {
          const parsed = parse(document, source);
          const key = keyIn === null ? fixedKey : keyIn(document, parsed);
          const timestampMs = timeIn?.(document, parsed);
          const value = compact(document.text);
          visit({ key, value, headers, timestampMs, partition }, document.line);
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

/** Returns a function that converts a field's exact JSON. The name may be a path, as in a.id. */
function fieldReader<T>(
  name: string | undefined,
  convert: (json: string, document: Document) => T,
) {
  if (name === undefined) return null;
  const steps = name.split(".");
  return (document: Document, value: unknown): T => {
    try {
      const path: string[] = [];
      let field = value;
      for (const step of steps.length > 1 && namesIn(value).includes(name) ? [name] : steps) {
        const names = namesIn(field);
        const found = findName(step, names);
        if (found === undefined) {
          const others = names.length > 0 ? `, only ${listed(names)}` : "";
          throw new UserError(`there is no such field${others}`);
        }
        path.push(found);
        field = (field as Record<string, unknown>)[found];
      }
      const isExact = typeof field === "string" || Number.isSafeInteger(field);
      if (isExact) return convert(JSON.stringify(field), document);
      // JSON.parse may have rounded a number.
      const descend = (json: Json, step: string): Json =>
        isObject(json) ? (json.get(step) ?? null) : null;
      const exact = path.reduce(descend, parseJson(document.text, "The value"));
      return convert(stringifyJson(exact), document);
    } catch (error) {
      throw document.input.errorAt(document.line, `, field ${shown(name)}: ${messageOf(error)}`);
    }
  };
}

function namesIn(value: unknown): string[] {
  return typeof value === "object" && value !== null ? Object.keys(value) : [];
}
