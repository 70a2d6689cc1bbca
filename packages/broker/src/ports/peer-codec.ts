import { bounded, hasTooManyJsonValues, joinBytes, utf8Decode, utf8Encode } from "@sordini/base";
import * as v from "valibot";

// The body of a peer call is one line of JSON, followed by the value's byte arrays in order. For
// example, `{ batch: Uint8Array.of(7, 8) }` becomes `{"batch":{"$bytes":2}}`, a newline, 7 and 8.

const newline = 0x0a;

/** Encodes a request or a response. */
export function encodeBody(value: unknown): Uint8Array {
  const arrays: Uint8Array[] = [];
  const json = JSON.stringify(detach(value, arrays));
  const line = utf8Encode(`${json}\n`);
  return arrays.length === 0 ? line : joinBytes([line, ...arrays]);
}

/** Decodes and validates a body with at most `valuesMax` values, or says what is wrong with it. */
export function decodeBody<T>(
  body: Uint8Array,
  schema: v.GenericSchema<unknown, T>,
  valuesMax = Infinity,
): { readonly output: T } | string {
  const end = body.indexOf(newline);
  if (end < 0) return "it has no line of JSON";
  const json = utf8Decode(body.subarray(0, end));
  if (json.length > valuesMax && hasTooManyJsonValues(json, valuesMax)) {
    return `it has more than ${valuesMax} values`;
  }
  let value: unknown;
  try {
    value = attach(JSON.parse(json), { body, position: end + 1 });
  } catch (error) {
    // A RangeError also results from nesting that overflows the stack.
    if (error instanceof SyntaxError || error instanceof RangeError) return error.message;
    throw error;
  }
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  if (parsed.success) return parsed;
  const [issue] = parsed.issues;
  return `${v.getDotPath(issue) ?? "its value"}: ${bounded(issue.message)}`;
}

/** Copies a value, and moves its byte arrays to `arrays`. */
function detach(value: unknown, arrays: Uint8Array[]): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) {
    arrays.push(value);
    return { $bytes: value.length };
  }
  if (Array.isArray(value)) return value.map((item) => detach(item, arrays));
  const fields: Record<string, unknown> = { ...value };
  for (const key in fields) fields[key] = detach(fields[key], arrays);
  return fields;
}

/** Puts the byte arrays back into a parsed value. Throws a RangeError if the body lacks one. */
function attach(value: unknown, rest: { readonly body: Uint8Array; position: number }): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => attach(item, rest));
  const fields = value as Record<string, unknown>;
  const length = fields["$bytes"];
  if (typeof length !== "number") {
    for (const key in fields) fields[key] = attach(fields[key], rest);
    return fields;
  }
  const array = rest.body.subarray(rest.position, rest.position + length);
  if (array.length !== length) throw new RangeError(`it lacks an array of ${length} bytes`);
  rest.position += length;
  return array;
}
