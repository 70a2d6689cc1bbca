import type { SchemaType } from "@sordini/model/schemas";
import { SchemaError, type SchemaFormat } from "./format.ts";

const loaders: Record<SchemaType, () => Promise<SchemaFormat>> = {
  AVRO: async () => (await import("./avro/index.ts")).avroFormat,
  JSON: async () => (await import("./json/index.ts")).jsonFormat,
  PROTOBUF: async () => (await import("./protobuf/index.ts")).protobufFormat,
};

/** Imports the code and the libraries of one type of schema. */
export async function loadFormat(type: SchemaType): Promise<SchemaFormat> {
  // The type may come from a record that another registry wrote.
  if (Object.hasOwn(loaders, type)) return loaders[type]();
  throw new SchemaError(`The schema type ${type} is not supported`);
}
