import type { RecordContent, RecordHeader } from "@sordini/records";
import { SerializationError, SordiniError } from "../errors.ts";
import { notASerde, shown } from "../options.ts";
import type { OutgoingRecord } from "../types/producer.ts";
import type { Bytes, Serde, Topic } from "../types/topic.ts";

type AnyRecord = OutgoingRecord<unknown, unknown>;
type AnySerde = Serde<never, unknown>;

/** A record's key, value and headers as bytes or text. Throws SerializationError. */
export function contentOf(topic: Topic, record: AnyRecord): RecordContent {
  const definition = typeof topic === "string" ? undefined : topic;
  const name = nameOf(topic);
  if (typeof record !== "object" || record === null || Array.isArray(record)) {
    const hint = Array.isArray(record) ? "; sendMany takes several" : "";
    const what = `a record is an object, { key, value, headers }, not ${shown(record)}${hint}`;
    throw new SerializationError(what, { topic: name });
  }
  const { key = null, value, headers } = record;
  return {
    key: toBytes(definition?.key, key, { topic: name, side: "key" }),
    value: toBytes(definition?.value, value, { topic: name, side: "value" }),
    headers: headers === undefined ? undefined : toHeaders(headers, name),
  };
}

/** For a record that has to wait: the program may use its memory again once it has given it. */
export function copyOf({ key, value, headers }: RecordContent): RecordContent {
  return {
    key: copied(key),
    value: copied(value),
    headers: headers?.map((header) => ({ key: header.key, value: copied(header.value) })),
  };
}

function copied<T>(bytes: T): T | Uint8Array {
  return bytes instanceof Uint8Array ? new Uint8Array(bytes) : bytes;
}

interface Part {
  readonly topic: string;
  /** What of the record it is. */
  readonly side: string;
}

function toBytes(serde: AnySerde | undefined, value: unknown, part: Part): Bytes | null {
  if (value === null) return null;
  const bytes = serde === undefined ? value : serialize(serde, value, part);
  return checked(bytes, part);
}

// The types of the topic's definition have said already that the serde takes this value.
function serialize(serde: AnySerde, value: unknown, { topic, side }: Part): unknown {
  try {
    return serde.serialize(value as never);
  } catch (error) {
    const isSerde = typeof serde?.serialize === "function";
    const why = isSerde ? (error as Error).message : notASerde(side, serde);
    const what = `${side} cannot be written: ${why}`;
    throw new SerializationError(what, { topic, cause: error });
  }
}

function checked(bytes: unknown, { topic, side }: Part): Bytes {
  if (isBytes(bytes)) return bytes;
  const found = bytes === undefined ? "missing" : `of type ${typeof bytes}`;
  throw new SerializationError(
    `${side} is ${found}; give bytes, text or null, or a topic with a serde for its ${side}`,
    { topic },
  );
}

function toHeaders(headers: unknown, topic: string): readonly RecordHeader[] {
  const malformed = (found: string): SerializationError =>
    new SerializationError(`${found}; give { name: value } or [[name, value], ...]`, { topic });
  if (typeof headers !== "object" || headers === null) {
    throw malformed(`headers is ${shown(headers)}`);
  }
  const pairs = Symbol.iterator in headers ? headers : Object.entries(headers);
  return Array.from(pairs as Iterable<unknown>, (pair, index) => {
    if (!Array.isArray(pair) || pair.length !== 2) throw malformed(`header ${index} is not a pair`);
    const [key, value] = pair as unknown[];
    if (typeof key !== "string") throw malformed(`the name of header ${index} is ${shown(key)}`);
    if (value === null || isBytes(value)) return { key, value };
    const what = `header "${key}" is ${shown(value)}; give bytes, text or null`;
    throw new SerializationError(what, { topic });
  });
}

function isBytes(value: unknown): value is Bytes {
  return typeof value === "string" || value instanceof Uint8Array;
}

/** Throws for what is no topic, such as the one argument of kafkajs' `send`. */
export function nameOf(topic: Topic | undefined): string {
  const name = typeof topic === "string" ? topic : topic?.name;
  if (typeof name === "string") return name;
  const what = `the topic is ${shown(topic)}; give its name or { name }: send("orders", { value })`;
  throw new SordiniError("INVALID_TOPIC_EXCEPTION", what);
}
