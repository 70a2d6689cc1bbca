import type { ConsumedRecord, RecordSide } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import { type Decoded, frameOf, jsonLineOf } from "@sordini/schemas/record-codecs";
import { hasLoneSurrogate } from "@sordini/schemas/typed";
import type { Frame } from "@sordini/schemas/wire";
import type { FileEncoder, FileFormat } from "../format.ts";
import type { TopicCodecs } from "./topic-codecs.ts";

/** Lines are joined up to this length, which stays far below the longest string. */
const chunkLength = 1 << 16;

/** The format of `sordini consume -o jsonl`, which `sordini produce -i jsonl` loads back. */
export function jsonLinesFormat(codecs: TopicCodecs): FileFormat {
  return {
    extension: ".jsonl",
    async open() {
      codecs.forgetFailures();
      return new JsonLinesEncoder(codecs);
    },
  };
}

class JsonLinesEncoder implements FileEncoder {
  readonly #codecs: TopicCodecs;
  readonly #chunks: Uint8Array[] = [];

  constructor(codecs: TopicCodecs) {
    this.#codecs = codecs;
  }

  async add(records: readonly ConsumedRecord[]): Promise<number> {
    const codecs = this.#codecs;
    let lines = "";
    for (const record of records) {
      const decoded: Partial<Record<RecordSide, Decoded | undefined>> = {};
      for (const side of ["key", "value"] as const) {
        const frame = frameOf(record, side);
        if (frame === null) continue;
        const codec = codecs.get(frame.id) ?? (await codecs.load(frame.id));
        const result = decode(frame, codec);
        if (typeof result === "object") decoded[side] = result;
        else codecs.report(record, { side, id: frame.id, reason: result });
      }
      lines += jsonLineOf(record, decoded.key, decoded.value);
      if (lines.length < chunkLength) continue;
      this.#chunks.push(Buffer.from(lines));
      lines = "";
    }
    if (lines !== "") this.#chunks.push(Buffer.from(lines));
    return records.length;
  }

  take(): Uint8Array[] {
    return this.#chunks.splice(0);
  }

  async finish(): Promise<Uint8Array[]> {
    return this.take();
  }
}

/** Returns a string if it cannot decode the payload, with the reason. */
function decode(frame: Frame<number | string>, codec: SchemaCodec | string): Decoded | string {
  if (typeof codec === "string") return codec;
  try {
    const json = codec.toJson(frame.payload);
    if (hasLoneSurrogate(json)) return "A string has half of a surrogate pair";
    return { schemaId: frame.id, json };
  } catch (error) {
    return (error as Error).message;
  }
}
