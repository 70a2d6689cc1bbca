// Confluent's registry compares how two schemas are written, not the values that they accept. To
// it, each subschema has one kind. Keywords of several kinds form an implicit `allOf`, and a list
// of types forms an implicit `anyOf`.
import type { ResolvedSchema } from "@sordini/model/schemas";
import { Documents, type Source } from "../documents.ts";
import { upgradeKeywords } from "../drafts.ts";
import { isRecord } from "../keywords.ts";

export interface Shape {
  /** A type's name, "any", "none", "enum", "const", "not", "if", "allOf", "anyOf" or "oneOf". */
  readonly kind: string;
  /** The keywords of the whole schema object, as draft 2020-12 spells them. */
  readonly keywords: ReadonlyMap<string, unknown>;
  /** The branches of an `allOf`, an `anyOf` or a `oneOf`. Other kinds have none. */
  readonly branches?: readonly Shape[];
  /** For an implicit `allOf`, the schema object whose keywords it groups. */
  readonly splitFrom?: unknown;
  /** Returns the shape of a subschema in `keywords`. */
  readonly child: (schema: unknown) => Shape;
}

/** The keywords that imply a kind, even if `type` does not name it. */
const keywordsByKind = Object.entries({
  enum: ["enum"],
  const: ["const"],
  not: ["not"],
  if: ["if", "then", "else"],
  string: ["minLength", "maxLength", "pattern", "format"],
  number: ["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"],
  array: [
    "items",
    "prefixItems",
    "unevaluatedItems",
    "minItems",
    "maxItems",
    "uniqueItems",
    "contains",
  ],
  object: [
    "properties",
    "patternProperties",
    "additionalProperties",
    "unevaluatedProperties",
    "propertyNames",
    "required",
    "minProperties",
    "maxProperties",
    "dependentRequired",
    "dependentSchemas",
  ],
});

/** Returns the shape of a schema's root. The shapes of subschemas are built on first use. */
export function rootShapeOf(schema: ResolvedSchema): Shape {
  const documents = new Documents(schema, "lenient");
  return new Shapes(documents).of(documents.root);
}

class Shapes {
  readonly #documents: Documents;
  readonly #known = new Map<unknown, Shape>();

  constructor(documents: Documents) {
    this.#documents = documents;
  }

  of(source: Source): Shape {
    const { schema, draft } = source;
    const known = this.#known.get(schema);
    if (known !== undefined) return known;
    const keywords = upgradeKeywords(isRecord(schema) ? schema : {}, draft);
    if (draft >= 2019) keywords.delete("format");
    if (draft >= 2019 && keywords.has("contains"))
      keywords.set("minContains", keywords.get("minContains") ?? 1);
    const child = (inner: unknown) => this.of(this.#documents.child(inner, source));
    const plain = { kind: schema === false ? "none" : "any", keywords, child };
    // This entry ends a cycle of references that never descends into the value.
    this.#known.set(schema, plain);
    const branches = this.#partsOf(plain, source);
    const shape =
      branches.length > 1
        ? { ...plain, kind: "allOf", branches, splitFrom: schema }
        : (branches[0] ?? plain);
    this.#known.set(schema, shape);
    return shape;
  }

  #partsOf(plain: Shape, source: Source): Shape[] {
    const { keywords, child } = plain;
    const parts: Shape[] = [];
    const reference = keywords.get("$ref");
    if (typeof reference === "string") {
      parts.push(this.of(this.#documents.resolve(reference, source)));
      if (source.draft < 2019) return parts;
    }
    const types = [...new Set(keywords.get("type") as string[] | undefined)];
    const typed = types.map((kind) => ({ ...plain, kind }));
    const isList = isRecord(source.schema) && Array.isArray(source.schema["type"]);
    parts.push(...(isList ? [{ ...plain, kind: "anyOf", branches: typed }] : typed));
    for (const [kind, keys] of keywordsByKind) {
      const isNamed = types.includes(kind) || (kind === "number" && types.includes("integer"));
      if (!isNamed && keys.some((key) => keywords.has(key))) parts.push({ ...plain, kind });
    }
    for (const kind of ["allOf", "anyOf", "oneOf"].filter((key) => keywords.has(key))) {
      const listed = keywords.get(kind) as unknown[];
      const distinct = new Map(listed.map((branch) => [JSON.stringify(branch), branch]));
      const branches = [...distinct.values()].flatMap((branch) => {
        const shape = child(branch);
        // In the newer drafts, each part of an implicit `allOf` counts as a branch of its own.
        const isSplit = source.draft >= 2019 && shape.splitFrom === branch;
        return isSplit ? (shape.branches ?? []) : shape;
      });
      parts.push({ ...plain, kind, branches });
    }
    return parts;
  }
}
