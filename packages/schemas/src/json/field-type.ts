import type { ResolvedSchema } from "@sordini/model/schemas";
import type { FieldKind, FieldType } from "../format.ts";
import { SchemaGraph } from "./graph.ts";
import type { Keywords, SchemaNode } from "./keywords.ts";

/** Describes a schema, and the properties of an object without their own properties. */
export function jsonFieldType(schema: ResolvedSchema): FieldType {
  const graph = new SchemaGraph();
  const root = partsOf([graph.add(schema)], graph);
  const properties = root.flatMap((part) => Object.entries(part.properties ?? {}));
  if (properties.length === 0) return flatType(root);
  const fields = [...Map.groupBy(properties, ([name]) => name)].map(([name, entries]) => {
    const nodes = entries.map(([, node]) => node);
    return [name, flatType(partsOf(nodes, graph))] as const;
  });
  return { ...flatType(root), fields: new Map(fields) };
}

/** Returns the nodes, and all that they refer to or combine. */
function partsOf(nodes: readonly SchemaNode[], graph: SchemaGraph): Keywords[] {
  const parts = new Set(nodes);
  for (const part of parts) {
    if (typeof part === "boolean") continue;
    const { $ref, allOf = [], anyOf = [], oneOf = [] } = part;
    if ($ref !== undefined) parts.add(graph.target($ref));
    for (const node of [...allOf, ...anyOf, ...oneOf]) parts.add(node);
  }
  return [...parts].filter((part) => typeof part !== "boolean");
}

function flatType(parts: readonly Keywords[]): FieldType {
  const found = parts.flatMap((part) => {
    const values = part.const === undefined ? part.enum : [part.const];
    const types = part.type ?? values?.map((value) => (value === null ? "null" : typeof value));
    return (types ?? []).map((type) => kindOf(type, part));
  });
  const kinds = found.filter((kind) => kind !== null);
  return { kinds, isNullable: found.length === 0 || found.includes(null) };
}

function kindOf(type: string, part: Keywords): FieldKind | null {
  if (type === "null") return null;
  if (type === "integer" || type === "number") return "number";
  if (type !== "string") return type === "boolean" ? "boolean" : "json";
  if (part.format === "date-time") return "timestamp";
  if (part.format === "date") return "date";
  return (part.enum ?? part.const ?? part.pattern ?? part.minLength) === undefined
    ? "text"
    : "symbol";
}
