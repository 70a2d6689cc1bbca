import type { HeaderView, RecordView } from "@sordini/records";
import { readRecordFrame, schemaIdHeaders } from "@sordini/schemas/wire";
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
export class InspectedRecord {
  readonly partition: number;
  readonly view: RecordSource["view"];
  readonly #source: RecordSource;

  constructor(source: RecordSource) {
    this.partition = source.partition;
    this.view = source.view;
    this.#source = source;
  }

  get headers(): readonly HeaderView[] {
    return this.view.readHeaders();
  }

  field(side: Side, lengthMax = Infinity): Field | null {
    const bytes = this.view[side];
    if (bytes === null) return null;
    const { decoders, codecs } = this.#source;
    const schemaHeader = this.headers.findLast(({ key }) => key === schemaIdHeaders[side])?.value;
    const field = decode(bytes, { side, decoder: decoders[side], codecs, schemaHeader, lengthMax });
    // A small 64-bit integer looks like a frame with the id 0.
    return readRecordFrame(bytes, schemaHeader)?.id ? { ...field, hasSchemaId: true } : field;
  }
}
