// JSON.parse rounds 64-bit numbers, reorders keys that look like integers, and has no depth limit.
// This parser keeps numbers as text and objects as Maps, so no key can reach a prototype either.
import { nestingDepthMax, SchemaError } from "./format.ts";

export type Json = null | boolean | string | JsonNumber | readonly Json[] | JsonObject;
export type JsonObject = ReadonlyMap<string, Json>;

export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof Map;
}

export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/** The `cause` of a syntax error. */
export interface JsonFault {
  readonly expected: string;
  readonly position: number;
}

/** Throws SchemaError if the text is not JSON. Errors begin with `label`, such as "The value". */
export function parseJson(text: string, label: string): Json {
  return new JsonParser(text, label).parse();
}

const flatString = String.raw`"[ !#-[\]-\uffff]*"`;
const flatNumber = String.raw`-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?`;
const flatMember = `${flatString}:(?:${flatString}|${flatNumber}|true|false|null)`;
/** Most records are flat objects without escapes or spaces. Matching one allocates nothing. */
const flatObject = new RegExp(String.raw`^\{${flatMember}(?:,${flatMember})*\}$`);
/** The pattern's stack grows with the number of members. */
const flatLengthMax = 10_000;

/** Returns whether text is JSON of any depth. It is much faster than `parseJson`. */
export function isJson(text: string): boolean {
  if (text.length <= flatLengthMax && flatObject.test(text)) return true;
  // An exception is slow, so most other text is recognized by its first character.
  if (!/^\s*(?:[[{"\d-]|true|false|null)/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Replaces Java's comments with spaces, so that errors still name the right position. */
export function withoutComments(text: string): string {
  const stringOrComment = /"[^"\\]*(?:\\.[^"\\]*)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
  return text.replace(stringOrComment, (token) =>
    token.startsWith('"') ? token : " ".repeat(token.length),
  );
}

/** Like `parseJson`, but ignores any text after the first value, as Java's Jackson does. */
export function parseFirstJson(text: string, label: string): Json {
  return new JsonParser(text, label).parseFirst();
}

/** Returns JSON text without white space. */
export function stringifyJson(value: Json): string {
  if (value instanceof JsonNumber) return value.text;
  if (isArray(value)) return `[${value.map(stringifyJson).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const members = [...value].map(([key, item]) => `${JSON.stringify(key)}:${stringifyJson(item)}`);
  return `{${members.join(",")}}`;
}

/** Returns a copy in which the keys of all objects are sorted. */
export function sortKeys<T extends Json>(value: T): T;
export function sortKeys(value: Json): Json {
  if (isArray(value)) return value.map((item) => sortKeys(item));
  if (!isObject(value)) return value;
  const entries = [...value].sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map(entries.map(([key, item]) => [key, sortKeys(item)]));
}

const whiteSpace = /[ \t\n\r]*/y;
/** A string without escapes and control characters. */
const plainString = /"[ !#-[\]-\uffff]*"/y;
const literal = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

class JsonParser {
  readonly #text: string;
  readonly #label: string;
  #position = 0;

  constructor(text: string, label: string) {
    this.#text = text;
    this.#label = label;
  }

  parseFirst(): Json {
    return this.#value(0);
  }

  parse(): Json {
    const value = this.parseFirst();
    if (this.#peek() !== undefined) throw this.#expected("the end of the text");
    return value;
  }

  #value(depth: number): Json {
    if (depth > nestingDepthMax) {
      throw new SchemaError(`${this.#label} is nested more than ${nestingDepthMax} levels deep`);
    }
    if (this.#peek() === '"') return this.#string();
    if (this.#skip("[")) {
      const items: Json[] = [];
      this.#list("]", () => items.push(this.#value(depth + 1)));
      return items;
    }
    if (this.#skip("{")) {
      const members = new Map<string, Json>();
      this.#list("}", () => members.set(this.#key(), this.#value(depth + 1)));
      return members;
    }
    const text = this.#match(literal);
    if (text === "") throw this.#expected("a value");
    if (text === "null") return null;
    return text === "true" || text === "false" ? text === "true" : new JsonNumber(text);
  }

  #list(end: string, readItem: () => void): void {
    if (this.#skip(end)) return;
    do readItem();
    while (this.#skip(","));
    if (!this.#skip(end)) throw this.#expected(`"," or "${end}"`);
  }

  #key(): string {
    if (this.#peek() !== '"') throw this.#expected("a key in double quotes");
    const key = this.#string();
    if (!this.#skip(":")) throw this.#expected('":"');
    return key;
  }

  #string(): string {
    const plain = this.#match(plainString);
    if (plain !== "") return plain.slice(1, -1);
    const text = this.#text;
    let end = this.#position + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === "\\" ? 2 : 1;
    try {
      const value = JSON.parse(text.slice(this.#position, end + 1)) as string;
      this.#position = end + 1;
      return value;
    } catch {
      throw this.#expected("a terminated string with valid escapes");
    }
  }

  #skip(character: string): boolean {
    if (this.#peek() !== character) return false;
    this.#position++;
    return true;
  }

  #peek(): string | undefined {
    if (this.#text.charCodeAt(this.#position) <= 0x20) this.#match(whiteSpace);
    return this.#text[this.#position];
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#position;
    if (!pattern.test(this.#text)) return "";
    const text = this.#text.slice(this.#position, pattern.lastIndex);
    this.#position = pattern.lastIndex;
    return text;
  }

  #expected(what: string): SchemaError {
    return new SchemaError(
      `${this.#label} is not valid JSON: expected ${what} at position ${this.#position}`,
      { cause: { expected: what, position: this.#position } satisfies JsonFault },
    );
  }
}
