// An edit names only the parts that the user has changed. All others are copied from the original's
// bytes, and never pass through text.
import { guessRecordFrame, schemaIdHeaders, writeFrame } from "@sordini/schemas/wire";
import { draftHeadersMax, editableHeaderLengthMax, editableLengthMax } from "../limits.ts";
import type { Field, RawRecord, Side } from "../model.ts";
import type { Codecs } from "./codecs.ts";
import { decode, decodeHeader } from "./decode.ts";
import { type Content, encodeContent, encodePart } from "./encode.ts";

/** A record as a form shows it. A content is null if it is too long to edit. */
export interface Editable {
  readonly key: Content | null;
  readonly value: Content | null;
  readonly headers: readonly { readonly name: string; readonly value: Content | null }[];
  /** The sides that name a schema, even one that did not decode them. */
  readonly framed: readonly Side[];
}

/** The changes to a record. A part without a content stays as it is. */
export interface Edit {
  readonly key?: Content | undefined;
  readonly value?: Content | undefined;
  readonly headers: readonly EditedHeader[];
}

interface EditedHeader {
  readonly name: string;
  /** A number is the index of the original header whose value is kept. */
  readonly value: Content | number;
}

export interface Edited {
  readonly record: RawRecord;
  /** Sentences that say what changes although the user has not edited it. */
  readonly losses: readonly string[];
}

const sides = ["key", "value"] as const;

/** Returns the text from which each part of a record can be encoded again. */
export function editableOf(record: RawRecord, codecs: Codecs): Editable {
  if (record.headers.length > draftHeadersMax) {
    throw new Error(
      `A record with more than ${draftHeadersMax} headers cannot be edited. Download it instead.`,
    );
  }
  const headers = record.headers.map(([name, bytes]) => {
    const field = bytes && decodeHeader(bytes, editableHeaderLengthMax);
    return {
      name,
      value: contentOf(field?.format === "json" ? { ...field, format: "text" } : field),
    };
  });
  return {
    key: editableSide(record, "key", codecs),
    value: editableSide(record, "value", codecs),
    headers,
    framed: sides.filter((side) => frameOf(record, side) !== null),
  };
}

/** Returns the edited copy. Throws an error that names the part that is invalid. */
export function applyEdit(original: RawRecord, edit: Edit, codecs: Codecs): Edited {
  const losses: string[] = [];
  let headers: RawRecord["headers"] = edit.headers.map(({ name, value }) => {
    if (name.includes("\ufffd") && original.headers.some(([old]) => old === name)) {
      losses.push(`If the header name "${name}" had invalid UTF-8, U+FFFD replaces those bytes.`);
    }
    if (typeof value !== "number") {
      return [name, encodePart(`header "${name}"`, () => encodeContent(value, "value", codecs))];
    }
    const kept = original.headers[value];
    if (kept === undefined) throw new Error(`The original record has no header ${value + 1}.`);
    return [name, kept[1]];
  });
  const [key = null, value = null] = sides.map((side) => {
    const content = edit[side];
    if (content === undefined) return original[side];
    return encodePart(side, () => {
      if (content.encoding !== "schema") return encodeContent(content, side, codecs);
      const edited = editBySchema(original, { side, content, headers }, codecs);
      ({ headers } = edited);
      losses.push(...edited.losses);
      return edited.bytes;
    });
  });
  return { record: { ...original, key, value, headers }, losses };
}

function editableSide(record: RawRecord, side: Side, codecs: Codecs): Content | null {
  const bytes = record[side];
  if (bytes === null) return contentOf(null);
  const schemaHeader = idHeaderOf(record, side);
  const options = { side, codecs, schemaHeader, lengthMax: editableLengthMax };
  const field = decode(bytes, { ...options, decoder: "auto" });
  if (field.format !== "json-schema") return contentOf(field);
  // The decoded text is normalized, but the payload has the writer's spaces and escapes.
  const payload = frameOf(record, side)?.payload as Uint8Array;
  return contentOf({ ...field, text: Buffer.from(payload).toString() });
}

function contentOf(field: Field | null): Content | null {
  if (field === null) return { encoding: "none", text: "" };
  if (field.isTruncated) return null;
  const { format, text, schemaId, messageName } = field;
  if (format === "text" || format === "json" || format === "hex") return { encoding: format, text };
  if (format === "integer") return { encoding: field.sizeBytes === 4 ? "int32" : "int64", text };
  return { encoding: "schema", text, schemaId, messageName };
}

interface SideEdit {
  readonly side: Side;
  readonly content: Content;
  /** The headers of the copy. */
  readonly headers: RawRecord["headers"];
}

/** The schema's id stays where it was, in a header or in the bytes, unless the type changes. */
function editBySchema(original: RawRecord, { side, content, headers }: SideEdit, codecs: Codecs) {
  const losses: string[] = [];
  const old = editableSide(original, side, codecs);
  const frame = frameOf(original, side);
  const found = old?.schemaId === undefined ? null : codecs.find(old.schemaId, side);
  if (found instanceof Error) throw found;
  const header = idHeaderOf({ headers }, side);
  const isSameType = old?.schemaId === content.schemaId && old?.messageName === content.messageName;
  let bytes: Uint8Array | null;
  if (found !== null && frame !== null && isSameType) {
    const { payload, isExact } = found.codec.edit(frame.payload, content.text);
    if (!isExact) {
      losses.push(
        `The ${side} has bytes that its JSON does not show, and this edit may change or drop ` +
          "them. The fields that you see keep their values.",
      );
    }
    const oldHeader = idHeaderOf(original, side);
    if (header && oldHeader && Buffer.compare(header, oldHeader) === 0) {
      // The header also holds Protobuf's index path, with which the payload starts.
      const pathLength = frame.payload.length - (original[side] as Uint8Array).length;
      return { bytes: payload.subarray(pathLength), headers, losses };
    }
    bytes = writeFrame(found.id, payload);
  } else {
    bytes = encodeContent(content, side, codecs);
    if (found !== null) {
      losses.push(
        `The ${side} gets another schema or message type, so only what its JSON shows is kept.`,
      );
    }
  }
  if (!header) return { bytes, headers, losses };
  const name = schemaIdHeaders[side];
  losses.push(`The header ${name} is removed, because the ${side} now holds its schema's id.`);
  return { bytes, headers: headers.filter(([each]) => each !== name), losses };
}

function frameOf(record: RawRecord, side: Side) {
  const bytes = record[side];
  return bytes && guessRecordFrame(bytes, idHeaderOf(record, side));
}

function idHeaderOf({ headers }: Pick<RawRecord, "headers">, side: Side) {
  return headers.findLast(([name]) => name === schemaIdHeaders[side])?.[1];
}
