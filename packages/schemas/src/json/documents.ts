import { unescape } from "node:querystring";
import { quoted } from "@sordini/base";
import type { ResolvedSchema, Strictness } from "@sordini/model/schemas";
import { parseFirstJson, stringifyJson } from "../exact-json.ts";
import { SchemaError } from "../format.ts";
import { checkSyntax, type Draft, draftOf } from "./drafts.ts";
import { isRecord, listKeywords, mapKeywords, own, schemaKeywords } from "./keywords.ts";

/** A schema object, with what is needed to interpret it. */
export interface Source {
  readonly schema: unknown;
  readonly draft: Draft;
  readonly strictness: Strictness;
  /** The URI against which its references are resolved. */
  readonly base: string;
  /** Errors begin with this name of its document, such as "The JSON schema". */
  readonly label: string;
}

/** The base URI of a document without an `$id`. */
const defaultBase = "registry://schemas/";

/** Every subschema with an `$id` repeats its base URI, so URIs must be short. */
const uriLengthMax = 2_000;

const nestingKeywords = new Set([...schemaKeywords, ...listKeywords, "additionalItems"]);
const namingKeywords = new Set([...mapKeywords, "definitions", "$defs", "dependencies"]);

/** A schema and its dependencies. It resolves references among them, and never fetches one. */
export class Documents {
  readonly root: Source;
  /** The documents by the names of their references. */
  readonly #byName = new Map<string, Source>();
  /** The documents, and the subschemas that have an `$id` or an anchor. */
  readonly #byUri = new Map<string, Source>();
  /** The schema objects that have been indexed. */
  readonly #checked = new Map<unknown, Source>();

  /** Throws SchemaError if a document is invalid. */
  constructor({ schema, dependencies }: ResolvedSchema, strictness: Strictness) {
    for (const { name, schema: text } of dependencies) {
      const label = `The referenced JSON schema ${quoted(name)}`;
      const base = resolveUri(name, defaultBase) ?? defaultBase;
      this.#byName.set(name, this.#load(text, { label, base, strictness: "lenient" }));
    }
    this.root = this.#load(schema, { label: "The JSON schema", base: defaultBase, strictness });
    // The name of a reference may also be relative to the root's `$id`.
    for (const [name, source] of this.#byName) {
      const uri = resolveUri(name, this.root.base);
      if (uri !== null && !this.#byUri.has(uri)) this.#byUri.set(uri, source);
    }
  }

  /** Returns a subschema of `parent`. */
  child(schema: unknown, parent: Source): Source {
    return this.#checked.get(schema) ?? { ...parent, schema };
  }

  /** Returns the target of a `$ref`. An unknown one throws, or is `true` in a stored schema. */
  resolve(reference: string, from: Source): Source {
    const [address = "", fragment = ""] = reference.split("#");
    const uri = address === "" ? from.base : resolveUri(address, from.base);
    const document =
      this.#byName.get(address) ??
      this.#byUri.get(uri ?? "") ??
      this.#byName.get(address.replace(/^\.\//, ""));
    // Confluent's registry also looks for `$defs` under their older name.
    const olderFragment = fragment.replace(/^\/\$defs\//, "/definitions/");
    const target =
      document && (this.#follow(fragment, document) ?? this.#follow(olderFragment, document));
    if (target !== undefined) return target;
    const isMetaSchema = document === undefined && draftOf({ $schema: address }) !== null;
    if (isMetaSchema || from.strictness === "lenient") return { ...from, schema: true };
    const advice = document ? "" : "; schemas are never fetched, so add a reference of that name";
    throw new SchemaError(`${from.label} has an unknown $ref, ${quoted(reference)}${advice}`);
  }

  #load(text: string, origin: Omit<Source, "schema" | "draft">): Source {
    // JSON.parse has no depth limit, and its errors do not say where the problem is.
    const schema: unknown = JSON.parse(stringifyJson(parseFirstJson(text, origin.label)));
    const draft = draftOf(schema);
    if (draft === null && origin.strictness === "strict") {
      throw new SchemaError(
        `${origin.label} has an unknown $schema; use draft 4, 6, 7, 2019-09 or 2020-12`,
      );
    }
    const source = this.#check({ ...origin, schema, draft: draft ?? 7 });
    this.#byUri.set(origin.base, source);
    return source;
  }

  #check(source: Source): Source {
    if (source.strictness === "strict") checkSyntax(source.schema, source);
    return this.#index(source);
  }

  #index(outer: Source): Source {
    const { schema } = outer;
    if (!isRecord(schema)) return outer;
    const id = schema[outer.draft === 4 ? "id" : "$id"];
    const [address = "", idAnchor] = typeof id === "string" ? id.split("#") : [];
    const base = (address === "" ? null : resolveUri(address, outer.base)) ?? outer.base;
    const source = { ...outer, base };
    this.#checked.set(schema, source);
    if (base !== outer.base) this.#byUri.set(base, source);
    for (const anchor of [idAnchor, schema["$anchor"], schema["$dynamicAnchor"]]) {
      if (typeof anchor === "string") this.#byUri.set(`${base}#${anchor}`, source);
    }
    for (const [key, value] of Object.entries(schema)) {
      const named = namingKeywords.has(key) && isRecord(value) ? Object.values(value) : [];
      for (const child of nestingKeywords.has(key) ? [value].flat() : named) {
        const inner = { ...source, schema: child };
        // The meta-schemas of older drafts do not describe `$defs`.
        if (key === "$defs" && source.draft < 2019) this.#check(inner);
        else this.#index(inner);
      }
    }
    return source;
  }

  /** Follows an anchor or a JSON pointer (RFC 6901). */
  #follow(fragment: string, document: Source): Source | undefined {
    if (fragment === "") return document;
    if (!fragment.startsWith("/")) return this.#byUri.get(`${document.base}#${fragment}`);
    let schema = document.schema;
    for (const token of unescape(fragment).split("/").slice(1)) {
      if (typeof schema !== "object" || schema === null) return undefined;
      const key = token.replaceAll("~1", "/").replaceAll("~0", "~");
      schema = own(schema as Record<string, unknown>, key);
    }
    if (schema === undefined) return undefined;
    return this.#checked.get(schema) ?? this.#check({ ...document, schema });
  }
}

function resolveUri(address: string, base: string): string | null {
  const uri = URL.parse(address, base)?.href ?? null;
  if (uri === null || uri.length <= uriLengthMax) return uri;
  throw new SchemaError(`The URI ${quoted(uri)} is longer than ${uriLengthMax} characters`);
}
