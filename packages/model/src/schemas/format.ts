import type { Schema } from "./schema.ts";

/** Matches a string, an empty object or array, punctuation, or white space. */
const jsonToken = /"[^"\\]*(?:\\.[^"\\]*)*"?|[{[]\s*[}\]]|[{}[\],:]|\s+/g;

/** Deeper levels are not indented further, so that the output stays proportional to the input. */
const indentLevelsMax = 32;

/**
 * Returns a schema's text for people to read. Avro and JSON Schema are indented without being
 * parsed, which preserves 64-bit numbers and the order of keys.
 */
export function formatSchema({ schemaType, schema }: Omit<Schema, "references">): string {
  if (schemaType === "PROTOBUF") return schema.trimEnd();
  let depth = 0;
  const lineBreak = () => `\n${"  ".repeat(Math.max(0, Math.min(depth, indentLevelsMax)))}`;
  return schema.replaceAll(jsonToken, (token) => {
    if (token === "{" || token === "[") {
      depth++;
      return token + lineBreak();
    }
    if (token === "}" || token === "]") {
      depth--;
      return lineBreak() + token;
    }
    if (token === ",") return token + lineBreak();
    if (token === ":") return ": ";
    return token.startsWith('"') ? token : token.replaceAll(/\s/g, "");
  });
}

/** Like `formatSchema`, but includes the references and the metadata, which can also differ. */
export function formatSchemaForDiff(schema: Schema): string {
  const references = schema.references.map(
    ({ name, subject, version }) => `// Reference ${name}: ${subject}, version ${version}\n`,
  );
  const metadata = schema.metadata ? `// Metadata: ${JSON.stringify(schema.metadata)}\n` : "";
  return `${references.join("")}${metadata}${formatSchema(schema)}\n`;
}
