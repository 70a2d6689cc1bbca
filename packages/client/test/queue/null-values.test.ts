import { expect, test } from "vitest";
import { refuseNull } from "../../src/queue/job.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";

test.each([
  [avro(["null", "string"]), avro({ type: "string" })],
  [jsonSchema({ type: ["null", "string"] }), jsonSchema({ type: "string" })],
])("a registered schema decides whether a job may be null: %#", (nullable, strict) => {
  const job = { value: null };
  expect(() => refuseNull({ name: "jobs", value: nullable }, job)).not.toThrow();
  expect(() => refuseNull({ name: "jobs", value: strict }, job)).toThrow("must not be null");
});
