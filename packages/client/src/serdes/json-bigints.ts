// JSON.stringify writes a bigint only with a replacer or JSON.rawJSON, and either makes it several
// times as slow. So each bigint becomes a marked string, whose mark and quotes are then removed.
// Strings are built with `join`, because V8 is slower to encode the linked pieces that `+` returns.
import { randomBytes } from "node:crypto";
import { isStackOverflow } from "@sordini/schemas/format";

type Members = Record<string | number, unknown>;

/** It is random and never leaves this module, so no string of an application can contain it. */
const mark = randomBytes(15).toString("base64url");

/** Like JSON.stringify, but writes a bigint as an integer. */
export function stringifyWithBigints(value: unknown): string {
  try {
    const text = JSON.stringify(marked(value, ""));
    // JSON.stringify returns undefined for a value that JSON omits.
    return text && withoutMarks(text);
  } catch (error) {
    // If the value is circular, this throws an error that names the properties of the cycle.
    if (isStackOverflow(error)) JSON.stringify(value, withoutBigint);
    throw error;
  }
}

function withoutMarks(text: string): string {
  const pieces: string[] = [];
  let position = 0;
  for (let start = text.indexOf(mark); start >= 0; start = text.indexOf(mark, position)) {
    const end = text.indexOf('"', start + mark.length);
    pieces.push(text.slice(position, start - 1), text.slice(start + mark.length, end));
    position = end + 1;
  }
  pieces.push(text.slice(position));
  return pieces.join("");
}

function withoutBigint(_key: string, item: unknown): unknown {
  return typeof item === "bigint" ? null : item;
}

/** Returns the value that JSON.stringify gets in place of the member `key`. */
function marked(value: unknown, key: string | number): unknown {
  if (typeof value === "string" || typeof value === "number") return value;
  const convert = (value as Members | null | undefined)?.toJSON;
  if (typeof convert !== "function") return markedContent(value);
  const converted: unknown = convert.call(value, String(key));
  // Some applications define a BigInt.prototype.toJSON that rounds.
  const isRounded = typeof value === "bigint" && typeof converted === "number";
  const content = markedContent(isRounded ? value : converted);
  // JSON.stringify calls only one `toJSON`, so it must not call that of the content.
  return typeof content === "string" ? content : { toJSON: () => content };
}

/** Copies only the objects and arrays that change. */
function markedContent(value: unknown): unknown {
  if (typeof value === "bigint") return [mark, String(value)].join("");
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    let items: unknown[] | undefined;
    for (let index = 0; index < value.length; index++) {
      const item: unknown = value[index];
      const replaced = marked(item, index);
      if (replaced !== item) (items ??= [...value])[index] = replaced;
    }
    return items ?? value;
  }
  let copy: Members | undefined;
  for (const key in value) {
    if (!Object.prototype.hasOwnProperty.call(value, key)) continue;
    const member = (value as Members)[key];
    const replaced = marked(member, key);
    // Because the copy has all keys as its own, even `__proto__` is safe to assign.
    if (replaced !== member) (copy ??= { ...value })[key] = replaced;
  }
  return copy ?? value;
}
