// These functions extract what the list shows of a record, even from beyond its truncated preview.
import { deadLetterPrefix } from "@sordini/model";
import { isObject, type Json, parseJson, SchemaError, stringifyJson } from "@sordini/schemas";
import type { Failure, Message } from "../model.ts";
import { truncate } from "./decode.ts";
import type { InspectedRecord } from "./record.ts";

/** A larger value is not split into fields. */
const valueLengthMax = 64 << 10;
const cellLengthMax = 80;
/** The limit for all paths and texts of one record. */
const cellsLengthMax = 4_000;
const cellOverhead = 8;
const depthMax = 3;

/**
 * Returns the first fields of a value that is an object, and those named in `columns`, which are
 * empty if the value lacks them. Numbers keep all of their digits.
 */
export function cellsOf(
  record: InspectedRecord,
  columns: readonly string[],
): Pick<Message, "cells" | "hasMoreCells"> {
  const value = parseValue(record);
  if (!isObject(value) || value.size === 0) return {};
  const cells: [string, string][] = [];
  const wanted = new Set(columns);
  let length = 0;
  for (const [path, leaf] of leavesOf(value, [])) {
    const isWanted = wanted.delete(path);
    if (length > cellsLengthMax && !isWanted) continue;
    const text = shorten(cellText(leaf), cellLengthMax);
    length += path.length + text.length + cellOverhead;
    if (length <= cellsLengthMax || isWanted) cells.push([path, text]);
  }
  if (length <= cellsLengthMax) return { cells };
  const absent = Array.from(wanted, (path) => [path, ""] as const);
  return { cells: [...cells, ...absent], hasMoreCells: true };
}

/** A string keeps its quotes if it would look like another value without them, as "5" would. */
function cellText(leaf: Json): string {
  const isPlain = typeof leaf === "string" && !/^$|^[\s"[{]|\s$/.test(leaf) && !literal.test(leaf);
  return isPlain ? leaf : stringifyJson(leaf);
}

const literal = /^(?:true|false|null|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)$/;

function parseValue(record: InspectedRecord): Json {
  if ((record.view.value?.length ?? 0) > valueLengthMax) return null;
  const field = record.field("value", valueLengthMax);
  if (field === null || field.isTruncated || field.problem !== undefined) return null;
  if (field.format === "text" || field.format === "hex") return null;
  try {
    return parseJson(field.text, "The value");
  } catch (error) {
    // A value that is nested too deeply is shown as a whole.
    if (error instanceof SchemaError) return null;
    throw error;
  }
}

function* leavesOf(value: Json, path: readonly string[]): Generator<[string, Json]> {
  if (!isObject(value) || value.size === 0 || path.length === depthMax) {
    yield [path.join("."), value];
    return;
  }
  for (const [name, child] of value) yield* leavesOf(child, [...path, name]);
}

const sordini = {
  error: "error",
  message: "message",
  stack: "stack",
  step: "node",
  topic: "topic",
  group: "group",
  attempts: "attempts",
};
const shareGroup = {
  message: "message",
  topic: "topic",
  group: "group",
  attempts: "delivery.count",
};
const connect = {
  error: "exception.class.name",
  message: "exception.message",
  stack: "exception.stacktrace",
  step: "stage",
  topic: "topic",
};
const spring = {
  error: "exception-fqcn",
  message: "exception-message",
  stack: "exception-stacktrace",
  topic: "original-topic",
  group: "original-consumer-group",
};

/** The headers of Sordini, share groups (KIP-1191), Connect (KIP-298) and Spring, by prefix. */
const conventions: readonly (readonly [string, Partial<Failure>])[] = [
  [deadLetterPrefix, sordini],
  ["__dlq.errors.", shareGroup],
  ["__connect.errors.", connect],
  ["kafka_dlt-", spring],
  ["kafka_", spring],
];

/** Returns why a dead letter has failed, or undefined for any other record. */
export function failureOf(
  { headers }: InspectedRecord,
  lengthsMax: { readonly text: number; readonly stack: number },
): Failure | undefined {
  for (const [prefix, names] of conventions) {
    const read = (name: string | undefined, lengthMax = lengthsMax.text): string => {
      const bytes = name && headers.findLast(({ key }) => key === prefix + name)?.value;
      return bytes ? shorten(utf8.decode(bytes.subarray(0, 4 * lengthMax)), lengthMax) : "";
    };
    const [error, message, topic] = [read(names.error), read(names.message), read(names.topic)];
    if (!error && !message && !topic) continue;
    return {
      error,
      message,
      topic,
      step: read(names.step),
      group: read(names.group),
      attempts: read(names.attempts),
      stack: read(names.stack, lengthsMax.stack),
    };
  }
  return undefined;
}

const utf8 = new TextDecoder();

function shorten(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${truncate(text, lengthMax)}…` : text;
}
