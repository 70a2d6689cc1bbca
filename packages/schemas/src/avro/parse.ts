// Parses schemas as in the "Schema Declaration" section of the Avro specification.
import { quoted } from "@sordini/base";
import type { ResolvedSchema, Strictness } from "@sordini/model/schemas";
import {
  isArray,
  isObject,
  type Json,
  JsonNumber,
  type JsonObject,
  parseJson,
  withoutComments,
} from "../exact-json.ts";
import { describePath, joinPath } from "../field-path.ts";
import { SchemaError } from "../format.ts";
import { hasJsonTypeOf, unquotedDefault } from "./defaults.ts";
import { hasValidDefault } from "./encode.ts";
import {
  type AvroType,
  branchName,
  type EnumType,
  type Field,
  type FixedType,
  type NamedType,
  namespaceOf,
  primitiveKinds,
  type RecordType,
  typeNameKey,
} from "./types.ts";

export interface ParsedAvro {
  readonly json: Json;
  readonly type: AvroType;
  /** The full names of the types that the schema's dependencies define. */
  readonly imported: ReadonlySet<string>;
  /** False if only Java could parse `json`, for example because it defines a type twice. */
  readonly isPortable: boolean;
}

/** The state of the text that is being parsed. */
interface Document {
  readonly strictness: Strictness;
  /** The types that are used but not defined yet, with their first use. */
  readonly undefinedTypes: Map<string, Scope>;
  /** The checks that need all types to be complete. */
  readonly finalChecks: (() => void)[];
  isPortable: boolean;
}

interface Scope {
  readonly types: Map<string, NamedType>;
  readonly document: Document;
  readonly namespace: string;
  /** Errors name the document by its `label`, and the field by its `path`. */
  readonly label: string;
  readonly path: string;
}

const namePattern = /^[A-Za-z_]\w*$/;

/** Every full name repeats its namespace, so the length of both is bounded. */
const nameLengthMax = 1_000;

/** Throws SchemaError if the schema or one of its dependencies is invalid. */
export function parseAvro(
  { schema, dependencies }: ResolvedSchema,
  strictness: Strictness = "lenient",
): ParsedAvro {
  const types = new Map<string, NamedType>();
  // Two references may give different names to the same schema.
  const namesByText = new Map(dependencies.map(({ name, schema }) => [schema, name]));
  for (const [text, name] of namesByText) {
    const label = `The referenced Avro schema ${quoted(name)}`;
    parseDocument(text, { types, label }, "lenient");
  }
  const imported = new Set(types.keys());
  return { ...parseDocument(schema, { types, label: "The Avro schema" }, strictness), imported };
}

function parseDocument(
  text: string,
  outer: Pick<Scope, "types" | "label">,
  strictness: Strictness,
) {
  const document: Document = {
    strictness,
    undefinedTypes: new Map(),
    finalChecks: [],
    isPortable: true,
  };
  const json = parseJson(withoutComments(text), outer.label);
  const type = parseType(json, { ...outer, document, namespace: "", path: "" });
  const [unknown] = document.undefinedTypes;
  if (unknown !== undefined) {
    const [name, scope] = unknown;
    throw invalid(scope, `the type ${quoted(name)} is unknown; define it, or add a reference`);
  }
  for (const check of document.finalChecks) check();
  return { json, type, isPortable: document.isPortable };
}

function parseType(json: Json | undefined, scope: Scope): AvroType {
  if (isArray(json)) return parseUnion(json, scope);
  const object = typeof json === "string" ? new Map([["type", json]]) : json;
  const kind = isObject(object) ? object.get("type") : undefined;
  if (!isObject(object) || typeof kind !== "string") {
    throw invalid(scope, 'expected a type name, a union, or an object whose "type" is a string');
  }
  const primitive = primitiveKinds.find((name) => name === kind);
  if (primitive !== undefined) return { kind: primitive, attributes: without(object, []) };
  if (typeof json === "string") return lookUp(kind, scope);
  switch (kind) {
    case "array": {
      const items = parseType(required(object, "items", scope), scope);
      return { kind, items, attributes: without(object, ["items"]) };
    }
    case "map": {
      const values = parseType(required(object, "values", scope), scope);
      return { kind, values, attributes: without(object, ["values"]) };
    }
    case "record":
    case "error":
      return parseRecord(object, scope);
    case "enum":
      return define(parseEnum(object, scope), scope);
    case "fixed":
      return define(parseFixed(object, scope), scope);
    default:
      return lookUp(kind, scope);
  }
}

function parseUnion(json: readonly Json[], scope: Scope): AvroType {
  const branches = json.map((branch) => parseType(branch, scope));
  if (branches.some(({ kind }) => kind === "union")) {
    throw invalid(scope, "a union cannot directly contain another union");
  }
  checkUnique(branches.map(branchName), "union branch", scope);
  return { kind: "union", branches };
}

function parseRecord(object: JsonObject, scope: Scope): RecordType {
  const fields = new Map<string, Field>();
  const named = parseNamed(object, ["fields"], scope);
  // The record is defined before its fields, which may refer to it.
  const record = define({ kind: "record", ...named, fields }, scope);
  const list = object.get("fields");
  if (!isArray(list) || !list.every(isObject)) {
    throw invalid(scope, `the record ${quoted(record.name)} needs "fields", an array of objects`);
  }
  const inner = { ...scope, namespace: namespaceOf(record.name) };
  for (const field of list.map((item) => parseField(item, inner))) {
    if (fields.has(field.name)) {
      throw invalid(scope, `the field ${quoted(field.name)} appears twice`);
    }
    fields.set(field.name, field);
  }
  return record;
}

function parseField(object: JsonObject, outer: Scope): Field {
  const name = checkName(required(object, "name", outer), outer);
  const scope = { ...outer, path: joinPath(outer.path, name) };
  const type = parseType(required(object, "type", scope), scope);
  const field = {
    name,
    aliases: strings(object.get("aliases") ?? [], "aliases", scope),
    type,
    default: unquotedDefault(type, object.get("default")),
    attributes: without(object, ["name", "aliases", "default"]),
  };
  if (field.default !== object.get("default")) scope.document.isPortable = false;
  if (isValidated(scope)) scope.document.finalChecks.push(() => checkField(field, scope));
  return field;
}

function checkField(field: Field, scope: Scope): void {
  const order = field.attributes.get("order") ?? "ignore";
  if (typeof order !== "string" || !/^(ascending|descending|ignore)$/i.test(order)) {
    throw invalid(scope, '"order" must be ascending, descending or ignore');
  }
  if (field.default === undefined) return;
  const isStrict = scope.document.strictness === "strict";
  if (hasJsonTypeOf(field.type, field.default) && (!isStrict || hasValidDefault(field))) return;
  throw invalid(scope, `the default is not a value of the type ${quoted(signatureOf(field.type))}`);
}

function parseEnum(object: JsonObject, scope: Scope): EnumType {
  const named = parseNamed(object, ["symbols", "default"], scope);
  const symbols = strings(required(object, "symbols", scope), "symbols", scope);
  for (const symbol of symbols) checkName(symbol, scope);
  checkUnique(symbols, "symbol", scope);
  const declared = object.get("default");
  const fallback = symbols.find((symbol) => symbol === declared);
  if (typeof declared === "string" && fallback === undefined && isValidated(scope)) {
    throw invalid(scope, `the default of the enum ${quoted(named.name)} is not one of its symbols`);
  }
  return { kind: "enum", ...named, symbols, default: fallback };
}

function parseFixed(object: JsonObject, scope: Scope): FixedType {
  const named = parseNamed(object, ["size"], scope);
  const size = required(object, "size", scope);
  if (!(size instanceof JsonNumber) || !/^\d{1,9}$/.test(size.text)) {
    throw invalid(scope, `the "size" of ${quoted(named.name)} must be a number of bytes`);
  }
  return { kind: "fixed", ...named, size: Number(size.text) };
}

function parseNamed(object: JsonObject, ownKeys: readonly string[], scope: Scope) {
  const declared = required(object, "name", scope);
  if (typeof declared !== "string") throw invalid(scope, '"name" must be a string');
  const namespace = object.get("namespace");
  const name = qualify(declared, typeof namespace === "string" ? namespace : scope.namespace);
  const aliases = strings(object.get("aliases") ?? [], "aliases", scope);
  for (const fullName of [name, ...aliases]) checkFullName(fullName, scope);
  return {
    name,
    aliases: aliases.map((alias) => qualify(alias, namespaceOf(name))),
    attributes: without(object, ["name", "namespace", "aliases", ...ownKeys]),
  };
}

/** Like Avro 1.12, this accepts a second definition of a type if it matches the first. */
function define<T extends NamedType>(type: T, scope: Scope): T {
  const { types, document } = scope;
  const conflict = () =>
    invalid(scope, `the type ${quoted(type.name)} is already defined differently`);
  if (primitiveKinds.some((kind) => kind === type.name)) throw conflict();
  const earlier = types.get(type.name);
  if (earlier === undefined) {
    types.set(type.name, type);
    return type;
  }
  document.isPortable = false;
  if (document.undefinedTypes.delete(type.name)) return Object.assign(earlier, type);
  document.finalChecks.push(() => {
    if (definitionOf(earlier) !== definitionOf(type)) throw conflict();
  });
  return type;
}

/** Summarizes the parts of a definition that decide how values are encoded. */
function definitionOf(type: NamedType): string {
  if (type.kind === "enum") return `enum ${type.symbols.join()}`;
  if (type.kind === "fixed") return `fixed ${type.size}`;
  return JSON.stringify([...type.fields].map(([name, field]) => [name, signatureOf(field.type)]));
}

function signatureOf(type: AvroType): string {
  if (type.kind === "array") return `array<${signatureOf(type.items)}>`;
  if (type.kind === "map") return `map<${signatureOf(type.values)}>`;
  return type.kind === "union" ? type.branches.map(signatureOf).join(" or ") : branchName(type);
}

/** For a type that is not defined yet, this returns an object that `define` completes. */
function lookUp(written: string, scope: Scope): NamedType {
  const name = qualify(written, scope.namespace);
  const type = scope.types.get(name) ?? scope.types.get(written);
  if (type !== undefined) return type;
  const incomplete = { name } as NamedType;
  scope.types.set(name, incomplete);
  scope.document.undefinedTypes.set(name, scope);
  return incomplete;
}

function isValidated({ document }: Scope): boolean {
  return document.strictness !== "lenient";
}

function checkFullName(name: string, scope: Scope): void {
  checkName(name.slice(name.lastIndexOf(".") + 1), scope);
  const namespace = namespaceOf(name);
  const isRegular =
    namespace === "" || namespace.split(".").every((part) => namePattern.test(part));
  if (namespace.length <= nameLengthMax && (isRegular || !isValidated(scope))) return;
  throw invalid(scope, `the namespace of ${quoted(name)} must be names separated by dots`);
}

/** A name with a dot is a full name. A leading dot selects the empty namespace. */
function qualify(name: string, namespace: string): string {
  if (name.includes(".")) return name.replace(/^\./, "");
  return namespace === "" ? name : `${namespace}.${name}`;
}

function checkName(name: Json, scope: Scope): string {
  if (typeof name !== "string") throw invalid(scope, '"name" must be a string');
  const isAllowed = isValidated(scope) ? namePattern.test(name) : name !== typeNameKey;
  if (isAllowed && name.length <= nameLengthMax) return name;
  throw invalid(
    scope,
    `the name ${quoted(name)} must be 1 to 1000 ASCII letters, digits or "_", with no digit first`,
  );
}

function checkUnique(names: readonly string[], what: string, scope: Scope): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw invalid(scope, `the ${what} ${quoted(name)} appears twice`);
    seen.add(name);
  }
}

function required(object: JsonObject, key: string, scope: Scope): Json {
  const value = object.get(key);
  if (value === undefined) throw invalid(scope, `the attribute "${key}" is missing`);
  return value;
}

function strings(json: Json, key: string, scope: Scope): readonly string[] {
  if (isArray(json) && json.every((item) => typeof item === "string")) return json;
  throw invalid(scope, `"${key}" must be an array of strings`);
}

function without(object: JsonObject, keys: readonly string[]): JsonObject {
  return new Map([...object].filter(([key]) => key !== "type" && !keys.includes(key)));
}

function invalid({ label, path }: Scope, reason: string): SchemaError {
  return new SchemaError(`${label} is invalid at ${describePath(path)}: ${reason}`);
}
