// The entry point `@sordini/wire/data`. It has what is needed to declare and read stored data. It
// omits the request schemas, which a controller loads only when the first Kafka client connects.

export * from "./consumer-protocol.ts";
export * from "./data.ts";
export {
  array,
  bool,
  bytes,
  type Fields,
  int8,
  int16,
  int32,
  int64,
  string,
  struct,
  uuid,
  zeroUuid,
} from "./schema.ts";
