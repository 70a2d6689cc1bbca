// `--register-schema` describes the values of a load in JSON Schema. Unlike Avro and Protobuf, it
// allows any name, and keeps the digits of numbers. A later load only ever widens the schema.
import type { Schema } from "@sordini/model/schemas";
import {
  isArray,
  isObject,
  type Json,
  JsonNumber,
  parseJson,
  sortKeys,
  stringifyJson,
} from "@sordini/schemas/exact-json";
import { UserError } from "../errors.ts";

const $schema = "http://json-schema.org/draft-07/schema#";
const $comment = "Found by sordini produce --register-schema, which widens it for later files.";
const fieldsMax = 2_000;
const depthMax = 32;

const date = /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])$/;
const clock = /^T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/;

/** The keywords that are written. */
interface Keywords {
  readonly type: readonly string[];
  readonly format?: string;
  readonly items?: Keywords;
  readonly properties?: Readonly<Record<string, Keywords>>;
}

/** All that was seen at one path of the values. */
class Found {
  readonly types = new Set<string>();
  /** The format of all strings, or null if they share none. */
  format: string | null = null;
  items: Found | undefined;
  readonly properties = new Map<string, Found>();

  static from({ type, format, items, properties = {} }: Keywords): Found {
    const found = new Found();
    for (const each of type) found.types.add(each);
    found.format = format ?? null;
    found.items = items && Found.from(items);
    for (const [name, of] of Object.entries(properties)) found.properties.set(name, Found.from(of));
    return found;
  }

  /** Only a closed object can gain a property without breaking backward compatibility. */
  toJSON(): object {
    const { types, format, items, properties } = this;
    const type = [...types].filter((each) => each !== "integer" || !types.has("number")).sort();
    const object = { properties: Object.fromEntries(properties), additionalProperties: false };
    return { type, format: format ?? undefined, items, ...(types.has("object") && object) };
  }
}

/** The narrowest schema that fits the topic's earlier loads and the values that are added. */
export class FoundSchema {
  readonly #root: Found;
  #fieldCount = 0;

  constructor(root: Found = new Found()) {
    this.#root = root;
  }

  /** Returns null unless the schema is exactly as a load has registered it. */
  static of({ schema, schemaType }: Schema): FoundSchema | null {
    if (schemaType !== "JSON" || !schema.includes($comment)) return null;
    const sorted = (text: string) => stringifyJson(sortKeys(parseJson(text, "The schema")));
    try {
      const found = new FoundSchema(Found.from(JSON.parse(schema) as Keywords));
      return sorted(found.text) === sorted(schema) ? found : null;
    } catch (error) {
      // An edit has given a keyword another form.
      if (error instanceof TypeError) return null;
      throw error;
    }
  }

  get text(): string {
    return JSON.stringify({ $schema, $comment, ...this.#root.toJSON() });
  }

  /** Widens the schema for a value. Throws a UserError whose message continues "line 7". */
  add(json: string): void {
    this.#add(this.#root, parseJson(json, "has a value that"), 0);
  }

  #add(at: Found, value: Json, depth: number): void {
    if (depth > depthMax || this.#fieldCount > fieldsMax) {
      throw new UserError(
        `needs a schema with more than ${fieldsMax} fields or ${depthMax} levels. ` +
          "Load it without --register-schema.",
      );
    }
    if (isObject(value)) {
      at.types.add("object");
      for (const [name, field] of value) {
        const inner = at.properties.get(name) ?? this.#newField(at, name);
        this.#add(inner, field, depth + 1);
      }
    } else if (isArray(value)) {
      at.types.add("array");
      at.items ??= nullable();
      for (const item of value) this.#add(at.items, item, depth + 1);
    } else if (value instanceof JsonNumber) {
      const { text } = value;
      const isWhole = /^-?\d{1,19}$/.test(text);
      const isLong =
        isWhole && (text.length < 19 || BigInt.asIntN(64, BigInt(text)) === BigInt(text));
      at.types.add(isLong ? "integer" : "number");
    } else if (typeof value === "string") {
      if (!at.types.has("string")) at.format = formatOf(value);
      else if (at.format !== null && at.format !== formatOf(value)) at.format = null;
      at.types.add("string");
    } else {
      at.types.add(value === null ? "null" : "boolean");
    }
  }

  #newField(parent: Found, name: string): Found {
    this.#fieldCount++;
    return parent.properties.getOrInsert(name, nullable());
  }
}

/** Every field allows null, so that an empty cell in a later file needs no new version. */
function nullable(): Found {
  return Found.from({ type: ["null"] });
}

function formatOf(text: string): string | null {
  if (!date.test(text.slice(0, 10))) return null;
  if (text.length === 10) return "date";
  return clock.test(text.slice(10)) ? "date-time" : null;
}
