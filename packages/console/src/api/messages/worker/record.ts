import { isTooLargeToParse } from "@sordini/base";
import { originalTopicIn } from "@sordini/model";
import type { HeaderView, RecordView } from "@sordini/records";
import { guessRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import type { Part, SearchedRecord } from "@sordini/search";
import type { Decoders, Field, Side } from "../model.ts";
import type { Codecs, FoundCodec } from "./codecs.ts";
import { decode } from "./decode.ts";

interface RecordSource {
  readonly partition: number;
  readonly view: Pick<RecordView, "offset" | "timestamp" | "key" | "value" | "readHeaders">;
  readonly decoders: Decoders;
  readonly codecs: Codecs;
}

/** A record whose parts are decoded when they are asked for. */
export class InspectedRecord implements SearchedRecord {
  readonly partition: number;
  readonly view: RecordSource["view"];
  readonly #source: RecordSource;
  #key: Uint8Array | null = null;
  #value: Uint8Array | null = null;
  #headers: readonly HeaderView[] | null = null;

  constructor(source: RecordSource) {
    this.partition = source.partition;
    this.view = source.view;
    this.#source = source;
  }

  get offset(): number {
    return this.view.offset;
  }

  get timestampMs(): number {
    return this.view.timestamp;
  }

  get key(): Uint8Array | null {
    return (this.#key ??= this.view.key);
  }

  get value(): Uint8Array | null {
    return (this.#value ??= this.view.value);
  }

  get headers(): readonly HeaderView[] {
    return (this.#headers ??= this.view.readHeaders());
  }

  field(side: Side, lengthMax = Infinity): Field | null {
    const bytes = this.view[side];
    if (bytes === null) return null;
    const { decoders, codecs } = this.#source;
    const schemaHeader = this.#schemaHeader(side);
    const options = { side, codecs, schemaHeader, lengthMax, originOf: () => this.#origin() };
    const field = decode(bytes, { ...options, decoder: decoders[side] });
    if (!guessRecordFrame(bytes, schemaHeader)) return field;
    // A 64-bit key from 2^24 on begins like a schema id. It is a number unless a schema decodes it.
    const isNumber = field.format === "integer" && !schemaHeader && decoders[side] !== "schema";
    return isNumber ? { ...field, problem: undefined } : { ...field, hasSchemaId: true };
  }

  decoded(side: Side): Part | null {
    const bytes = side === "key" ? this.key : this.value;
    if (bytes === null) return null;
    const { decoders, codecs } = this.#source;
    const decoder = side === "key" ? decoders.key : decoders.value;
    if (decoder === "auto" && !isTooLargeToParse(bytes.length)) {
      const frame = guessRecordFrame(bytes, this.#schemaHeader(side));
      return (
        frame &&
        partBySchema(
          frame.payload,
          codecs.find(frame.id, side, () => this.#origin()),
        )
      );
    }
    const { format, text, messageName } = this.field(side) as Field;
    if (format === "hex") return { format: "binary", text };
    return {
      format: format === "text" || format === "integer" ? format : "json",
      text,
      messageName,
    };
  }

  #origin(): string | null {
    return originalTopicIn({
      getAll: (name) => this.headers.filter(({ key }) => key === name).map(({ value }) => value),
    });
  }

  #schemaHeader(side: Side): Uint8Array | null | undefined {
    if (this.headers.length === 0) return undefined;
    return this.headers.findLast(({ key }) => key === schemaIdHeaders[side])?.value;
  }
}

/** Returns null if no schema decodes the bytes, which `decode` then shows in a guessed format. */
function partBySchema(payload: Uint8Array, found: FoundCodec | Error): Part | null {
  if (found instanceof Error) return null;
  try {
    const text = found.codec.toJson(payload);
    return { format: "json", text, messageName: found.codec.messageTypes?.nameOf(payload) };
  } catch {
    return null;
  }
}
