// An application refers to a topic by name, or by a definition with serdes. The types of sent and
// received records are inferred from the definition.

import type { Bytes, Serde } from "./serde.ts";

export type { TopicPartition } from "@sordini/model";

/** A typed topic, such as `{ name: "orders", key: string, value: json(Order) } as const`. */
export interface TopicDefinition<
  Key extends Serde<never, unknown> = Serde<never, unknown>,
  Value extends Serde<never, unknown> = Serde<never, unknown>,
> {
  readonly name: string;
  /** The serde for keys. Default: raw bytes. */
  readonly key?: Key;
  /** The serde for values. Default: raw bytes. */
  readonly value?: Value;
}

/** A topic definition, or just a name if keys and values are raw bytes. */
export type Topic = string | TopicDefinition;

type SentBy<S> = S extends Serde<infer Sent, unknown> ? Sent : Bytes;
type ReceivedBy<S> = S extends { deserialize(bytes: Uint8Array): infer Received }
  ? Received
  : Uint8Array;
type SideOf<T, Side extends "key" | "value"> = T extends { readonly [S in Side]: infer S }
  ? S
  : undefined;

/** The type of a non-null key that is sent to topic `T`. */
export type SentKey<T extends Topic> = SentBy<SideOf<T, "key">>;
/** The type of a non-null value that is sent to topic `T`. */
export type SentValue<T extends Topic> = SentBy<SideOf<T, "value">>;
/** The type of a non-null key that is received from topic `T`. */
export type ReceivedKey<T extends Topic> = ReceivedBy<SideOf<T, "key">>;
/** The type of a non-null value that is received from topic `T`. */
export type ReceivedValue<T extends Topic> = ReceivedBy<SideOf<T, "value">>;
