import { type Json, parseJson, SchemaError } from "@sordini/schemas";

/** Parses JSON without rounding its numbers. Returns undefined if it is invalid or too deep. */
export function tryParseJson(text: string): Json | undefined {
  try {
    return parseJson(text, "The text");
  } catch (error) {
    if (error instanceof SchemaError) return undefined;
    throw error;
  }
}
