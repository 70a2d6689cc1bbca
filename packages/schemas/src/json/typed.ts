import { isUtf8 } from "node:buffer";
import type { ResolvedSchema } from "@sordini/model/schemas";
import { parseDate, parseInstant, parseScaled } from "../avro/logical-types.ts";
import {
  isArray,
  isObject,
  type Json,
  JsonNumber,
  parseJson,
  stringifyJson,
} from "../exact-json.ts";
import { SchemaError } from "../format.ts";
import {
  fieldKindsOf,
  finerThanMicros,
  fitLong,
  hasLoneSurrogate,
  itemBytes,
  noteProblem,
  type ReadNotes,
  type Shape,
  ShapeBudget,
  type Typed,
  type TypedCodec,
} from "../typed.ts";
import { SchemaGraph } from "./graph.ts";
import { isRecord, type Keywords, type SchemaNode } from "./keywords.ts";

type Reader = Typed<Json | undefined>;

interface Scope {
  readonly graph: SchemaGraph;
  readonly budget: ShapeBudget;
  readonly parents: readonly SchemaNode[];
}

/** Reads JSON into the types that its schema declares. It does not validate the rest. */
export function typedJson(schema: ResolvedSchema): TypedCodec {
  const graph = new SchemaGraph();
  const root = graph.add(schema);
  const { shape, read } = readerOf([root], { graph, budget: new ShapeBudget(), parents: [] });
  const message = { name: null, isExpected: true, shape };
  return {
    messages: [message],
    read(payload, notes) {
      if (hasLoneSurrogate(Buffer.from(payload).toString("latin1"))) {
        throw new SchemaError("A string has half of a surrogate pair");
      }
      return { message, value: read(parsePayload(payload), notes) };
    },
  };
}

/** Throws SchemaError if the payload is not JSON in UTF-8. */
export function parsePayload(payload: Uint8Array): Json {
  if (!isUtf8(payload)) throw new SchemaError("The data is not JSON, because it is not UTF-8");
  return parseJson(new TextDecoder().decode(payload), "The data");
}

/** Returns the reader of a value that these nodes describe together. */
function readerOf(nodes: readonly SchemaNode[], at: Scope): Reader {
  const parts = partsOf(nodes, at.graph);
  const types = new Set(parts.flatMap(typesOf));
  const isNullable = types.delete("null") || types.size === 0;
  if (types.has("number")) types.delete("integer");
  const [only, ...others] = types;
  if (only === undefined || others.length > 0) {
    const fieldKinds = [...types].flatMap((type) => fieldKindsOf(scalarReader(type, parts).shape));
    return { ...anyJson, shape: { kind: "json", isNullable, fieldKinds } };
  }
  const isNested = only === "array" || only === "object";
  const { shape, read } = isNested ? nestedReader(only, parts, at) : scalarReader(only, parts);
  return { shape: { ...shape, isNullable }, read };
}

/** Returns the nodes, and all that they refer to or combine, in the order of the text. */
function partsOf(nodes: readonly SchemaNode[], graph: SchemaGraph): Keywords[] {
  const parts = new Set<Keywords>();
  for (let left = nodes.toReversed(), part = left.pop(); part !== undefined; part = left.pop()) {
    if (typeof part === "boolean" || parts.has(part)) continue;
    parts.add(part);
    const { $ref, allOf = [], anyOf = [], oneOf = [] } = part;
    for (const node of [...allOf, ...anyOf, ...oneOf].reverse()) left.push(node);
    if ($ref !== undefined) left.push(graph.target($ref));
  }
  return [...parts];
}

/** Returns the types that a part declares or implies. */
function typesOf(part: Keywords): readonly string[] {
  if (part.type !== undefined) return part.type;
  if (part.properties !== undefined) return ["object"];
  return (part.const === undefined ? (part.enum ?? []) : [part.const]).map((value) => {
    if (value === null) return "null";
    return Number.isInteger(value) ? "integer" : typeof value;
  });
}

function scalarReader(type: string, parts: readonly Keywords[]): Reader {
  if (type === "integer") return checked({ kind: "long" }, readInteger);
  if (type === "number") return checked({ kind: "double" }, readDouble);
  if (type === "string") return stringReader(parts.filter((part) => typesOf(part).includes(type)));
  if (type !== "boolean") return anyJson;
  return checked({ kind: "boolean" }, (json) => (typeof json === "boolean" ? json : undefined));
}

function nestedReader(type: "array" | "object", parts: readonly Keywords[], at: Scope): Reader {
  // A value may share a part with its parent. Only one that shares all of them contains itself.
  const own = parts.find((part) => typesOf(part).includes(type) && !at.parents.includes(part));
  if (own === undefined) return anyJson;
  const inner = { ...at, parents: [...at.parents, own] };
  const admits = (fieldCount: number) => at.budget.admits(own, fieldCount, at.parents);
  if (type === "array") {
    const items = parts.flatMap((part) => part.items ?? []);
    const isTuple = parts.some((part) => part.prefixItems !== undefined);
    return !isTuple && admits(1) ? listOf(readerOf(items, inner)) : anyJson;
  }
  const properties = parts.flatMap((part) => Object.entries(part.properties ?? {}));
  const byName = Map.groupBy(properties, ([name]) => name);
  if (admits(byName.size)) {
    const fields = Array.from(byName, ([name, entries]) => {
      const nodes = entries.map(([, node]) => node);
      return { name, ...readerOf(nodes, inner) };
    });
    return recordOf(fields);
  }
  const values = parts.flatMap((part) => part.additionalProperties || []);
  const isMap = byName.size === 0 && values.some(isRecord) && admits(1);
  return isMap ? mapOf(readerOf(values, inner)) : anyJson;
}

/** `convert` returns undefined for a value of another type. */
function checked(shape: Shape, convert: (json: Json, notes: ReadNotes) => unknown): Reader {
  return {
    shape,
    read(json, notes) {
      if (json === null || json === undefined) return null;
      return convert(json, notes) ?? noteProblem(notes, `a value is not a valid ${shape.kind}`);
    },
  };
}

const anyJson = checked({ kind: "json" }, stringifyJson);

function readInteger(json: Json, notes: ReadNotes): bigint | null {
  const value = json instanceof JsonNumber && parseScaled(json.text, { precision: 19, scale: 0 });
  return typeof value === "bigint" ? fitLong(value, notes) : null;
}

function readDouble(json: Json, notes: ReadNotes): number | null {
  if (!(json instanceof JsonNumber)) return null;
  const value = Number(json.text);
  if (!Number.isFinite(value)) return null;
  const isExact = `${value}` === json.text || digitsOf(`${value}`) === digitsOf(json.text);
  if (!isExact) noteProblem(notes, "a number has more digits than a double");
  return value;
}

/** Returns the significant digits of a number. */
function digitsOf(text: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(text.replace(/e.*|\./gi, ""))?.[0] ?? "";
}

function stringReader(parts: readonly Keywords[]): Reader {
  const has = (format: string) => parts.every((part) => part.format === format);
  const ofText = (shape: Shape, parse: (text: string, notes: ReadNotes) => unknown) =>
    checked(shape, (json, notes) => (typeof json === "string" ? parse(json, notes) : undefined));
  if (has("date")) return ofText({ kind: "date" }, parseDate);
  if (has("date-time")) return ofText({ kind: "timestamp" }, readTimestamp);
  const isFree = parts.some(
    (part) => (part.enum ?? part.const ?? part.pattern ?? part.minLength) === undefined,
  );
  return ofText({ kind: "string", fieldKinds: [isFree ? "text" : "symbol"] }, (text) => text);
}

function readTimestamp(text: string, notes: ReadNotes): bigint | undefined {
  const time = parseInstant(text);
  if (time?.isExact === false) noteProblem(notes, finerThanMicros);
  return time?.micros;
}

function listOf({ shape, read }: Reader): Reader {
  return checked({ kind: "list", item: shape }, (json, notes) => {
    if (!isArray(json)) return undefined;
    notes.extraBytes += json.length * itemBytes;
    return json.map((item) => read(item, notes));
  });
}

function mapOf({ shape, read }: Reader): Reader {
  return checked({ kind: "map", item: shape }, (json, notes) => {
    if (!isObject(json)) return undefined;
    notes.extraBytes += json.size * itemBytes;
    return Array.from(json, ([key, item]) => ({ key, value: read(item, notes) }));
  });
}

function recordOf(fields: readonly (Reader & { name: string })[]): Reader {
  const declared = new Set(fields.map(({ name }) => name));
  const shapes = fields.map(({ name, shape }) => [name, shape] as const);
  return checked({ kind: "record", fields: shapes }, (json, notes) => {
    if (!isObject(json)) return undefined;
    if (![...json.keys()].every((name) => declared.has(name))) {
      noteProblem(notes, "it has a field that its schema does not declare");
    }
    return fields.map(({ name, read }) => read(json.get(name), notes));
  });
}
