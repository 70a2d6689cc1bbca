import type { ClientApi, ConsumedRecord, RecordSide, SchemaId } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import { frameOf, RecordCodecs } from "@sordini/schemas/record-codecs";
import type { Context } from "../context.ts";
import { isRetriable, messageOf, oneLine, UserError } from "../errors.ts";
import { printable } from "../output/printable.ts";
import type { Decoded, DecodedRecord } from "../output/record-format.ts";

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
  /** A string is the reason why the schema cannot be used. It is undefined until it is fetched. */
  readonly codec: SchemaCodec | string | undefined;
}

/** Converts keys and values in the registry's wire format to JSON. */
export class RecordDecoder {
  readonly #options: DecoderOptions;
  readonly #codecs: RecordCodecs;

  constructor(options: DecoderOptions) {
    const { client, signal } = options;
    this.#options = options;
    this.#codecs = new RecordCodecs({ registry: () => client.schemaRegistry(), signal, explain });
  }

  /**
   * Returns a promise only if a schema must be fetched. A key or value that cannot be decoded is
   * left as it is, with a warning, unless the mode requires it. Then this throws UserError.
   */
  decode<R extends Encoded>(record: R): WithDecoded<R> | Promise<WithDecoded<R>> {
    const key = this.#frameOf(record, "key");
    const value = this.#frameOf(record, "value");
    if (key === null && value === null && this.#options.mode === "auto") return record;
    const convert = (frames: readonly [Framed | null, Framed | null]): WithDecoded<R> =>
      Object.assign(record, {
        decodedKey: this.#convert(record, "key", frames[0]),
        decodedValue: this.#convert(record, "value", frames[1]),
      });
    if (isLoaded(key) && isLoaded(value)) return convert([key, value]);
    return Promise.all([this.#load(key), this.#load(value)]).then(convert);
  }

  #frameOf(record: Encoded, side: RecordSide): Framed | null {
    const frame = frameOf(record, side);
    return frame && { id: frame.id, payload: frame.payload, codec: this.#codecs.get(frame.id) };
  }

  async #load(frame: Framed | null): Promise<Framed | null> {
    return frame && { ...frame, codec: await this.#codecs.load(frame.id) };
  }

  #convert(record: Encoded, side: RecordSide, frame: Framed | null): Decoded | undefined {
    const { mode } = this.#options;
    const isRequired = mode === side || mode === "both";
    if (frame === null) {
      if (!isRequired || record[side] === null) return undefined;
      throw new UserError(`${describe(record, side)} has no schema id`);
    }
    const { id, payload } = frame;
    const codec = frame.codec as SchemaCodec | string;
    try {
      if (typeof codec === "string") throw new UserError(codec);
      return { schemaId: id, json: codec.toJson(payload) };
    } catch (error) {
      const reason = printable(oneLine(messageOf(error)));
      const problem = `cannot decode ${describe(record, side)} with schema ${id}: ${reason}`;
      if (isRequired) throw new UserError(problem);
      const more = this.#codecs.claimWarning(id);
      const { stderr } = this.#options;
      if (more !== null) stderr.write(`warning: ${problem} (printing the bytes${more})\n`);
      return undefined;
    }
  }
}

function isLoaded(frame: Framed | null): boolean {
  return frame === null || frame.codec !== undefined;
}

function explain(error: unknown, id: SchemaId): string {
  if (!isRetriable(error)) return messageOf(error);
  // An outage says nothing about the record, so it must not be printed as if it were bad.
  const advice = "use --decode never to print the bytes";
  throw new UserError(`cannot fetch schema ${id} (${advice}): ${messageOf(error)}`);
}

function describe({ topic, partition, offset, what }: Encoded, side: RecordSide): string {
  if (offset === null) return `the ${side} of ${what ?? "a scheduled job"} of ${topic}`;
  return `the ${side} of ${topic}-${partition} at offset ${offset}`;
}
