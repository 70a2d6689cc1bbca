import type { ConsumedRecord, RecordSide } from "@sordini/client";
import {
  type Decoded,
  decodeFramed,
  type Framed,
  jsonLineOf,
} from "@sordini/schemas/record-codecs";
import { hasLoneSurrogate } from "@sordini/schemas/typed";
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
      const { key, value } = codecs.cachedFrames(record) ?? (await codecs.loadFrames(record));
      const decodedKey = this.#decode(record, "key", key);
      lines += jsonLineOf(record, decodedKey, this.#decode(record, "value", value));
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

  #decode(record: ConsumedRecord, side: RecordSide, frame: Framed | null): Decoded | undefined {
    if (frame === null) return undefined;
    const decoded = decodeFramed(frame);
    if (typeof decoded !== "string" && !hasLoneSurrogate(decoded.json)) return decoded;
    const reason = typeof decoded === "string" ? decoded : "A string has half of a surrogate pair";
    this.#codecs.report(record, { side, id: frame.id, reason });
    return undefined;
  }
}
