// A pattern can be a typed topic. A key or value that has a serde then bypasses Nest's encoding.
import { KafkaParser } from "@nestjs/microservices";
import type { Message } from "@nestjs/microservices/external/kafka.interface.js";
import { KafkaRequestSerializer } from "@nestjs/microservices/serializers/index.js";
import type { TopicDefinition } from "../../index.ts";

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

/** As in Nest, `data` is a value unless it has a key or value, and only the fields of a message. */
export function toTypedMessage(topic: TopicDefinition, data: unknown): Message {
  const fields = Object.keys(data ?? {});
  const hasContent = fields.includes("key") || fields.includes("value");
  const isMessage = hasContent && fields.every((field) => messageFields.includes(field));
  const message = isMessage ? (data as Sides) : { value: data };
  const untyped = new KafkaRequestSerializer().serialize(withoutTypedSides(topic, message));
  return { ...untyped, ...typedSidesOf(topic, message) } as Message;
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
