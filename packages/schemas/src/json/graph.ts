import { bounded } from "@sordini/base";
import type { ResolvedSchema, Strictness } from "@sordini/model/schemas";
import type { ValidateFunction } from "ajv";
import { Ajv2020 } from "ajv/dist/2020.js";
import { nestingDepthMax, SchemaError } from "../format.ts";
import { Documents, type Source } from "./documents.ts";
import { keywordsOf, upgradeKeywords } from "./drafts.ts";
import { checkKeyword } from "./keyword-types.ts";
import {
  inPlaceSubschemas,
  isRecord,
  type Keywords,
  listKeywords,
  mapKeywords,
  schemaKeywords,
  type SchemaNode,
  valueKeywords,
} from "./keywords.ts";
import { checkPattern, compilePattern } from "./patterns.ts";

/**
 * Holds translated schemas and the targets of their references. Ajv sees only these translations,
 * so it never resolves a client's URI, and its own keywords, such as `$async`, have no effect.
 */
export class SchemaGraph {
  readonly #definitions = new Map<string, SchemaNode>();
  #ajv: Ajv2020 | null = null;

  /** Translates a schema and returns its root. Throws SchemaError if it is invalid. */
  add(schema: ResolvedSchema, strictness: Strictness = "lenient"): SchemaNode {
    const documents = new Documents(schema, strictness);
    const firstKey = this.#definitions.size;
    const targets = new Map<unknown, { key: string; source: Source }>();
    const define = (source: Source): string => {
      const key = targets.get(source.schema)?.key ?? `definition-${firstKey + targets.size}`;
      targets.set(source.schema, { key, source });
      return key;
    };
    const rootKey = define(documents.root);
    // Translating a target may add more targets, which this loop then reaches.
    for (const { key, source } of targets.values()) {
      this.#definitions.set(key, translate(source, { documents, define }));
    }
    if (strictness === "strict") this.#checkLoops();
    this.#ajv = null;
    return this.target(rootKey);
  }

  /** Throws SchemaError if the validation of a value might never end. */
  #checkLoops(): void {
    const finished = new Set<SchemaNode>();
    for (const node of this.#definitions.values()) this.#checkProgress(node, finished, 0);
  }

  target(reference: string): SchemaNode {
    return this.#definitions.get(reference) as SchemaNode;
  }

  /** Compiles a node on its first use. */
  validator(node: SchemaNode): ValidateFunction {
    this.#ajv ??= this.#createAjv();
    return this.#ajv.compile(node);
  }

  #createAjv(): Ajv2020 {
    this.#checkLoops();
    const regExp = Object.assign((source: string) => compilePattern(source), { code: "pattern" });
    const ajv = new Ajv2020({
      strict: false,
      logger: false,
      meta: false,
      validateSchema: false,
      validateFormats: false,
      ownProperties: true,
      inlineRefs: false,
      // Otherwise the generated code nests once for each property, and overflows the stack.
      allErrors: true,
      multipleOfPrecision: 9,
      code: { regExp, optimize: false },
    });
    for (const [key, node] of this.#definitions) ajv.addSchema(node, key);
    return ajv;
  }

  /** Refuses a cycle of references that never descends into the value, such as `{"$ref": "#"}`. */
  #checkProgress(node: SchemaNode, finished: Set<SchemaNode>, depth: number): void {
    if (typeof node === "boolean" || finished.has(node)) return;
    if (depth > nestingDepthMax) {
      throw new SchemaError(
        `The JSON schema has a loop of $refs, or a chain of more than ${nestingDepthMax}`,
      );
    }
    const children = inPlaceSubschemas(node);
    if (node.$ref !== undefined) children.push(this.target(node.$ref));
    for (const child of children) this.#checkProgress(child, finished, depth + 1);
    finished.add(node);
  }
}

interface Translation {
  readonly documents: Documents;
  /** Returns the key under which a reference's target will be defined. */
  readonly define: (target: Source) => string;
}

function translate(source: Source, translation: Translation): SchemaNode {
  if (source.strictness === "default") checkKeywords(source);
  if (!isRecord(source.schema)) return source.schema !== false;
  const { documents, define } = translation;
  const strictness =
    hasIgnoredKeywords(source) && source.strictness === "default" ? "lenient" : source.strictness;
  const child = (schema: unknown) =>
    translate({ ...documents.child(schema, source), strictness }, translation);
  if (source.draft >= 2019 && strictness !== "lenient") {
    // In these drafts, Confluent's registry also loads the definitions that nothing uses.
    const definitions = [source.schema["$defs"], source.schema["definitions"]].filter(isRecord);
    for (const schema of definitions.flatMap(Object.values))
      define(documents.child(schema, source));
  }
  const node: Record<string, unknown> = {};
  for (const [key, value] of upgradeKeywords(source.schema, source.draft)) {
    if (valueKeywords.includes(key)) node[key] = value;
    else if (schemaKeywords.includes(key)) node[key] = child(value);
    else if (listKeywords.includes(key)) node[key] = (value as unknown[]).map(child);
    else if (mapKeywords.includes(key)) {
      const entries = Object.entries(value as object);
      node[key] = Object.fromEntries(entries.map(([name, schema]) => [name, child(schema)]));
    } else if (["$ref", "$recursiveRef", "$dynamicRef"].includes(key)) {
      // A dynamic reference is bound like a static one, so another document cannot extend it.
      node["$ref"] = define(documents.resolve(String(value), source));
    }
  }
  const { pattern, patternProperties = {} } = node as Keywords;
  if (pattern !== undefined) checkPattern(pattern, strictness);
  for (const key of Object.keys(patternProperties)) checkPattern(key, strictness);
  return simplify(node);
}

function checkKeywords(source: Source): void {
  const { schema, draft, label } = source;
  if (typeof schema === "boolean" || hasIgnoredKeywords(source)) return;
  if (!isRecord(schema))
    throw new SchemaError(`${label} is invalid: it must be an object or a boolean`);
  for (const [key, value] of keywordsOf(schema, draft)) {
    const expected = checkKeyword(key, value, draft);
    if (expected === null) continue;
    const found = bounded(JSON.stringify(value));
    throw new SchemaError(`${label} is invalid: "${key}" is ${found}, but must be ${expected}`);
  }
}

/** Before draft 2019-09, Confluent's registry does not read the keywords next to a `$ref`. */
function hasIgnoredKeywords({ schema, draft }: Source): boolean {
  return draft < 2019 && isRecord(schema) && typeof schema["$ref"] === "string";
}

/** Replaces keywords with simpler ones that are equivalent. */
function simplify(node: Keywords): SchemaNode {
  if (Object.keys(node).length === 0) return true;
  if (node.not === true || node.enum?.length === 0) return false;
  const { unevaluatedProperties, ...rest } = node;
  if (unevaluatedProperties === undefined || node.$ref !== undefined) return node;
  if (inPlaceSubschemas(node).length > 0) return node;
  return { additionalProperties: unevaluatedProperties, ...rest };
}
