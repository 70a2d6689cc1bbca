import { quoted } from "@sordini/base";
import type { NewSchema, Schema, SchemaRegistry } from "@sordini/client";
import { BoundedWorker } from "@sordini/schemas";
import { resolveSchema } from "@sordini/schemas/wire";
import { RestError, unsupported } from "./errors.ts";
import type { RestRequest } from "./request.ts";
import type { SerializeFunctions } from "./serialize-worker.ts";

/** Its thread starts on first use and stops when it is idle, so it needs no closing. */
const worker = new BoundedWorker<SerializeFunctions>(
  new URL("./serialize-worker.ts", import.meta.url),
  { deadlineMs: 5_000 },
);

/**
 * Applies the `format` parameter. With "serialized", a Protobuf schema becomes a base64
 * FileDescriptorProto, for clients that cannot parse `.proto` text. With "resolved", an Avro schema
 * gets its referenced types inline.
 */
export async function inRequestedFormat<Found extends Schema>(
  found: Found,
  request: RestRequest,
  registry: SchemaRegistry,
): Promise<Found> {
  checkFormat(found, request);
  const format = `${found.schemaType} ${request.query("format")}`;
  const isInlined = format === "AVRO resolved" && found.references.length > 0;
  if (!isInlined && format !== "PROTOBUF serialized") return found;
  const { signal } = request;
  const resolved = await resolveSchema(found, (subject, version) =>
    registry.getVersion(subject, version, { deleted: true, signal }),
  );
  const result = await worker.call(isInlined ? "inlineAvro" : "serializeProto", resolved);
  if (result.ok) return { ...found, schema: result.value };
  const code = result.reason === "unavailable" ? 503 : "INVALID_SCHEMA";
  throw new RestError(code, `Cannot serialize the schema. ${result.message}`);
}

/**
 * Throws for a format that Sordini cannot produce. As in Confluent's registry, the format of one
 * schema type leaves the other types unchanged, because a client asks before it knows the type.
 */
export function checkFormat({ schemaType }: NewSchema, request: RestRequest): void {
  const format = request.query("format");
  if (["", "default", "resolved", "serialized"].includes(format)) return;
  if (format === "ignore_extensions" && schemaType !== "PROTOBUF") return;
  throw unsupported(`the format ${quoted(format)}; use resolved, serialized or no format`);
}
