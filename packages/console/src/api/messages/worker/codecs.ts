import type { ResolvedSchema, SchemaType } from "@sordini/model/schemas";
import { loadFormat, type SchemaCodec, type SchemaFormat, withoutDeadline } from "@sordini/schemas";

/** A schema's id, or its guid. */
export type SchemaKey = number | string;

export interface KnownSchema {
  readonly id: number;
  readonly resolved: ResolvedSchema;
}

/**
 * What the registry has told the requesting user. Every call carries these, so that the worker
 * never decodes with a schema that only another user may read.
 */
export type SchemaLookups = ReadonlyMap<SchemaKey, KnownSchema | { readonly problem: string }>;

export interface FoundCodec {
  readonly id: number;
  readonly schemaType: SchemaType;
  readonly codec: SchemaCodec;
}

/** The compiled codecs of recent calls, by the whole text of their schemas. */
const compiled = new Map<string, SchemaCodec>();
const compiledMax = 32;

/** The codecs of one call. */
export class Codecs {
  /** The schemas that records have named, but that the caller has not looked up. */
  readonly missing = new Set<SchemaKey>();
  readonly #lookups: SchemaLookups;
  readonly #formats: ReadonlyMap<SchemaType, SchemaFormat>;
  readonly #found = new Map<SchemaKey, FoundCodec | Error>();

  static async load(lookups: SchemaLookups): Promise<Codecs> {
    const formats = new Map<SchemaType, SchemaFormat>();
    for (const lookup of lookups.values()) {
      if ("problem" in lookup || formats.has(lookup.resolved.schemaType)) continue;
      const { schemaType } = lookup.resolved;
      formats.set(schemaType, await withoutDeadline(() => loadFormat(schemaType)));
    }
    return new Codecs(lookups, formats);
  }

  private constructor(lookups: SchemaLookups, formats: ReadonlyMap<SchemaType, SchemaFormat>) {
    this.#lookups = lookups;
    this.#formats = formats;
  }

  /** Returns the codec, or an error that says why there is none. */
  find(key: SchemaKey): FoundCodec | Error {
    const known = this.#found.get(key);
    if (known !== undefined) return known;
    const lookup = this.#lookups.get(key);
    if (lookup === undefined) {
      this.missing.add(key);
      return notLookedUp;
    }
    const found = "problem" in lookup ? new Error(lookup.problem) : this.#compile(lookup);
    this.#found.set(key, found);
    return found;
  }

  #compile({ id, resolved }: KnownSchema): FoundCodec | Error {
    const { schemaType } = resolved;
    const text = JSON.stringify(resolved);
    try {
      const format = this.#formats.get(schemaType) as SchemaFormat;
      const codec = compiled.get(text) ?? format.codec(resolved);
      if (!compiled.has(text) && compiled.size === compiledMax) compiled.clear();
      compiled.set(text, codec);
      return { id, schemaType, codec };
    } catch (error) {
      return new Error(`Schema ${id} cannot be used: ${(error as Error).message}`);
    }
  }
}

const notLookedUp = new Error(
  "Its schema was not looked up, because these records name too many schemas.",
);
