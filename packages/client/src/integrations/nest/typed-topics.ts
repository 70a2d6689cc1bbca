// A pattern can be a typed topic. A key or value that has a serde then bypasses Nest's encoding.
import { KafkaParser } from "@nestjs/microservices";
import type { Message } from "@nestjs/microservices/external/kafka.interface.js";
import { KafkaRequestSerializer } from "@nestjs/microservices/serializers/index.js";
import type { Serde, TopicDefinition } from "../../index.ts";

type Sides = { readonly key?: unknown; readonly value?: unknown };

const messageFields = ["key", "value", "headers", "partition", "timestamp"];

/** Nest turns any other object into JSON, which is never a valid topic name. */
export function isTypedTopic(pattern: unknown): pattern is TopicDefinition {
  return typeof pattern === "object" && typeof (pattern as TopicDefinition)?.name === "string";
}

/** Returns the key if the topic has a key serde, and likewise the value. */
export function typedSidesOf(topic: TopicDefinition | undefined, record: Sides): Sides {
  return {
    ...(topic?.key && { key: record.key }),
    ...(topic?.value && { value: record.value }),
  };
}

/** Returns the message for a payload, which is either that message or only its value. */
export function toTypedMessage(topic: TopicDefinition, data: unknown): Message {
  const isMessage = hasMessageFields(data) && !isValueOf(topic.value, data);
  const message = isMessage ? data : { value: data };
  const untyped = new KafkaRequestSerializer().serialize(withoutTypedSides(topic, message));
  return { ...untyped, ...typedSidesOf(topic, message) } as Message;
}

/** As in Nest, a message has a key or a value, and no other fields than those of a message. */
function hasMessageFields(data: unknown): data is Sides {
  const fields = Object.keys(data ?? {});
  const hasContent = fields.includes("key") || fields.includes("value");
  return hasContent && fields.every((field) => messageFields.includes(field));
}

/**
 * Returns whether a payload such as `{ value: 21.5, timestamp }` is what the schema describes. If
 * its `value` fits the schema too, the caller has wrapped that in a message.
 */
function isValueOf(given: Serde<never, unknown> | undefined, data: Sides): boolean {
  // Only these serdes have a schema.
  const serde = given?.payload;
  if (serde === undefined) return false;
  const isTombstone = data.value === null && data.key !== undefined;
  if (isTombstone) return false;
  const inner = data.value === null ? null : fieldsAfterRoundTrip(serde, data.value);
  // A schema without required fields accepts any object, and leaves out all of its fields.
  const fields = typeof data.value === "object" ? Object.keys(data.value ?? {}) : [];
  if (inner !== null && (fields.length === 0 || fields.some((field) => inner.includes(field)))) {
    return false;
  }
  const kept = fieldsAfterRoundTrip(serde, data);
  if (kept === null) return false;
  // A message with an invalid value must fail, even if the schema accepts the rest of it.
  const sides = ["key", "value"] as const;
  if (sides.some((side) => !kept.includes(side) && isLeftOut(serde, data, side))) return false;
  if (fieldsAfterRoundTrip(serde, {}) === null) return inner === null;
  // A loose schema keeps any field, so it does not show that these fields are declared.
  const isLoose = fieldsAfterRoundTrip(serde, { [probeField]: 0 })?.includes(probeField) === true;
  return !isLoose && Object.keys(data).every((field) => kept.includes(field));
}

/** Returns whether a valid payload has a field on which its bytes do not depend. */
function isLeftOut(serde: Serde<never, unknown>, data: Sides, side: keyof Sides): boolean {
  const { [side]: given, ...others } = data;
  if (given === undefined || fieldsAfterRoundTrip(serde, others) === null) return false;
  const bytesOf = (value: Sides) => Buffer.from(serde.serialize(value as never));
  return bytesOf(data).equals(bytesOf(others));
}

const probeField = "sordini.probe";

/** Returns the names of the fields that a consumer would receive, or null for an invalid value. */
function fieldsAfterRoundTrip(serde: Serde<never, unknown>, value: unknown): string[] | null {
  try {
    const received = serde.deserialize(Buffer.from(serde.serialize(value as never)));
    return Object.keys(received ?? {});
  } catch {
    // The producer reports the error if the payload is then sent in this way.
    return null;
  }
}

export function withoutTypedSides<M extends Sides>(topic: TopicDefinition, message: M): M {
  return { ...message, ...typedSidesOf(topic, { key: null, value: null }) };
}

/** Replaces Nest's guess at a key or value with the result of its serde. */
export class TypedParser extends KafkaParser {
  readonly decoded = new WeakMap<object, Sides>();

  override parse<T>(message: object): T {
    return { ...super.parse<T>(message), ...this.decoded.get(message) };
  }
}
