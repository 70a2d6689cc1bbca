// Everything that the Messages page shows is derived from the URL's query.
import { hasSchemaRegistry } from "../../client/features.ts";
import type { Decoder, Encoding, RecordAddress } from "../../../api/messages/model.ts";
import type { Input } from "../../client/calls.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { parsePartitions } from "../../text/offsets.ts";

export type PageInput = Input<"messages.page">;
export type View = PageInput["view"];
type Start = PageInput["start"];

export const decoderLabels: Readonly<Record<Decoder, string>> = {
  auto: "Automatic",
  schema: "Schema registry",
  json: "JSON",
  text: "Text",
  hex: "Hex",
  integer: "Big-endian integer",
};

export const encodingLabels: Readonly<Record<Encoding, string>> = {
  text: "Text",
  json: "JSON",
  schema: "Schema registry",
  hex: "Hex",
  int32: "32-bit integer",
  int64: "64-bit integer",
  none: "Null",
};

export const originLabels = { newest: "Newest", oldest: "Oldest", offset: "Offset", time: "Time" };

/** Turns labels into the options of a field. The option "schema" needs a registry. */
export function optionsOf<Value extends string>(labels: Partial<Record<Value, string>>) {
  return Object.entries<string | undefined>(labels)
    .filter(([value]) => value !== "schema" || hasSchemaRegistry())
    .map(([value, label = ""]) => ({
      value: value as Value,
      label,
    }));
}

/** Returns a parameter if it is one of the labeled values, and otherwise the first of those. */
function choiceOf<Value extends string>(name: string, labels: Record<Value, string>): Value {
  const value = urlParameter(name) ?? "";
  return (Object.hasOwn(labels, value) ? value : Object.keys(labels)[0]) as Value;
}

/** Returns a parameter as a whole number, or undefined if it is missing or malformed. */
export function numberOf(name: string): number | undefined {
  const text = urlParameter(name) ?? "";
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** Returns which records of the topic the URL selects, and how they are decoded. */
export function currentView(topic: string): View {
  const partitions = parsePartitions(urlParameter("partition") ?? "") ?? [];
  return {
    topic,
    partitions: partitions.length > 0 ? partitions : undefined,
    isolation: urlParameter("uncommitted") === null ? "read_committed" : "read_uncommitted",
    decoders: {
      key: choiceOf("keyDecoder", decoderLabels),
      value: choiceOf("valueDecoder", decoderLabels),
    },
    search: urlParameter("search") ?? undefined,
    filter: urlParameter("filter") ?? undefined,
    key: currentKey(),
  };
}

function currentKey(): View["key"] {
  const text = urlParameter("key");
  if (text === null) return undefined;
  return {
    text,
    encoding: choiceOf("keyAs", encodingLabels),
    schemaId: numberOf("keySchema"),
    messageName: urlParameter("keyMessage") ?? undefined,
  };
}

/** Returns where browsing starts. A link with only an offset or a time implies that origin. */
export function currentOrigin(): keyof typeof originLabels {
  if (urlParameter("from") !== null) return choiceOf("from", originLabels);
  if (urlParameter("offset") !== null) return "offset";
  return urlParameter("time") === null ? "newest" : "time";
}

/** Returns where the current page starts: at its cursor, or else at the origin. */
export function currentStart(): Start {
  for (const at of ["before", "after"] as const) {
    const cursor = urlParameter(at);
    if (cursor !== null) return { at, cursor };
  }
  return originStart();
}

/** Returns where the first page starts. */
export function originStart(): Start {
  const at = currentOrigin();
  if (at === "offset") return { at, offset: numberOf("offset") ?? 0 };
  return at === "time" ? { at, timestampMs: numberOf("time") ?? 0 } : { at };
}

/** Returns the record whose details are open. */
export function currentRecord(): RecordAddress | null {
  const match = /^(\d{1,9})-(\d{1,16})$/.exec(urlParameter("record") ?? "");
  return match && { partition: Number(match[1]), offset: Number(match[2]) };
}

export function recordId({ partition, offset }: RecordAddress): string {
  return `${partition}-${offset}`;
}

/** Changes which records are selected, and returns to the first page. An empty value is removed. */
export function select(changes: Readonly<Record<string, string | null>>): void {
  const entries = Object.entries(changes).map(([name, value]) => [name, value || null] as const);
  const all = { before: null, after: null, ...Object.fromEntries(entries) };
  setUrlParameters(all, { replace: false });
}

type DialogName = "produce" | "resend" | "edit" | "export" | "redrive" | "key" | "columns";

/** Opens a dialog, or closes the open one if `name` is null. */
export function openDialog(name: DialogName | null): void {
  setUrlParameters({ dialog: name });
}

export function hasConditions({ search, filter, key }: View): boolean {
  return Boolean(search || filter || key);
}
