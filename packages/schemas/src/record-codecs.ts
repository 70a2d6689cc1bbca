// Finds the schemas that records name, for the programs that show or copy records of any topic.
import { escapeJsonControls } from "@sordini/base/json-controls";
import { BoundedMap } from "@sordini/base";
import { originalTopicIn } from "@sordini/model";
import type { FoundSchema, Schema } from "@sordini/model/schemas";
import { type SchemaCodec, SchemaError } from "./format.ts";
import { type Frame, guessRecordFrame, resolveSchema, schemaIdHeaders } from "./wire.ts";

/** A schema's id, or its GUID. */
type SchemaId = number | string;
type Side = "key" | "value";

interface Cancellable {
  readonly signal?: AbortSignal | undefined;
}

/** The part of the SDK's `SchemaRegistry` that reads schemas. */
export interface SchemaSource {
  getSchema(
    id: number | { readonly guid: string },
    options: Cancellable & { readonly subject: string },
  ): Promise<Schema & Pick<FoundSchema, "version">>;
  getVersion(
    subject: string,
    version: number,
    options: Cancellable & { readonly deleted: boolean },
  ): Promise<Schema>;
}

export interface EncodedRecord {
  readonly topic: string;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: { readonly size: number; getAll(name: string): (Uint8Array | null)[] };
}

/** A key or value that was decoded with a schema from the registry. */
export interface Decoded {
  readonly schemaId: SchemaId;
  readonly json: string;
}

/** A key or value that names a schema. */
export interface Framed extends Frame<SchemaId> {
  /** A string is the reason why the schema cannot be used. */
  readonly codec: SchemaCodec | string;
  /** The subject with which the schema was looked up. */
  readonly subject: string;
}

export type Frames = Readonly<Record<Side, Framed | null>>;

export interface RecordCodecsOptions {
  readonly registry: () => SchemaSource;
  readonly signal: AbortSignal;
  /** Returns why a schema cannot be used, or throws if the error says nothing about the schema. */
  readonly explain: (error: unknown, id: SchemaId) => string;
}

/** What an id means for one subject. */
interface Lookup extends Pick<Framed, "codec" | "subject"> {
  /** False if the registry may have fallen back to its default context. */
  readonly isInSubject: boolean;
}

const codecsMax = 1_000;
const warningsMax = 10;

/**
 * A cache of the codecs of schema ids. A string is the reason why a schema cannot be used. In a
 * registry with contexts, the meaning of an id depends on the subject, so each has its own entries.
 */
export class RecordCodecs {
  readonly #options: RecordCodecsOptions;
  readonly #codecs = new BoundedMap<string, Lookup>(codecsMax);
  readonly #warned = new Set<SchemaId>();

  constructor(options: RecordCodecsOptions) {
    this.#options = options;
  }

  /** Returns undefined if a schema must be fetched with `loadFrames`. */
  cachedFrames(record: EncodedRecord): Frames | undefined {
    const key = this.#cached(record, "key");
    const value = this.#cached(record, "value");
    return key === undefined || value === undefined ? undefined : { key, value };
  }

  /** Fetches the schemas that a record names. Rejects if `explain` throws. */
  async loadFrames(record: EncodedRecord): Promise<Frames> {
    return {
      key: await this.loadFrame(record, "key"),
      value: await this.loadFrame(record, "value"),
    };
  }

  /** If an id is not in the subject of its own topic, a dead letter's original topic decides. */
  async loadFrame(record: EncodedRecord, side: Side): Promise<Framed | null> {
    const frame = frameOf(record, side);
    if (frame === null) return null;
    const own = await this.#lookUp(frame.id, `${record.topic}-${side}`);
    const origin = originFor(own, record);
    const other = origin === null ? own : await this.#lookUp(frame.id, `${origin}-${side}`);
    return framedBy(frame, other);
  }

  /** Fetches a schema of the subject's context unless it is cached. Rejects if `explain` throws. */
  async load(id: SchemaId, subject: string): Promise<SchemaCodec | string> {
    return (await this.#lookUp(id, subject)).codec;
  }

  /** Forgets the schemas that could not be used, because they may have been imported since. */
  forgetFailures(): void {
    for (const [key, { codec }] of this.#codecs) {
      if (typeof codec === "string") this.#codecs.delete(key);
    }
  }

  /**
   * Returns null if a failure with this id needs no warning, and otherwise the end of the warning.
   * Each id gets one warning, up to a limit, since binary data can look like thousands of ids.
   */
  countWarning(id: SchemaId): string | null {
    if (this.#warned.has(id) || this.#warned.size === warningsMax) return null;
    this.#warned.add(id);
    return this.#warned.size === warningsMax ? ", and no more warnings" : "";
  }

  #cached(record: EncodedRecord, side: Side): Framed | null | undefined {
    const frame = frameOf(record, side);
    if (frame === null) return null;
    const own = this.#codecs.get(cacheKey(frame.id, `${record.topic}-${side}`));
    if (own === undefined) return undefined;
    const origin = originFor(own, record);
    const other = origin === null ? own : this.#codecs.get(cacheKey(frame.id, `${origin}-${side}`));
    return other && framedBy(frame, other);
  }

  async #lookUp(id: SchemaId, subject: string): Promise<Lookup> {
    const key = cacheKey(id, subject);
    const lookup = this.#codecs.get(key) ?? (await this.#fetch(id, subject));
    this.#codecs.set(key, lookup);
    return lookup;
  }

  async #fetch(id: SchemaId, subject: string): Promise<Lookup> {
    const { signal, explain } = this.#options;
    const registry = this.#options.registry();
    try {
      const key = typeof id === "number" ? id : { guid: id };
      const schema = await registry.getSchema(key, { subject, signal });
      const codec = await codecOf(schema, registry, signal);
      return { codec, subject, isInSubject: schema.version !== undefined };
    } catch (error) {
      signal.throwIfAborted();
      return { codec: explain(error, id), subject, isInSubject: false };
    }
  }
}

/** Returns the topic whose subject is to be looked up instead of the record's own, or null. */
function originFor(own: Lookup, { headers }: EncodedRecord): string | null {
  return own.isInSubject || headers.size === 0 ? null : originalTopicIn(headers);
}

function framedBy({ id, payload }: Frame<SchemaId>, { codec, subject }: Lookup): Framed {
  return { id, payload, codec, subject };
}

function cacheKey(id: SchemaId, subject: string): string {
  return `${id} ${subject}`;
}

/** Returns the JSON of a key or value, or the reason why it cannot be decoded. */
export function decodeFramed({ id, payload, codec }: Framed): Decoded | string {
  if (typeof codec === "string") return codec;
  try {
    return { schemaId: id, json: codec.toJson(payload) };
  } catch (error) {
    if (error instanceof SchemaError) return error.message;
    throw error;
  }
}

/** Fetches the schema's references, and loads the code for its format. */
export async function codecOf(
  schema: Schema,
  registry: SchemaSource,
  signal?: AbortSignal,
): Promise<SchemaCodec> {
  const resolved = await resolveSchema(schema, (subject, version) =>
    registry.getVersion(subject, version, { deleted: true, signal }),
  );
  const { loadFormat } = await import("./load-format.ts");
  return (await loadFormat(schema.schemaType)).codec(resolved);
}

/** Returns the schema id and the payload of a key or value, or null if it names no schema. */
export function frameOf(record: Omit<EncodedRecord, "topic">, side: Side): Frame<SchemaId> | null {
  const bytes = record[side];
  if (bytes === null) return null;
  const { headers } = record;
  const header = headers.size > 0 ? headers.getAll(schemaIdHeaders[side]).at(-1) : undefined;
  return guessRecordFrame(bytes, header);
}

/**
 * Returns a consumed record as a line in the format that `produce -i jsonl` reads. Bytes that are
 * not UTF-8 become base64. A decoded key or value is added next to the stored bytes, so that a copy
 * or a backup stays exact.
 */
export function jsonLineOf(record: object, key?: Decoded, value?: Decoded): string {
  const added = decodedFields("key", key) + decodedFields("value", value);
  const stored = JSON.stringify(record);
  return `${escapeJsonControls(added === "" ? stored : `${stored.slice(0, -1)}${added}}`)}\n`;
}

/** The JSON text is inserted as it is, because parsing it would round 64-bit integers. */
function decodedFields(side: string, decoded: Decoded | undefined): string {
  if (decoded === undefined) return "";
  return `,"${side}SchemaId":${JSON.stringify(decoded.schemaId)},"${side}Decoded":${decoded.json}`;
}
