// The tables in testdata/schema-verdicts have one row per line:
//
//   valid | SCHEMA                       The verdict on a subject's first version.
//   compatible | PREVIOUS ==> SCHEMA     The verdict on its second version, under BACKWARD.
//   invalid, here valid | SCHEMA         Confluent's verdict, and ours if it differs.
//
// A schema may be followed by its references, each as `<<name>> TEXT`. Protobuf is proto3 unless
// the text says otherwise.
//
// We wrote the schemas. The verdicts were recorded from the parsers and compatibility checks of
// Confluent Schema Registry 8.2.3, compiled from its source and called as its server calls them.
// The server itself was not run, and json-sKema, which loads drafts 2019-09 and 2020-12, had the
// version 0.29 instead of 0.30. `npm run task compat:schemas` checks each verdict again.
import { readFileSync } from "node:fs";
import { type ResolvedSchema, type SchemaType, schemaTypes } from "@sordini/model/schemas";

export interface VerdictRow {
  readonly text: string;
  readonly confluent: string;
  readonly sordini: string;
  readonly schema: ResolvedSchema;
  readonly previous: ResolvedSchema | undefined;
}

export const verdictRows: readonly VerdictRow[] = schemaTypes.flatMap((type) =>
  readFileSync(
    new URL(`../../testdata/schema-verdicts/${type.toLowerCase()}.txt`, import.meta.url),
    "utf8",
  )
    .split(/\r?\n/)
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => parseRow(type, line)),
);

function parseRow(type: SchemaType, line: string): VerdictRow {
  const [verdicts = "", text = ""] = line.split(" | ");
  const [confluent = "", sordini = confluent] = verdicts.split(", here ");
  const versions = text.split(" ==> ").map((version) => parseVersion(type, version));
  const schema = versions.pop() as ResolvedSchema;
  return { text, confluent, sordini, schema, previous: versions[0] };
}

function parseVersion(schemaType: SchemaType, version: string): ResolvedSchema {
  const complete = (text = "") =>
    schemaType !== "PROTOBUF" || /^(syntax|edition)/.test(text)
      ? text
      : `syntax = "proto3"; ${text}`;
  const [schema, ...references] = version.split(" <<");
  const dependencies = references.map((reference) => {
    const [name = "", text] = reference.split(">> ");
    return { name, schema: complete(text) };
  });
  return { schemaType, schema: complete(schema), dependencies };
}
