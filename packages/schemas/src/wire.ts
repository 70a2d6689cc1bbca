// Confluent's wire format, which says in each key or value which schema it was written with. This
// module imports no library, so the SDK can use it at no cost.
import {
  type CandidateSchema,
  type FoundSchema,
  inContext,
  type ResolvedSchema,
  type Schema,
} from "@sordini/model/schemas";
import { SchemaError } from "./format.ts";

const idMagic = 0;
const idPrefixBytes = 5;
const guidMagic = 1;
const guidPrefixBytes = 17;

/** The schemas that one schema may reference, directly or through others. */
const dependenciesMax = 1_000;

export interface Frame<Id = number> {
  readonly id: Id;
  /** What follows the id. For Protobuf, it begins with the index path of the message. */
  readonly payload: Uint8Array;
}

/** Splits a key or value into id and payload. Returns null if it does not begin with an id. */
export function readFrame(bytes: Uint8Array): Frame | null {
  if (bytes.length < idPrefixBytes || bytes[0] !== idMagic) return null;
  let id = 0;
  // A DataView would be allocated for each record.
  for (let index = 1; index < idPrefixBytes; index++) id = (id << 8) | (bytes[index] as number);
  return id < 0 ? null : { id, payload: bytes.subarray(idPrefixBytes) };
}

/** Returns a zero byte, the id as a big-endian int32, and the payload. */
export function writeFrame(id: number, payload: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(idPrefixBytes + payload.length);
  // A DataView would move a small array off the heap, which is slow.
  bytes.set([id >> 24, id >> 16, id >> 8, id], 1);
  bytes.set(payload, idPrefixBytes);
  return bytes;
}

/** The record headers in which newer clients name the schema, instead of in the key or value. */
export const schemaIdHeaders = { key: "__key_schema_id", value: "__value_schema_id" } as const;

/**
 * Like `readFrame`, but prefers the id in `header`, which is the value of the record's schema id
 * header if it has one. Protobuf's index path follows the id in that header. It is moved to the
 * payload, so that a codec sees the same bytes in both cases.
 */
export function readRecordFrame(
  bytes: Uint8Array,
  header: Uint8Array | null | undefined,
): Frame<number | { readonly guid: string }> | null {
  if (header === null || header === undefined) return readFrame(bytes);
  const frame = readFrame(header) ?? readGuidFrame(header);
  if (frame === null) return null;
  if (frame.payload.length === 0) return { id: frame.id, payload: bytes };
  return { id: frame.id, payload: Buffer.concat([frame.payload, bytes]) };
}

/**
 * Like `readRecordFrame`, for a program that does not know whether the bytes have a schema. A
 * string is a GUID. Ids start at 1, whereas a small 64-bit integer starts with five zero bytes.
 */
export function guessRecordFrame(
  bytes: Uint8Array,
  header: Uint8Array | null | undefined,
): Frame<number | string> | null {
  const frame = readRecordFrame(bytes, header);
  if (frame === null || frame.id === 0) return null;
  return { id: typeof frame.id === "number" ? frame.id : frame.id.guid, payload: frame.payload };
}

function readGuidFrame(header: Uint8Array): Frame<{ readonly guid: string }> | null {
  if (header.length < guidPrefixBytes || header[0] !== guidMagic) return null;
  const hex = Buffer.from(header.subarray(1, guidPrefixBytes)).toString("hex");
  const guid = hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  return { id: { guid }, payload: header.subarray(guidPrefixBytes) };
}

type SchemaInContext = Schema & Pick<FoundSchema, "context" | "candidates">;

/** Begins the error for an id that means different schemas in these candidates' contexts. */
export function describeCandidates(candidates: readonly CandidateSchema[]): string {
  const contexts = candidates.map(({ context = ":.:" }) => context).join(" and ");
  return `The id means different schemas in the contexts ${contexts}`;
}

/**
 * Collects the texts of everything that a schema references, each after its own dependencies. A
 * name is fetched once, which also ends cycles. Rejects if `getVersion` does, and with SchemaError
 * if there are more than 1,000 dependencies, or if the schema's candidates differ.
 */
export async function resolveSchema(
  schema: SchemaInContext,
  getVersion: (subject: string, version: number) => Promise<SchemaInContext>,
): Promise<ResolvedSchema> {
  const { candidates = [] } = schema;
  const texts = new Set<string>();
  for (const each of candidates) texts.add(JSON.stringify(await resolveSchema(each, getVersion)));
  if (texts.size > 1) {
    throw new SchemaError(
      `${describeCandidates(candidates)}. To choose one, append /contexts/CONTEXT to the ` +
        "registry's URL.",
    );
  }
  const names = new Set<string>();
  const dependencies: { name: string; schema: string }[] = [];
  const collect = async ({ references, context }: SchemaInContext): Promise<void> => {
    for (const { name, subject, version } of references) {
      if (names.has(name)) continue;
      if (names.size === dependenciesMax) {
        throw new SchemaError(`The schema references more than ${dependenciesMax} other schemas`);
      }
      names.add(name);
      const dependency = await getVersion(inContext(subject, context), version);
      await collect(dependency);
      dependencies.push({ name, schema: dependency.schema });
    }
  };
  await collect(schema);
  return { schemaType: schema.schemaType, schema: schema.schema, dependencies };
}
