import type {
  FoundSchema,
  Incompatibility,
  Schema,
  SchemaPair,
  SchemaVersion,
} from "@sordini/model/schemas";

/** A key or value without a serde. A string is written as UTF-8. */
export type Bytes = Uint8Array | string;

/**
 * A serializer and deserializer for a record's key or value. Both methods throw if the serde uses
 * the schema registry, which only a client can reach. Use `client.encode` and `client.decode`.
 */
export interface Serde<Sent, Received = Sent> {
  /** Encodes a value. A returned string is written as UTF-8. Throws if the value is invalid. */
  serialize(value: Sent): Uint8Array | string;
  /** Decodes a value. Throws if the bytes are invalid. */
  deserialize(bytes: Uint8Array): Received;
  /** @internal The asynchronous steps of a serde that uses the schema registry. Default: none. */
  readonly preparation?: SerdePreparation<Received> | undefined;
  /** @internal The serde for the bytes after any schema id. Only a serde with a schema has it. */
  readonly payload?: Serde<Sent, Received> | undefined;
  /**
   * @internal Like `payload.serialize`, for a key or value that has been read from a record or a
   * store. It refuses no undeclared field, and keeps the order of fields in which ArkType reads it.
   */
  serializeStored?(value: Sent): Uint8Array | string;
}

/** A value after a JSON round trip, which turns a Date into a string, for example. */
export type ParsedJson<T> = T extends AfterToJson<T> ? T : AfterToJson<T>;

type AfterToJson<T> = T extends { toJSON(): infer Json }
  ? Json
  : T extends string | number | boolean | ((...args: never[]) => unknown)
    ? T
    : T extends object
      ? { [Key in keyof T]: AfterToJson<T[Key]> }
      : T;

/**
 * The steps of a serde that depend on the topic or on the cluster. Each step returns a synchronous
 * function, which the client keeps for that topic and side. The serde itself should keep nothing,
 * because an application may use it with several topics and clusters.
 *
 * The client repeats a step that rejects with a retriable `SordiniError`. A producer does so until
 * its `deliveryTimeoutMs`, and a consumer does so for as long as it needs the batch.
 */
export interface SerdePreparation<Received> {
  /**
   * Describes what the result of `serialize` depends on. A Streams app stores keys without their
   * schema id, so it refuses state that was written with another layout.
   */
  readonly payloadLayout?: string | undefined;
  /** Lets Streams' test driver, which has no registry, read the payloads of another serde. */
  readonly local?:
    | {
        /** Returns this serde's schema and its dependencies as one text. */
        schema(): string;
        /** Decodes a payload of the serde whose `schema` is `writer`. Throws if it cannot. */
        decode(payload: Uint8Array, writer: string, isLossless?: boolean): Received;
      }
    | undefined;
  /**
   * Runs before the first record is sent. Records are still serialized when `send` is called, and
   * then wait in order. If this step fails, they fail with its error.
   */
  prepareFramer(context: SerdeContext): Promise<Framer>;
  /** Lists why one schema of the serde's format cannot read the data of another. */
  readonly compare?: ((pair: SchemaPair) => readonly Incompatibility[]) | undefined;
  /**
   * Like `compare`, but lists only what makes this kind of serde fail. For example, a `z.object`
   * ignores unknown properties, although its registered schema forbids them.
   */
  readonly findReadFailures?: SerdePreparation<Received>["compare"];
  /**
   * Serdes that return the same key share the result of `prepareFramer` within a client, so that a
   * serde that is created for each send does not call the registry each time.
   */
  framerKey?(use: Pick<SerdeContext, "topic" | "side">): string | undefined;
  /**
   * Returns the id of the schema that a received key or value was written with, or null to have it
   * decoded by `deserialize`. Throws if the bytes are invalid.
   */
  schemaIdOf(bytes: Uint8Array, headers: SerdeHeaders, side: RecordSide): SchemaId | null;
  /**
   * Runs before a batch with a new schema id is delivered. If it rejects with `SerializationError`,
   * reading the keys or values with that id throws. Any other error ends the iteration, so that a
   * valid record is never taken for a bad one.
   */
  prepareDecoder(id: SchemaId, context: SerdeContext): Promise<Decoder<Received>>;
}

/** Says what a serde is prepared for. */
export interface SerdeContext {
  /** The registry of the client's cluster. */
  readonly registry: SerdeRegistry;
  readonly topic: string;
  readonly side: RecordSide;
  /** Whether a decoder must throw instead of leaving out a field. Streams sets this for keys. */
  readonly isLossless?: boolean | undefined;
}

/** The methods of `SchemaRegistry` that a serde calls. A dry run implements them too. */
export interface SerdeRegistry {
  register(subject: string, schema: Schema, options: Normalizing): Promise<SchemaVersion>;
  lookUp(subject: string, schema: Schema, options: Normalizing): Promise<SchemaVersion>;
  getSchema(
    id: number | { readonly guid: string },
    options?: { readonly subject: string },
  ): Promise<FoundSchema>;
  getVersion(
    subject: string,
    version: number | "latest",
    options?: { readonly deleted: boolean },
  ): Promise<SchemaVersion>;
}

type Normalizing = { readonly normalize: boolean | undefined };

/** The part of a record that a serde encodes. */
export type RecordSide = "key" | "value";

/** A schema's numeric id, or its guid. */
export type SchemaId = number | string;

/** The headers of a received record, as a serde sees them. */
export interface SerdeHeaders {
  /** Returns all values for `name` as bytes. */
  getAll(name: string): (Uint8Array | null)[];
}

/** Turns the result of `serialize` into the stored bytes, usually by adding a schema id. */
export type Framer = (serialized: Bytes) => Bytes;

/** Decodes a stored key or value. Throws if the bytes are invalid. */
export type Decoder<Received> = (bytes: Uint8Array, headers: SerdeHeaders) => Received;
