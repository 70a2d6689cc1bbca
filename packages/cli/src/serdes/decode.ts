import type { ClientApi, ConsumedRecord, RecordSide, SchemaId } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import { readRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import type { Context } from "../context.ts";
import { isRetriable, messageOf, oneLine, UserError } from "../errors.ts";
import { printable } from "../output/printable.ts";
import type { Decoded, DecodedRecord } from "../output/record-format.ts";
import { codecOf } from "./codec.ts";

/** The values of `consume --decode`. With key, value or both, a failure to decode is an error. */
export const decodeModes = ["auto", "never", "key", "value", "both"] as const;

export interface DecoderOptions {
  readonly client: ClientApi;
  readonly mode: Exclude<(typeof decodeModes)[number], "never">;
  readonly stderr: Context["stderr"];
  readonly signal: AbortSignal;
}

/** A record, or a scheduled job, which has no position yet. */
interface Encoded extends Pick<ConsumedRecord, "topic" | "key" | "value"> {
  readonly headers: Pick<ConsumedRecord["headers"], "size" | "getAll">;
  readonly partition: number | null;
  readonly offset: number | null;
  /** Names what has no offset, unless it is a scheduled job. */
  readonly what?: string;
}

type WithDecoded<R> = R & Pick<DecodedRecord, "decodedKey" | "decodedValue">;

interface Framed {
  readonly id: SchemaId;
  readonly payload: Uint8Array;
}

const codecsMax = 1_000;
const warningsMax = 10;

/** Converts keys and values in the registry's wire format to JSON. */
export class RecordDecoder {
  readonly #options: DecoderOptions;
  /** A string is the reason why the schema cannot be used. */
  readonly #codecs = new Map<SchemaId, SchemaCodec | string>();
  readonly #warned = new Set<SchemaId>();

  constructor(options: DecoderOptions) {
    this.#options = options;
  }

  /**
   * Returns a promise only if a schema must be fetched. A key or value that cannot be decoded is
   * left as it is, with a warning, unless the mode requires it. Then this throws UserError.
   */
  decode<R extends Encoded>(record: R): WithDecoded<R> | Promise<WithDecoded<R>> {
    const key = frameOf(record, "key");
    const value = frameOf(record, "value");
    if (key === null && value === null && this.#options.mode === "auto") return record;
    const frames = [key, value].filter((frame) => frame !== null);
    const convert = (): WithDecoded<R> =>
      Object.assign(record, {
        decodedKey: this.#convert(record, "key", key),
        decodedValue: this.#convert(record, "value", value),
      });
    if (frames.every(({ id }) => this.#codecs.has(id))) return convert();
    if (this.#codecs.size >= codecsMax) this.#codecs.clear();
    return Promise.all(frames.map(({ id }) => this.#load(id))).then(convert);
  }

  async #load(id: SchemaId): Promise<void> {
    if (this.#codecs.has(id)) return;
    const { client, signal } = this.#options;
    const registry = client.schemaRegistry();
    try {
      const schema = await registry.getSchema(typeof id === "number" ? id : { guid: id }, {
        signal,
      });
      this.#codecs.set(id, await codecOf(schema, registry, signal));
    } catch (error) {
      signal.throwIfAborted();
      // An outage says nothing about the record, so it must not be printed as if it were bad.
      if (isRetriable(error)) {
        const advice = "use --decode never to print the bytes";
        throw new UserError(`cannot fetch schema ${id} (${advice}): ${messageOf(error)}`);
      }
      this.#codecs.set(id, messageOf(error));
    }
  }

  #convert(record: Encoded, side: RecordSide, frame: Framed | null): Decoded | undefined {
    const { mode } = this.#options;
    const isRequired = mode === side || mode === "both";
    if (frame === null) {
      if (!isRequired || record[side] === null) return undefined;
      throw new UserError(`${describe(record, side)} has no schema id`);
    }
    const { id, payload } = frame;
    const codec = this.#codecs.get(id) as SchemaCodec | string;
    try {
      if (typeof codec === "string") throw new UserError(codec);
      return { schemaId: id, json: codec.toJson(payload) };
    } catch (error) {
      const reason = printable(oneLine(messageOf(error)));
      const problem = `cannot decode ${describe(record, side)} with schema ${id}: ${reason}`;
      if (isRequired) throw new UserError(problem);
      this.#warn(id, problem);
      return undefined;
    }
  }

  /** Warns once for each schema id. Binary data can look like thousands of different ids. */
  #warn(id: SchemaId, problem: string): void {
    if (this.#warned.has(id) || this.#warned.size === warningsMax) return;
    this.#warned.add(id);
    const more = this.#warned.size === warningsMax ? ", and no more warnings" : "";
    this.#options.stderr.write(`warning: ${problem} (printing the bytes${more})\n`);
  }
}

function frameOf(record: Encoded, side: RecordSide): Framed | null {
  const bytes = record[side];
  if (bytes === null) return null;
  const { headers } = record;
  const header = headers.size > 0 ? headers.getAll(schemaIdHeaders[side]).at(-1) : undefined;
  const frame = readRecordFrame(bytes, header);
  // Ids start at 1, whereas a small 64-bit integer starts with five zero bytes.
  if (frame === null || frame.id === 0) return null;
  return { id: typeof frame.id === "number" ? frame.id : frame.id.guid, payload: frame.payload };
}

function describe({ topic, partition, offset, what }: Encoded, side: RecordSide): string {
  if (offset === null) return `the ${side} of ${what ?? "a scheduled job"} of ${topic}`;
  return `the ${side} of ${topic}-${partition} at offset ${offset}`;
}
