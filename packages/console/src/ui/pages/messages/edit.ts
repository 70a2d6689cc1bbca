import type { Edit, Editable } from "../../../api/messages/worker/edit.ts";
import type { Content } from "../../../api/messages/worker/encode.ts";
import { indented } from "./field-text.ts";

export type Original = Editable & { readonly isIndented?: boolean };

/** The fields of the dialog that produces a record. Null stands for an original that is kept. */
export interface Form {
  readonly key: Content | null;
  readonly value: Content | null;
  readonly headers: readonly FormHeader[];
}

export interface FormHeader {
  readonly name: string;
  readonly value: Content | null;
  /** Its position among the headers of the original, if it is one of them. */
  readonly index?: number;
}

/** Indents a JSON value that has one line. A key stays as it is, because its bytes identify it. */
export function withIndentation(editable: Editable): Original {
  const { value } = editable;
  const pieces = isJson(value) && !/[\r\n]/.test(value.text) ? indented(value.text) : null;
  if (value === null || pieces === null) return editable;
  const text = pieces.map((piece) => piece.text).join("");
  return { ...editable, value: { ...value, text }, isIndented: true };
}

/** Puts JSON on one line again. Malformed text stays as it is, so that its error refers to it. */
function compacted(content: Content): Content {
  try {
    JSON.parse(content.text);
  } catch {
    return content;
  }
  return { ...content, text: content.text.replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, "$1") };
}

function isJson(content: Content | null | undefined): content is Content {
  return content?.encoding === "json" || content?.encoding === "schema";
}

export function formOf({ key, value, headers }: Editable): Form {
  return { key, value, headers: headers.map((header, index) => ({ ...header, index })) };
}

/** Returns what the user has changed. Only that is encoded, so the rest keeps its bytes. */
export function editOf(form: Form, original: Original | undefined) {
  const edited = changed(form.value, original?.value);
  return {
    key: changed(form.key, original?.key),
    value: original?.isIndented && isJson(edited) ? compacted(edited) : edited,
    headers: form.headers.map(({ name, value, index = -1 }) => ({
      name,
      value: changed(value, original?.headers[index]?.value) ?? index,
    })),
  } satisfies Edit;
}

function changed(content: Content | null, old: Content | null | undefined): Content | undefined {
  if (content === null) return undefined;
  if (content.encoding !== old?.encoding || content.text !== old.text) return content;
  const isSameType = content.schemaId === old.schemaId && content.messageName === old.messageName;
  return content.encoding !== "schema" || isSameType ? undefined : content;
}
