// `consume -o jsonl` prints a value both as its bytes and decoded. Users edit the decoded form, and
// sending the bytes would silently lose that edit.
import type { ClientApi, RecordSide } from "@sordini/client";
import { isArray, isObject, type Json, JsonNumber, parseJson } from "@sordini/schemas/exact-json";
import type { SchemaCodec } from "@sordini/schemas/format";
import { frameOf, RecordCodecs } from "@sordini/schemas/record-codecs";
import { messageOf, UserError } from "../errors.ts";

type Encoded = Parameters<typeof frameOf>[0];

/** Compares the decoded fields of lines with the bytes beside them. */
export class DecodedFields {
  readonly #codecs: RecordCodecs;

  constructor(client: ClientApi, signal: AbortSignal) {
    this.#codecs = new RecordCodecs({
      registry: () => client.schemaRegistry(),
      signal,
      explain: messageOf,
    });
  }

  /** Rejects with a UserError that continues "line 7" unless `decoded` is what the bytes mean. */
  async check(record: Encoded, side: RecordSide, decoded: Json): Promise<void> {
    const frame = frameOf(record, side);
    const codec =
      frame === null ? `the ${side} has no schema id` : await this.#codecs.load(frame.id);
    let problem = `that differs from the ${side}'s bytes`;
    try {
      if (typeof codec === "string") throw new UserError(codec);
      if (isSame(decode(codec, frame?.payload as Uint8Array), decoded)) return;
    } catch (error) {
      problem = `that cannot be compared with the ${side}'s bytes (${messageOf(error)})`;
    }
    throw new UserError(
      `has a ${side}Decoded ${problem}. To store it, remove ${side} and ${side}Base64. ` +
        `To store the bytes, remove ${side}Decoded, or consume with --decode never.`,
    );
  }
}

function decode(codec: SchemaCodec, payload: Uint8Array): Json {
  return parseJson(codec.toJson(payload), "The value");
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
