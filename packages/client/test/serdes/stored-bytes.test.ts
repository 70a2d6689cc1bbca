// A key's bytes choose its partition and its state, so no release may change them.
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { json } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";
import { type Format, outcomesOf } from "./generated/outcomes.ts";

// These bytes are keys, so a digest must not change. To find the value that has changed one,
// compare the lines of `outcomesOf` with and without your change.
test.each<[Format, number, string]>([
  ["avro", 400, "49f2331d32a796ed"],
  ["protobuf", 80, "44aa9007da58d4d5"],
  ["json", 60, "0abb2a04ad8de8cd"],
  ["zod", 100, "c44352bdb8e36326"],
  ["valibot", 100, "238fc4a85dbb9c18"],
  ["jsonSchema", 50, "111dabc0f255c64a"],
])("%s stores, receives and refuses the same values for %i seeds", (format, seeds, digest) => {
  const hash = createHash("sha256");
  for (let seed = 0; seed < seeds; seed++) {
    for (const outcome of outcomesOf({ json, avro, jsonSchema, protobuf }, format, seed)) {
      // The wording of an error may improve, and some of it comes from libraries.
      hash.update(`${outcome.startsWith("refused: ") ? "refused" : outcome}\n`);
    }
  }
  expect(hash.digest("hex").slice(0, 16)).toBe(digest);
});
