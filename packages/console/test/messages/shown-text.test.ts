import type { ResolvedSchema } from "@sordini/model/schemas";
import { loadFormat } from "@sordini/schemas";
import { writeFrame } from "@sordini/schemas/wire";
import { visibleParts } from "@sordini/search/visible";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decoderNames, type Message } from "../../src/api/messages/model.ts";
import { blockPieces, inlineText } from "../../src/ui/pages/messages/field-text.ts";
import { rowsOf } from "./logs.ts";
import { awkwardContent, awkwardText } from "./spellings.ts";

const avro: ResolvedSchema = {
  schemaType: "AVRO",
  schema: '{"type":"record","name":"A","fields":[{"name":"text","type":"string"}]}',
  dependencies: [],
};
const protobuf: ResolvedSchema = {
  schemaType: "PROTOBUF",
  schema: 'syntax = "proto3"; message OrderRefunded { string text = 1; int64 id = 2; }',
  dependencies: [],
};
const schemas = new Map([avro, protobuf].map((resolved, i) => [i + 1, { id: i + 1, resolved }]));
const lookups = { key: schemas, value: schemas };
const framed = await Promise.all(
  Array.from(schemas.values(), async ({ id, resolved }) => {
    const codec = (await loadFormat(resolved.schemaType)).codec(resolved);
    return awkwardText.map((text) => writeFrame(id, codec.fromJson(JSON.stringify({ text }))));
  }),
);

const content = fc.oneof({ arbitrary: awkwardContent, weight: 5 }, ...framed);
const decoder = fc.oneof(fc.constant("auto" as const), fc.constantFrom(...decoderNames));
const records = fc.record({
  key: fc.option(content),
  value: content,
  headers: fc.array(fc.record({ key: awkwardText, value: awkwardContent }), { maxLength: 1 }),
});

/** Returns the texts of a record in the table, in its columns and in the record dialog. */
function shownTexts({ key, value, headers, cells = [] }: Message): string[] {
  const fields = [key, value].filter((field) => field !== null);
  const blocks = fields.map((field) =>
    blockPieces(field)
      .map(({ text }) => text)
      .join(""),
  );
  const lines = [
    ...[...fields, ...headers.flatMap((header) => header.value ?? [])].map(inlineText),
    ...headers.map(({ name }) => name),
    ...fields.flatMap(({ messageName }) => messageName ?? []),
    ...cells.map(([, text]) => text.replace(/…$/, "")),
  ];
  return [
    ...blocks.map((text) => visibleParts(text, { multiline: true }).join("")),
    ...lines.map((text) => visibleParts(text, { multiline: false }).join("")),
  ];
}

test("any part of the text that a record displays finds that record", async () => {
  const property = fc.asyncProperty(
    records,
    fc.record({ key: decoder, value: decoder }),
    fc.tuple(fc.nat(), fc.nat()),
    async (record, decoders, [start, length]) => {
      const [message] = await rowsOf("preview", [record], { decoders, schemas: lookups });
      for (const shown of shownTexts(message as Message).filter(Boolean)) {
        const characters = Array.from(shown);
        const rest = characters.slice(start % characters.length);
        const part = rest.slice(0, 1 + (length % rest.length)).join("");
        // A search field turns the line breaks of pasted text into spaces.
        for (const search of [shown, part, part.replaceAll("\n", " "), part.toUpperCase()]) {
          const found = await rowsOf("raw", [record], {
            decoders,
            schemas: lookups,
            conditions: { search },
          });
          expect(found, `the search for ${JSON.stringify(search)}`).toHaveLength(1);
        }
      }
    },
  );
  await fc.assert(property, { numRuns: 100 });
});
