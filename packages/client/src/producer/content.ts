import { isDeepStrictEqual } from "node:util";
import { type Clock, escapedBytesOf, utf8DecodeEscaped } from "@sordini/base";
import { jobHeaders, redriveMarkHeader } from "@sordini/model";
import { serializingKey } from "@sordini/platform/key-scope";
import type { RecordContent, RecordHeader } from "@sordini/records";
import { SerializationError, SordiniError } from "../errors.ts";
import { waitingSendOverheadBytes } from "../limits.ts";
import { suggestOption } from "../options/option-hints.ts";
import { formatValue, loneSurrogateProblem, notASerde } from "../options/options.ts";
import { consumedOriginOf } from "../preparation/record-origin.ts";
import type { OutgoingRecord } from "../types/producer.ts";
import type { Bytes, Serde } from "../types/serde.ts";
import type { Topic } from "../types/topic.ts";

export type AnyRecord = OutgoingRecord<unknown, unknown>;
type AnySerde = Serde<never, unknown>;

/** A redrive sets this field of its copies. No other record may have a redrive's mark. */
export const keepsMarkKey = Symbol("sordini.keepsMark");

/** Content that the next record may overwrite, so that serializing it allocates nothing. */
export interface ReusedContent {
  key: Bytes | null;
  value: Bytes | null;
  headers: ReusedHeader[] | undefined;
}

type ReusedHeader = { -readonly [Field in keyof RecordHeader]: RecordHeader[Field] };

export function emptyContent(): ReusedContent {
  return { key: null, value: null, headers: undefined };
}

/** Serializes a record's key, value and headers into `content`. Throws SerializationError. */
export function contentOf(
  topic: Topic,
  record: AnyRecord,
  content = emptyContent(),
): RecordContent {
  const definition = typeof topic === "string" ? undefined : topic;
  const name = nameOf(topic);
  checkIsRecord(record, name);
  // For the usual object literal, V8 runs this loop from a cache and allocates nothing.
  for (const field in record) if (!isRecordField(field)) checkOtherField(record, field, name);
  const { key = null, value, headers, partition } = record;
  if (partition !== undefined) checkCopiedPartition(record, name);
  const erased = value === null ? erasedKeyOf(record, name, definition?.key) : undefined;
  content.key = erased ?? toBytes(topic, "key", key);
  content.value = toBytes(topic, "value", value);
  content.headers =
    headers === undefined
      ? undefined
      : withoutInherited(toHeaders(headers, name, content.headers), record);
  return content;
}

/**
 * Returns the stored bytes of a key that a tombstone `{ ...record, value: null }` erases in the
 * record's own topic. The serde may write that key differently, and would then erase nothing.
 */
function erasedKeyOf(record: AnyRecord, topic: string, serde?: AnySerde): Bytes | undefined {
  const stored = consumedOriginOf(record)?.key;
  if (!stored || serde === undefined || serde.preparation !== undefined) return undefined;
  if ((record as { topic?: unknown }).topic !== topic) return undefined;
  try {
    return isDeepStrictEqual(serde.deserialize(stored), record.key) ? stored : undefined;
  } catch {
    // The record was read with another serde, so its key is meant to be converted.
    return undefined;
  }
}

/**
 * Throws for a copy of a consumed record with another partition. Such a choice would be ignored
 * whenever the number happens to be the record's own, because a spread copies that too.
 */
function checkCopiedPartition(record: AnyRecord, topic: string): void {
  const consumed = consumedOriginOf(record)?.partition;
  if (consumed === undefined || consumed === record.partition) return;
  const message =
    `Cannot change the partition in a copy of a consumed record (from ${consumed} to ` +
    `${formatValue(record.partition)}), because the producer cannot always tell a chosen ` +
    "partition from one that a spread has copied. Name the fields instead: { key: record.key, " +
    "value: record.value, headers: record.headers, timestampMs: record.timestampMs, partition }";
  throw new SerializationError(message, { topic });
}

function isRecordField(field: string): boolean {
  return (
    field === "value" ||
    field === "key" ||
    field === "headers" ||
    field === "timestampMs" ||
    field === "partition"
  );
}

const recordFields = ["key", "value", "headers", "timestampMs", "partition"];

/** Throws for a field that would be dropped, unless it identifies a forwarded record or job. */
function checkOtherField(record: object, field: string, topic: string): void {
  const isIdentity = ["topic", "offset", "id", "tickMs"].includes(field);
  if (isIdentity && "topic" in record && "offset" in record) return;
  if (isIdentity && consumedOriginOf(record) !== undefined) return;
  if (!Object.hasOwn(record, field)) return;
  const suggestion = suggestOption(field, recordFields);
  const hint = suggestion === undefined ? "" : ` (did you mean ${suggestion}?)`;
  const advice =
    "value" in record || suggestion === "value"
      ? `Valid fields: ${recordFields.join(", ")}`
      : `Put your data into the field "value", as in { value: { ${field} } }`;
  const message = `Unknown record field ${formatValue(field)}${hint}. ${advice}`;
  throw new SerializationError(message, { topic });
}

function checkIsRecord(record: unknown, topic: string): void {
  if (typeof record === "object" && record !== null && !Array.isArray(record)) return;
  const hint = Array.isArray(record) ? ". Use sendMany for several records." : "";
  const message = `A record must be an object { key, value }, got ${formatValue(record)}${hint}`;
  throw new SerializationError(message, { topic });
}

/** Returns the headers of a serialized record in the form in which a record is sent. */
export function headerPairsOf({ headers = [] }: RecordContent): [string, Bytes | null][] {
  return headers.map(({ key, value }) => [
    typeof key === "string" ? key : utf8DecodeEscaped(key),
    value,
  ]);
}

/** Returns the record with `header` instead of any of that name. Throws SerializationError. */
export function withHeader(topic: Topic, record: AnyRecord, header: [string, string]): AnyRecord {
  checkIsRecord(record, nameOf(topic));
  const given = contentOf(nameOf(topic), { value: null, headers: record.headers });
  const others = headerPairsOf(given).filter(([name]) => name !== header[0]);
  return { ...record, headers: [...others, header] };
}

/** Copies a record that must wait, because the caller may reuse its buffers after `send`. */
export function copyOf({ key, value, headers }: RecordContent): RecordContent {
  return {
    key: copied(key),
    value: copied(value),
    headers: headers?.map((header) => ({ key: header.key, value: copied(header.value) })),
  };
}

/** Estimates the memory of a waiting record. Only bytes and strings have a known size. */
export function waitingBytesOf(record: AnyRecord | RecordContent | undefined): number {
  let bytes = waitingSendOverheadBytes + lengthOf(record?.key) + lengthOf(record?.value);
  if (!Array.isArray(record?.headers)) return bytes;
  for (const header of record.headers) bytes += lengthOf(header?.value);
  return bytes;
}

function lengthOf(part: unknown): number {
  return isBytes(part) ? part.length : 0;
}

function copied<T>(bytes: T): T | Uint8Array {
  return bytes instanceof Uint8Array ? new Uint8Array(bytes) : bytes;
}

type Side = "key" | "value";

function toBytes(topic: Topic, side: Side, value: unknown): Bytes | null {
  if (value === null) return null;
  const serde = typeof topic === "string" ? undefined : side === "key" ? topic.key : topic.value;
  let bytes: unknown = value;
  try {
    if (serde !== undefined) bytes = serialize(serde, side, value);
  } catch (error) {
    const isSerde = typeof serde?.serialize === "function";
    const reason = isSerde ? (error as Error).message : notASerde(side, serde);
    const message = `Cannot serialize the ${side}: ${reason}`;
    throw new SerializationError(message, { topic: nameOf(topic), cause: error });
  }
  if (isBytes(bytes) && !hasLoneSurrogate(bytes)) return bytes;
  throw new SerializationError(problemOf(bytes, side), { topic: nameOf(topic) });
}

// The cast is safe because the topic definition's types already constrain the value.
function serialize(serde: AnySerde, side: Side, value: unknown): unknown {
  const payload = serde.payload ?? serde;
  if (side === "key") return serializingKey(payload, value as never);
  return payload.serialize(value as never);
}

function problemOf(bytes: unknown, side: Side): string {
  if (hasLoneSurrogate(bytes)) return `The ${side} ${loneSurrogateProblem}`;
  const found = bytes === undefined ? "missing" : `of type ${typeof bytes}`;
  return `The ${side} is ${found}. Pass bytes, a string or null, or define a ${side} serde.`;
}

/** Overwrites the entries of `list` with the headers, and returns it. */
function toHeaders(headers: unknown, topic: string, list: ReusedHeader[] = []): ReusedHeader[] {
  if (typeof headers !== "object" || headers === null) {
    throw malformedHeaders(`headers is ${formatValue(headers)}`, topic);
  }
  let count = 0;
  if (Symbol.iterator in headers) {
    for (const pair of headers as Iterable<unknown>) {
      if (!Array.isArray(pair) || pair.length !== 2) {
        throw malformedHeaders(`Header ${count} is not a pair`, topic);
      }
      const key: unknown = pair[0];
      if (typeof key !== "string") {
        throw malformedHeaders(`The name of header ${count} is ${formatValue(key)}`, topic);
      }
      const header = (list[count++] ??= { key, value: null });
      header.key = headerNameOf(key, topic);
      header.value = headerValueOf(key, pair[1], topic);
    }
  } else {
    for (const key in headers) {
      // Inside this loop, V8 optimizes the check away, which it does not for `Object.hasOwn`.
      if (!Object.prototype.hasOwnProperty.call(headers, key)) continue;
      const header = (list[count++] ??= { key, value: null });
      header.key = headerNameOf(key, topic);
      header.value = headerValueOf(key, (headers as Record<string, unknown>)[key], topic);
    }
  }
  if (list.length > count) list.length = count;
  return list;
}

function malformedHeaders(found: string, topic: string): SerializationError {
  const message = `${found}. Pass { name: value } or [[name, value], ...]`;
  return new SerializationError(message, { topic });
}

/** Removes the headers that describe only the record or job from which this one was made. */
function withoutInherited(headers: ReusedHeader[], record: AnyRecord): ReusedHeader[] {
  const isFromJob = (consumedOriginOf(record) ?? consumedOriginOf(record.headers ?? {}))?.isJob;
  const own = isFromJob ? headers.filter(({ key }) => !jobHeaders.has(key)) : headers;
  if (!own.some(isMark) || keepsMarkKey in record) return own;
  return own.filter((header) => !isMark(header));
}

function isMark({ key }: RecordHeader): boolean {
  return key === redriveMarkHeader;
}

function headerNameOf(key: string, topic: string): Bytes {
  // A consumer escapes a name that is not UTF-8, so a forwarded header keeps its bytes.
  const name = hasLoneSurrogate(key) ? escapedBytesOf(key) : key;
  if (name !== null) return name;
  throw new SerializationError(`Header ${formatValue(key)} ${loneSurrogateProblem}`, { topic });
}

function headerValueOf(key: string, value: unknown, topic: string): Bytes | null {
  if (hasLoneSurrogate(value)) {
    throw new SerializationError(`Header ${formatValue(key)} ${loneSurrogateProblem}`, { topic });
  }
  if (value === null || isBytes(value)) return value;
  const message = `Header "${key}" must be bytes, a string or null, got ${formatValue(value)}`;
  throw new SerializationError(message, { topic });
}

function hasLoneSurrogate(value: unknown): boolean {
  return typeof value === "string" && !value.isWellFormed();
}

function isBytes(value: unknown): value is Bytes {
  return typeof value === "string" || value instanceof Uint8Array;
}

/** Returns the topic's name. Throws for anything else, such as kafkajs's `send` argument. */
export function nameOf(topic: Topic | undefined): string {
  const name = typeof topic === "string" ? topic : topic?.name;
  if (typeof name === "string") return name;
  const example = 'send("orders", record)';
  const message = `Expected a topic name or { name }, as in ${example}, got ${formatValue(topic)}`;
  throw new SordiniError("INVALID_TOPIC_EXCEPTION", message);
}

/** Returns the record's timestamp, by default the current time. Throws INVALID_TIMESTAMP. */
export function timestampOf(
  { timestampMs }: { readonly timestampMs?: number | undefined },
  clock: Clock,
): number {
  if (timestampMs === undefined) return clock.wallMs();
  if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) return timestampMs;
  throw new SordiniError(
    "INVALID_TIMESTAMP",
    `timestampMs must be whole milliseconds since 1970, got ${timestampMs}`,
  );
}
