import type { Edit, Editable } from "../../../api/messages/worker/edit.ts";
import type { Content } from "../../../api/messages/worker/encode.ts";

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

export function formOf({ key, value, headers }: Editable): Form {
  return { key, value, headers: headers.map((header, index) => ({ ...header, index })) };
}

/** Returns what the user has changed. Only that is encoded, so the rest keeps its bytes. */
export function editOf(form: Form, original: Editable | undefined) {
  return {
    key: changed(form.key, original?.key),
    value: changed(form.value, original?.value),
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
