// Everything that the Messages page shows is derived from the URL's query.
import { hasSchemaRegistry } from "../../client/features.ts";
import type { Decoder, Encoding, RecordAddress } from "../../../api/messages/model.ts";
import type { Input } from "../../client/calls.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { parseInteger, parsePartitions, partitionsError } from "../../text/offsets.ts";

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
  return wholeNumberOf(urlParameter(name) ?? "");
}

function wholeNumberOf(text: string): number | undefined {
  const number = parseInteger(text) ?? -1;
  return number < 0 ? undefined : number;
}

/** Says what is wrong with the parameters of a selection, whether typed or in a link. */
export function checkParameters(textOf: (name: string) => string | null) {
  const check = (name: string, isValid: (text: string) => boolean, advice: string) =>
    isValid(textOf(name) ?? "") ? null : advice;
  const checkStart = (name: string, advice: string) =>
    check(name, (text) => currentOrigin() !== name || wholeNumberOf(text) !== undefined, advice);
  const checkChoice = (name: string, labels: object) => {
    const advice = `Use one of ${Object.keys(labels).join(", ")}.`;
    return check(name, (text) => text === "" || Object.hasOwn(labels, text), advice);
  };
  return {
    partition: check("partition", (text) => parsePartitions(text) !== null, partitionsError),
    offset: checkStart("offset", "Use a whole number such as 1000."),
    time: checkStart("time", "Choose a complete date and time from 1970 on."),
    from: checkChoice("from", originLabels),
    keyAs: checkChoice("keyAs", encodingLabels),
  };
}

/** Returns the selection that the list, the tail and the export share, and how it is decoded. */
export function currentView(topic: string): View {
  const partitions = parsePartitions(urlParameter("partition") ?? "") ?? [];
  const origin = currentOrigin();
  const starts = { offset: numberOf("offset"), time: { timestampMs: numberOf("time") ?? 0 } };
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
    from: origin === "offset" || origin === "time" ? starts[origin] : undefined,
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
  return { at: currentOrigin() === "newest" ? "newest" : "oldest" };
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

export const withoutStart = { from: "oldest", offset: null, time: null };

type DialogName = "produce" | "resend" | "edit" | "export" | "redrive" | "key" | "columns";

/** Opens a dialog, or closes the open one if `name` is null. */
export function openDialog(name: DialogName | null): void {
  setUrlParameters({ dialog: name });
}

export function hasConditions({ search, filter, key }: View): boolean {
  return Boolean(search || filter || key);
}
