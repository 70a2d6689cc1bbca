import { isUtf8 } from "node:buffer";
import type { ResolvedSchema } from "@sordini/model/schemas";
import { parseDate, parseScaled, parseTimestampMicros } from "../avro/logical-types.ts";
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
  fitLong,
  hasLoneSurrogate,
  itemBytes,
  misfit,
  type ReadNotes,
  type Shape,
  ShapeBudget,
  type Typed,
  type TypedCodec,
} from "../typed.ts";
import { SchemaGraph } from "./graph.ts";
import { isRecord, type Keywords, type SchemaNode } from "./keywords.ts";

type Reader = Typed<Json | undefined>;

interface Position {
  readonly graph: SchemaGraph;
  readonly budget: ShapeBudget;
  readonly parents: readonly SchemaNode[];
}

/** Reads JSON into the types that its schema declares. It does not validate the rest. */
export function typedJson(schema: ResolvedSchema): TypedCodec {
  const graph = new SchemaGraph();
  const root = graph.add(schema);
  const { shape, read } = readerOf(root, { graph, budget: new ShapeBudget(), parents: [] });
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

function readerOf(node: SchemaNode, at: Position): Reader {
  if (typeof node === "boolean") return anyJson;
  const { properties = {}, items = true, additionalProperties = true } = node;
  const inner = { ...at, parents: [...at.parents, node] };
  const admits = (fieldCount: number) => at.budget.admits(node, fieldCount, at.parents);
  switch (typeOf(node)) {
    case "boolean":
      return checked({ kind: "boolean" }, (json) => (typeof json === "boolean" ? json : undefined));
    case "integer":
      return checked({ kind: "long" }, readInteger);
    case "number":
      return checked({ kind: "double" }, readDouble);
    case "string":
      return stringReader(node.format);
    case "array":
      return node.prefixItems === undefined && admits(1) ? listOf(readerOf(items, inner)) : anyJson;
    case "object": {
      const entries = Object.entries(properties);
      if (admits(entries.length)) {
        return recordOf(entries.map(([name, each]) => ({ name, ...readerOf(each, inner) })));
      }
      const isMap = entries.length === 0 && isRecord(additionalProperties) && admits(1);
      return isMap ? mapOf(readerOf(additionalProperties, inner)) : anyJson;
    }
    default: {
      const only = onlyBranch(node, at.graph);
      return only !== undefined && admits(1) ? readerOf(only, inner) : anyJson;
    }
  }
}

/** Returns the one type, besides null, that a node allows. */
function typeOf(node: Keywords): string | undefined {
  if (node.type === undefined && node.properties !== undefined) return "object";
  const symbols = node.enum?.filter((symbol) => symbol !== null).map((symbol) => typeof symbol);
  const types = new Set(node.type ?? symbols);
  types.delete("null");
  return types.size === 1 ? [...types][0] : undefined;
}

/** Returns what a reference, or a choice between null and one other schema, stands for. */
function onlyBranch(node: Keywords, graph: SchemaGraph): SchemaNode | undefined {
  if (node.$ref !== undefined) return graph.target(node.$ref);
  const branches = (node.oneOf ?? node.anyOf ?? node.allOf ?? []).filter(
    (branch) => typeof branch === "boolean" || branch.type?.join() !== "null",
  );
  return branches.length === 1 ? branches[0] : undefined;
}

/** `convert` returns undefined for a value of another type. */
function checked(shape: Shape, convert: (json: Json, notes: ReadNotes) => unknown): Reader {
  return {
    shape,
    read(json, notes) {
      if (json === null || json === undefined) return null;
      return convert(json, notes) ?? misfit(notes, `a value is not a valid ${shape.kind}`);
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
  if (!isExact) misfit(notes, "a number has more digits than a double");
  return value;
}

/** Returns the significant digits of a number. */
function digitsOf(text: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(text.replace(/e.*|\./gi, ""))?.[0] ?? "";
}

function stringReader(format: string | undefined): Reader {
  const ofText = (shape: Shape, parse: (text: string) => unknown) =>
    checked(shape, (json) => (typeof json === "string" ? parse(json) : undefined));
  if (format === "date") return ofText({ kind: "date" }, parseDate);
  if (format === "date-time") return ofText({ kind: "timestamp" }, parseTimestampMicros);
  return ofText({ kind: "string" }, (text) => text);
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
      misfit(notes, "it has a field that its schema does not declare");
    }
    return fields.map(({ name, read }) => read(json.get(name), notes));
  });
}
