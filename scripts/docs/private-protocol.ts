// Generates docs/reference/private-protocol.md from the wire schemas and their docstrings.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isObjectProperty, type Node, type ObjectProperty, traverseFast } from "@babel/types";
import { errorCode } from "@sordini/base";
import type { ErrorCode } from "@sordini/client";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import * as wire from "@sordini/wire";
import { errorAdvice } from "./error-advice.ts";
import { isSdkOnly } from "./error-reference.ts";
import { code, generatedNote, prose } from "./markdown.ts";
import { docstringOf, exportsOf, statementsOf } from "./module-exports.ts";
import { root } from "./pages.ts";
import { internalTopics, recordHeaders } from "./private-names.ts";

/** Kafka's codes are far below those of the schema registry, which start with an HTTP status. */
const firstRegistryCode = 400;

const negotiation = `\
The SDK sends the software name \`${wire.sdkSoftwareName}\` in ApiVersions, and a Sordini broker
confirms with the field \`isSordini\`. Only such a connection carries private API keys and tagged
fields, so other clients never see them. The name grants no permission.
If the SDK's request contains too much, the broker keeps the connection open, and responds with the
bitwise complement of the correlation id, followed by the reason as a string with an int16 length.
Nodes speak gRPC to each other, and the repository's \`proto/\` directory defines those messages.`;

export function privateProtocolPage(): string {
  const kafkaApis = [...wire.apiByKey.values()].sort((a, b) => a.key - b.key);
  return `# Private protocol

This page lists what Sordini adds to Kafka's protocol, for people who read a packet capture, run a
proxy or work on Sordini. Applications need none of it.

Whatever a [stable](stability.md) SDK method sends or reads only gains optional fields, so older
SDKs keep working. A field keeps its name, type and tag, and a reader must tolerate unknown fields
and codes. Everything else may change, such as the calls that only previews use.

${negotiation}

${generatedNote("scripts/docs/private-protocol.ts")}
## API keys

Their schemas are in \`packages/wire/src/private\`.

${markdownTable(["Key", "Name", "Purpose"], apiRows())}

## Tagged fields

These fields extend Kafka's own messages. A tag is unique only within its struct.

${markdownTable(["Message", "Field", "Tag", "Meaning"], kafkaApis.flatMap(fieldRows))}

## JSON calls

A \`Call\` request has the name of a method and its argument as JSON. The types of the arguments and
results are in \`packages/model/src/calls/table.ts\`.

${markdownTable(["Method", "Purpose"], callRows())}

## Error codes

Sordini adds no error code to Kafka's own messages. A \`Call\` to the schema registry can fail with
these codes, which are those of Confluent's REST API. [Errors](errors.md) explains them.

${markdownTable(["Code", "Name"], errorRows())}

## Record headers

Any client that reads these records sees their headers.

${markdownTable(["Header", "Meaning"], rowsOf(recordHeaders))}

## Internal topics

Do not write to these topics. \`APP\` stands for the name of a Streams app.

${markdownTable(["Topic", "Contents"], rowsOf(internalTopics))}

## Commit metadata

If an application commits an offset without metadata of its own, the SDK may store \`sordini:\`
followed by JSON there. It lists the leader epochs that the group has read, so that the next
consumer can detect a truncated log. Streams also stores its progress there, under \`streams\`.
Four of those fields let an app notice a restore:

| Field | Meaning |
| --- | --- |
| \`topicId\` | The id that the topic had at the commit. A restored topic has another id. |
| \`originId\` | The id that the topic had when the app reached this offset, if it differs. |
| \`originEpoch\` | The last leader epoch that the app had received when it reached this offset. |
| \`fields.cappedAt\` | The smaller offset that a restore has set, because the backup ends there. |
`;
}

function apiRows(): string[][] {
  const declared = exportsOf(join(root, "packages/wire/src/index.ts"));
  return Object.entries<unknown>(wire)
    .filter((entry): entry is [string, wire.Api] => "withPrivateFields" in Object(entry[1]))
    .sort(([, a], [, b]) => a.key - b.key)
    .map(([variable, { key, name }]) => {
      return [String(key), code(name), summaryOf(declared.get(variable)?.statements[0], name)];
    });
}

function fieldRows(api: wire.Api): string[][] {
  return (["request", "response"] as const).flatMap((side) =>
    privateFieldsOf({ kind: "struct", fields: api.withPrivateFields()[side] }, []).map(
      ({ path, tag }) => [
        `${api.name} ${side}`,
        code(path.join(".")),
        String(tag),
        summaryOf(findField(api.key, [side, ...path]), `${api.name} ${path.join(".")}`),
      ],
    ),
  );
}

function privateFieldsOf(
  type: wire.FieldType,
  parents: string[],
): { path: string[]; tag: number }[] {
  if (type.kind === "array") return privateFieldsOf(type.entry, parents);
  if (type.kind !== "struct") return [];
  return Object.entries(type.fields).flatMap(([name, field]) => {
    const path = [...parents, name];
    const { tag = 0 } = field.options;
    return tag >= wire.firstPrivateNumber ? [{ path, tag }] : privateFieldsOf(field.type, path);
  });
}

/** Returns the syntax node that documents a field. A schema may refer to shared constants. */
function findField(key: number, path: readonly string[]): Node | undefined {
  const pattern = `packages/wire/src/messages/{${String(key).padStart(2, "0")}-*,shared}.ts`;
  const statements = globSync(pattern, { cwd: root }).flatMap((file) =>
    statementsOf(readFileSync(join(root, file), "utf8")),
  );
  const constants = new Map<string, Node>();
  for (const statement of statements) {
    traverseFast(statement, (node) => {
      if (node.type === "VariableDeclarator") constants.set(nameOf(node.id), statement);
    });
  }
  const propertiesIn = (parent: Node): ObjectProperty[] => {
    const found: ObjectProperty[] = [];
    traverseFast(parent, (node) => {
      const constant = constants.get(nameOf(node));
      if (constant !== undefined && constant !== parent) found.push(...propertiesIn(constant));
      if (!isObjectProperty(node)) return undefined;
      found.push(node);
      return traverseFast.skip;
    });
    return found;
  };
  let field: ObjectProperty | undefined;
  for (const name of path) {
    const candidates =
      field === undefined ? statements.flatMap(propertiesIn) : propertiesIn(field.value);
    field = candidates.find((each) => nameOf(each.key) === name);
    if (field === undefined) return undefined;
  }
  return field && (constants.get(nameOf(field.value)) ?? field);
}

function nameOf(node: Node): string {
  return node.type === "Identifier" ? node.name : "";
}

function callRows(): string[][] {
  const tables = { RegistryOperations: "schemas/operations.ts", calls: "calls/table.ts" };
  const methods = new Map<string, Node>();
  for (const [name, file] of Object.entries(tables)) {
    const statement = exportsOf(join(root, "packages/model/src", file)).get(name)?.statements[0];
    if (statement === undefined) throw new Error(`${file} does not export ${name}`);
    traverseFast(statement, (node) => {
      if (!("key" in node)) return undefined;
      methods.set(nameOf(node.key), node);
      return traverseFast.skip;
    });
  }
  return [...methods.keys()].sort().map((name) => [code(name), summaryOf(methods.get(name), name)]);
}

function errorRows(): string[][] {
  return (Object.keys(errorAdvice) as ErrorCode[])
    .filter((name) => !isSdkOnly(name))
    .filter((name) => errorCode(name) >= firstRegistryCode)
    .sort((a, b) => errorCode(a) - errorCode(b))
    .map((name) => [String(errorCode(name)), code(name)]);
}

function rowsOf(meanings: Readonly<Record<string, string>>): string[][] {
  return Object.entries(meanings).map(([name, meaning]) => [code(name), meaning]);
}

/** Returns the first sentence of a docstring, without its references to other documents. */
function summaryOf(node: Node | undefined, name: string): string {
  const [first = ""] = (node === undefined ? "" : docstringOf(node)).trim().split(/(?<=\.)\s/);
  if (first === "") throw new Error(`Add a docstring to ${name}, for the private protocol's page`);
  return prose(first.replaceAll(/\s+\((?:docs\/|I\d)[^)]*\)/g, ""));
}
