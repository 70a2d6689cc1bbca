import type { ResolvedSchema, SchemaType } from "@sordini/model/schemas";
import { loadFormat, type SchemaCodec, type SchemaFormat, withoutDeadline } from "@sordini/schemas";
import type { Side } from "../model.ts";

/** A schema's id, or its guid. */
export type SchemaKey = number | string;

/** In a registry with contexts, one id can mean different schemas in a topic's keys and values. */
export interface SchemaUse {
  readonly side: Side;
  readonly key: SchemaKey;
  /** A dead letter's original topic, if that is to select the context. */
  readonly origin?: string | undefined;
}

/** Returns the key of a schema in the `SchemaLookups` of its side. */
export function lookupKeyOf({ key, origin }: SchemaUse): SchemaKey {
  return origin === undefined ? key : `${key} ${origin}`;
}

export interface KnownSchema {
  readonly id: number;
  readonly resolved: ResolvedSchema;
}

export type SchemaLookup = KnownSchema | { readonly problem: string };

/**
 * What the registry has told the requesting user. Every call carries these, so that the worker
 * never decodes with a schema that only another user may read.
 */
export type SchemaLookups = Readonly<Record<Side, ReadonlyMap<SchemaKey, SchemaLookup>>>;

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
  readonly missing: SchemaUse[] = [];
  readonly #lookups: SchemaLookups;
  readonly #formats: ReadonlyMap<SchemaType, SchemaFormat>;
  readonly #found = {
    key: new Map<SchemaKey, FoundCodec | Error>(),
    value: new Map<SchemaKey, FoundCodec | Error>(),
  };

  static async load(lookups: SchemaLookups): Promise<Codecs> {
    const formats = new Map<SchemaType, SchemaFormat>();
    for (const lookup of [...lookups.key.values(), ...lookups.value.values()]) {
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

  /**
   * Returns the codec, or an error that says why there is none. If the record's own topic gives the
   * id no schema, the original topic that `originOf` returns may do so.
   */
  find(key: SchemaKey, side: Side, originOf?: () => string | null): FoundCodec | Error {
    const found = this.#find({ side, key });
    const origin = found instanceof Error && found !== notLookedUp ? originOf?.() : null;
    return origin ? this.#find({ side, key, origin }) : found;
  }

  #find(use: SchemaUse): FoundCodec | Error {
    const { side } = use;
    const key = lookupKeyOf(use);
    const known = this.#found[side].get(key);
    if (known !== undefined) return known;
    const lookup = this.#lookups[side].get(key);
    let found: FoundCodec | Error = notLookedUp;
    if (lookup === undefined) this.missing.push(use);
    else found = "problem" in lookup ? new Error(lookup.problem) : this.#compile(lookup);
    this.#found[side].set(key, found);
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
