// `@sordini/wire/data`: what it takes to declare and read stored data, without the schemas of all
// requests, which a server loads with its first client of Kafka's.

export * from "./data.ts";
export {
  array,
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
