import { isTooLargeToParse } from "@sordini/base";
import type { HeaderView, RecordView } from "@sordini/records";
import { readRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import type { Part, SearchedRecord } from "@sordini/search";
import type { Decoders, Field, Side } from "../model.ts";
import type { Codecs } from "./codecs.ts";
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
    return this.view.key;
  }

  get value(): Uint8Array | null {
    return this.view.value;
  }

  get headers(): readonly HeaderView[] {
    return this.view.readHeaders();
  }

  field(side: Side, lengthMax = Infinity): Field | null {
    const bytes = this.view[side];
    if (bytes === null) return null;
    const { decoders, codecs } = this.#source;
    const schemaHeader = this.#schemaHeader(side);
    const field = decode(bytes, { side, decoder: decoders[side], codecs, schemaHeader, lengthMax });
    // A small 64-bit integer looks like a frame with the id 0.
    return readRecordFrame(bytes, schemaHeader)?.id ? { ...field, hasSchemaId: true } : field;
  }

  decoded(side: Side): Part | null {
    const bytes = this.view[side];
    if (bytes === null) return null;
    const isAutomatic = this.#source.decoders[side] === "auto" && !isTooLargeToParse(bytes.length);
    if (isAutomatic && readRecordFrame(bytes, this.#schemaHeader(side)) === null) return null;
    const { format, text } = this.field(side) as Field;
    if (format === "hex") return { format: "binary", text };
    return { format: format === "text" || format === "integer" ? format : "json", text };
  }

  #schemaHeader(side: Side): Uint8Array | null | undefined {
    return this.headers.findLast(({ key }) => key === schemaIdHeaders[side])?.value;
  }
}
