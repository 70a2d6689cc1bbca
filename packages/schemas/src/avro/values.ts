// Converts between Avro's binary encoding and JavaScript values, for the SDK's serde.
export { compareAvro } from "./compare.ts";
export { avroLayout } from "./layout.ts";
export { parseAvro } from "./parse.ts";
export { avroValueReader } from "./read-value.ts";
export { avroFromValue } from "./write-value.ts";
