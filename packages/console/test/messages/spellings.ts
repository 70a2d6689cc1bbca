// These arbitraries make records whose bytes differ from the text that the page shows for them.
import * as fc from "fast-check";

const awkwardCharacters = fc.constantFrom(
  ...Array.from('aZ7 ,:{}[]"\\/&.*(üßΣİ😀\n\r\t\0\u0301\u00a0\u200b\u202e\u2028\ufeff'),
);

export const awkwardText = fc.oneof(
  fc.string({ unit: awkwardCharacters }),
  fc.string(),
  fc.string({ unit: "grapheme", maxLength: 4 }),
);

const { json } = fc.letrec<{ json: unknown; item: unknown }>((tie) => ({
  item: fc.oneof({ maxDepth: 2 }, awkwardText, fc.integer(), fc.constant(null), tie("json")),
  json: fc.oneof(
    fc.array(tie("item"), { maxLength: 3 }),
    fc.dictionary(awkwardText, tie("item"), { maxKeys: 3 }),
  ),
}));

const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;

const spellings: readonly ((value: unknown) => string)[] = [
  (value) => JSON.stringify(value),
  (value) => JSON.stringify(value, null, 2),
  (value) => JSON.stringify(value, null, "\t").replaceAll("\n", "\r\n"),
  // Python escapes what is not ASCII, Go escapes "&", and PHP escapes "/".
  (value) =>
    JSON.stringify(value)
      .replaceAll(/[&\x7f-\uffff]/g, escaped)
      .replaceAll("/", "\\/"),
];

export const awkwardContent: fc.Arbitrary<Uint8Array> = fc.oneof(
  awkwardText.map((text) => Buffer.from(text)),
  fc.tuple(json, fc.constantFrom(...spellings)).map(([value, spell]) => Buffer.from(spell(value))),
  fc.uint8Array(),
);
