// Reads the fields that a plain JSON Schema declares, so that a misspelled one can be refused.
import { isRecord } from "./json-text.ts";
import type { Structure } from "./structure.ts";

type Keywords = Readonly<Record<string, unknown>>;

/** Returns the structure of `root`, or of a schema inside it. */
export function jsonSchemaStructure(schema: object, root: object): Structure<object> {
  const { allOf, anyOf, oneOf, then, else: otherwise, $ref, ...own } = schema as Keywords;
  const parts = [allOf, anyOf, oneOf, then, otherwise].flat().filter(isRecord);
  if (typeof $ref === "string") parts.push(resolve(root, $ref));
  const hasMembers = memberKeywords.some((keyword) => keyword in own);
  if (hasMembers && parts.length === 0) return membersOf(own);
  if (hasMembers) parts.push(own);
  return { inner: () => parts };
}

const openingKeywords = ["additionalProperties", "patternProperties", "unevaluatedProperties"];
const memberKeywords = ["properties", "items", "prefixItems", ...openingKeywords];

function membersOf(schema: Keywords): Structure<object> {
  const { properties, items, prefixItems, additionalProperties } = schema;
  // A schema can also be a boolean.
  const declared = Object.entries(properties ?? {}).map(([name, each]) => [name, Object(each)]);
  return {
    properties: properties ? Object.fromEntries(declared) : undefined,
    items: [prefixItems, items].find(Array.isArray)?.map((each) => Object(each)),
    rest: [items, additionalProperties].find(isRecord),
    isOpen: openingKeywords.some((keyword) => Boolean(schema[keyword])),
  };
}

/** Follows a JSON pointer. Any other reference counts as a schema that declares every field. */
function resolve(root: object, reference: string): Keywords {
  const [start, ...steps] = reference.split("/");
  const target = steps.reduce((parent: unknown, step) => Object(parent)[step], root);
  return start === "#" && isRecord(target) ? target : { additionalProperties: true };
}
