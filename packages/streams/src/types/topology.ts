import type { ClientApi, ConsumedRecord, ReceivedKey, ReceivedValue, Topic } from "@sordini/client";
import type { App, StartOptions, View, ViewOptions } from "./app.ts";
import type { ReaderOf } from "./queries.ts";
import type { StoredAs } from "./state.ts";
import type { Stream, Table } from "./stream.ts";

/** The key type of a source. Keys are text unless the topic has a key serde. */
export type KeyOf<T extends Topic> = T extends { readonly key: object } ? ReceivedKey<T> : string;

export interface SourceOptions<T extends Topic> {
  /** Returns the event time, in milliseconds since 1970. Default: the record's timestamp. */
  readonly time?: (
    value: ReceivedValue<T>,
    record: ConsumedRecord<KeyOf<T>, ReceivedValue<T>>,
  ) => number;
}

/** The argument of the function that defines a topology. */
export interface Sources {
  stream<const T extends Topic>(
    this: void,
    topic: T,
    options: SourceOptions<T> & { readonly tombstones: true },
  ): Stream<KeyOf<T> | null, ReceivedValue<T> | null>;
  /** Reads a topic as a stream. Records with a null value are skipped without `tombstones`. */
  stream<const T extends Topic>(
    this: void,
    topic: T,
    options?: SourceOptions<T>,
  ): Stream<KeyOf<T> | null, ReceivedValue<T>>;
  /** Reads a topic as a table. Its store has the name of the topic, unless `name` is given. */
  table<const T extends Topic>(
    this: void,
    topic: T,
    ...options: StoredAs<ReceivedValue<T>, SourceOptions<T> & { readonly name?: string }>
  ): Table<KeyOf<T>, ReceivedValue<T>>;
}

/** A stream processing application. It is only a definition, and can be started many times. */
export interface Topology<Tables> {
  /** Names the consumer group, and begins the names of the internal topics. */
  readonly name: string;
  /** Returns the topology as a Mermaid flowchart. */
  describe(): string;
  /** Creates the internal topics, starts an instance and resolves once it has joined the group. */
  start(client: ClientApi, options: StartOptions): Promise<App<Tables>>;
  /** Resolves to a local copy of one table once the copy has caught up. */
  view<Name extends keyof Tables & string>(
    client: ClientApi,
    table: Name,
    options?: ViewOptions,
  ): Promise<View<ReaderOf<Tables[Name]>>>;
}
