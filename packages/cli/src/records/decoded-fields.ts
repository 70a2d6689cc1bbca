// `consume -o jsonl` prints a value both as its bytes and decoded. Users edit the decoded form, and
// sending the bytes would silently lose that edit.
import type { Bytes, OutgoingRecord, RecordSide } from "@sordini/client";
import { isArray, isObject, type Json, JsonNumber, parseJson } from "@sordini/schemas/exact-json";
import type { RecordCodecs } from "@sordini/schemas/record-codecs";
import { guessRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import { messageOf, UserError } from "../errors.ts";

/** Returns the schema id and the payload of a key or value, or null if it names no schema. */
export function frameIn(record: OutgoingRecord, side: RecordSide) {
  const bytesOf = (part: Bytes) => (typeof part === "string" ? Buffer.from(part) : part);
  const headers = record.headers as readonly (readonly [string, Bytes | null])[] | undefined;
  const id = headers?.findLast(([name]) => name === schemaIdHeaders[side])?.[1];
  return guessRecordFrame(bytesOf(record[side] ?? ""), id ? bytesOf(id) : null);
}

/** Rejects with a UserError that continues "line 7" unless `decoded` is what the bytes mean. */
export async function checkDecoded(
  record: OutgoingRecord,
  {
    topic,
    side,
    decoded,
    codecs,
  }: { topic: string; side: RecordSide; decoded: Json; codecs: RecordCodecs },
): Promise<void> {
  const { id, payload = new Uint8Array() } = frameIn(record, side) ?? {};
  const codec = id ? await codecs.load(id, `${topic}-${side}`) : `the ${side} has no schema id`;
  let problem = `that differs from the ${side}'s bytes`;
  try {
    if (typeof codec === "string") throw new UserError(codec);
    if (isSame(parseJson(codec.toJson(payload), "The value"), decoded)) return;
  } catch (error) {
    problem = `that cannot be compared with the ${side}'s bytes (${messageOf(error)})`;
  }
  throw new UserError(
    `has a ${side}Decoded ${problem}. To store it, remove ${side} and ${side}Base64. ` +
      `To store the bytes, remove ${side}Decoded, or consume with --decode never.`,
  );
}

/** Tools such as jq reorder fields, and write 1.0 as 1, which is not an edit. */
function isSame(a: Json, b: Json | undefined): boolean {
  if (a instanceof JsonNumber && b instanceof JsonNumber) {
    const digits = ({ text }: JsonNumber) =>
      text.replaceAll(/e.*|\D/gi, "").replaceAll(/^0+|(?<!0)0+$/g, "");
    return a.text === b.text || (Number(a.text) === Number(b.text) && digits(a) === digits(b));
  }
  if (isArray(a) && isArray(b))
    return a.length === b.length && a.every((item, at) => isSame(item, b[at]));
  if (isObject(a) && isObject(b))
    return a.size === b.size && [...a].every(([name, item]) => isSame(item, b.get(name)));
  return a === b;
}
