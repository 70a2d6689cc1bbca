import { type Json, sortKeys, stringifyJson } from "@sordini/schemas";
import { tryParseJson } from "./json.ts";
import { partOf, type SearchedRecord } from "./record.ts";

/**
 * Returns a test for the records whose key is `text`, as bytes or as it is shown. So the id of a
 * key's schema does not matter, nor do the spaces, escapes and order of fields in JSON.
 */
export function keyMatcher(text: string): (record: SearchedRecord) => boolean {
  const bytes = Buffer.from(text);
  const json = tryParseJson(text);
  const wanted = json === undefined ? null : canonical(json);
  return (record) => {
    const { key } = record;
    if (key === null) return false;
    if (key.length === bytes.length && bytes.equals(key)) return true;
    // Without a decoder, only an integer or JSON can be spelled in another way.
    const part = wanted === null ? record.decoded("key") : partOf(record, "key");
    if (part === null || part.format === "binary") return false;
    if (part.text === text) return true;
    const found = part.format === "json" ? tryParseJson(part.text) : undefined;
    // A string with a schema is shown in quotes, which users may leave out.
    return found !== undefined && (found === text || canonical(found) === wanted);
  };
}

function canonical(json: Json): string {
  return stringifyJson(sortKeys(json));
}
