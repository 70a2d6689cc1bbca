import { isUtf8 } from "node:buffer";
import { csvRowOf } from "@sordini/search";
import type {
  Message,
  RawRecord,
  RecordContent,
  Rendering,
  Renderings,
  UnreadableBatch,
} from "../model.ts";
import type { Codecs } from "./codecs.ts";
import { decodeHeader, truncate } from "./decode.ts";
import { InspectedRecord } from "./record.ts";
import { cellsOf, failureOf } from "./summary.ts";

/** How much of a record is shown. The lengths are in characters. */
interface Extent {
  readonly fieldLength: number;
  readonly headerCount: number;
  readonly headerLength: number;
}

const preview: Extent = { fieldLength: 300, headerCount: 4, headerLength: 60 };
const detail: Extent = { fieldLength: 32 << 10, headerCount: 100, headerLength: 4 << 10 };
const whole: Extent = { fieldLength: 4 << 20, headerCount: 10_000, headerLength: 1 << 20 };

/** A larger record would occupy the event loop for too long on its way to the browser. */
const copiedBytesMax = 8 << 20;
/** What a header costs on top of its name and value, which may both be empty. */
export const headerOverheadBytes = 32;

interface Rendered {
  readonly row: Renderings[Rendering];
  /** The size is 0 for a preview, because previews are small enough to be limited by count. */
  readonly sizeBytes: number;
}

/** Converts a record to one of its forms. Throws if a form with exact bytes is impossible. */
export function render(
  found: InspectedRecord | UnreadableBatch,
  rendering: Rendering,
  columns: readonly string[] = [],
): Rendered {
  if (!(found instanceof InspectedRecord)) {
    if (rendering === "preview" || rendering === "detail" || rendering === "whole")
      return measured(found);
    throw new Error(found.problem);
  }
  if (rendering === "preview") {
    return { row: { ...toMessage(found, preview), ...cellsOf(found, columns) }, sizeBytes: 0 };
  }
  if (rendering === "detail") return measured(toMessage(found, detail));
  if (sizeOf(found) <= copiedBytesMax) {
    const rendered = renderCompletely(found, rendering);
    if (rendered.sizeBytes <= copiedBytesMax) return rendered;
  }
  if (rendering === "whole") return render(found, "detail");
  const record = `The record at offset ${found.view.offset} of partition ${found.partition}`;
  throw new Error(
    `${record} needs more than ${copiedBytesMax >> 20} MiB. Copy it with sordini consume.`,
  );
}

/** Decodes a record that has no position in a log, such as a scheduled job. */
export function renderContent({ key, value, headers }: RawRecord, codecs: Codecs): RecordContent {
  const parsed = headers.map(([name, bytes]) => ({ key: name, value: bytes }));
  const view = { offset: -1, timestamp: -1, key, value, readHeaders: () => parsed };
  const decoders = { key: "auto", value: "auto" } as const;
  return toContent(new InspectedRecord({ partition: -1, view, decoders, codecs }), detail);
}

function renderCompletely(
  record: InspectedRecord,
  rendering: "whole" | "csv" | "raw" | "jsonl",
): Rendered {
  if (rendering === "raw") return { row: toRaw(record), sizeBytes: sizeOf(record) };
  if (rendering === "whole") return measured(toMessage(record, whole));
  if (rendering === "csv") return measured(csvRowOf(record));
  const { offset, timestamp: timestampMs } = record.view;
  return measured(toJsonLine(toRaw(record), { partition: record.partition, offset, timestampMs }));
}

/** Measures a row as it is sent. Escapes and a schema's field names can multiply its size. */
function measured(row: Renderings[Rendering]): Rendered {
  return { row, sizeBytes: Buffer.byteLength(JSON.stringify(row)) };
}

/** Estimates the `sizeBytes` that `render` will return. */
export function renderedBytes(record: InspectedRecord, rendering: Rendering): number {
  return rendering === "preview" ? 0 : sizeOf(record);
}

/** Writes a record as a line that `sordini produce --input jsonl` turns into the same bytes. */
export function toJsonLine({ key, value, headers }: RawRecord, position: object = {}): string {
  return JSON.stringify({
    ...position,
    ...exactly("key", key),
    ...exactly("value", value),
    headers: headers.map(([name, bytes]) => ({ name, ...exactly("value", bytes) })),
  });
}

function exactly(name: string, bytes: Uint8Array | null): object {
  if (bytes === null) return { [name]: null };
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (isUtf8(buffer)) return { [name]: buffer.toString() };
  return { [`${name}Base64`]: buffer.toString("base64") };
}

function sizeOf({ view: { key, value }, headers }: InspectedRecord): number {
  const sizeBytes = (key?.length ?? 0) + (value?.length ?? 0);
  return headers.reduce(
    (sum, each) => sum + headerOverheadBytes + each.key.length + (each.value?.length ?? 0),
    sizeBytes,
  );
}

function toMessage(record: InspectedRecord, extent: Extent): Message {
  const { partition, view } = record;
  return {
    partition,
    offset: view.offset,
    timestampMs: view.timestamp,
    ...toContent(record, extent),
    failure: failureOf(record, {
      text: Math.min(extent.fieldLength, detail.headerLength),
      stack: extent === preview ? 0 : detail.fieldLength,
    }),
  };
}

function toContent(record: InspectedRecord, extent: Extent): RecordContent {
  const { headers } = record;
  return {
    key: record.field("key", extent.fieldLength),
    value: record.field("value", extent.fieldLength),
    headers: headers.slice(0, extent.headerCount).map(({ key, value }) => ({
      name: key.length > extent.headerLength ? `${truncate(key, extent.headerLength)}…` : key,
      value: value && decodeHeader(value, extent.headerLength),
    })),
    headerCount: headers.length,
  };
}

/** Copies the bytes, because a view would take its whole batch to the other thread. */
function toRaw({ view, headers }: InspectedRecord): RawRecord {
  const copy = (bytes: Uint8Array | null) => bytes && new Uint8Array(bytes);
  return {
    key: copy(view.key),
    value: copy(view.value),
    headers: headers.map(({ key, value }) => [key, copy(value)]),
  };
}
