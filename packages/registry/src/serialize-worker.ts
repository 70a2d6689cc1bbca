// The entry point of the thread that converts schemas for `format`. Parsing a large one would block
// the broker's event loop.
import type { ResolvedSchema } from "@sordini/model/schemas";
import { serveCalls } from "@sordini/schemas";
import { avroFormat } from "@sordini/schemas/avro";
import { serializeProto } from "@sordini/schemas/protobuf";

const functions = {
  serializeProto,
  inlineAvro: (schema: ResolvedSchema) =>
    avroFormat.parse(schema, { strictness: "lenient" }).inlined ?? schema.schema,
};

export type SerializeFunctions = typeof functions;

serveCalls(functions);
