// These functions lay out the text of a field. A search must find whatever they return.
import type { Field } from "../../../api/messages/model.ts";

/** Longer text gets no colors, because an element for each part would make the page slow. */
export const coloredPartsMax = 10_000;
const indentationMax = 40;

export interface Piece {
  readonly text: string;
  /** The kind of a JSON token that has a color. */
  readonly kind: "key" | "string" | "literal" | null;
}

/** Returns a field's text for one line. */
export function inlineText(field: Field): string {
  return isJson(field) ? field.text.replaceAll(/[\r\n]\s*/g, " ") : spaced(field);
}

/** Returns a field's text for several lines. */
export function blockPieces(field: Field): Piece[] {
  const pieces = isJson(field) && !field.isTruncated ? indented(field.text) : null;
  return pieces ?? [{ text: spaced(field), kind: null }];
}

function isJson({ format }: Field): boolean {
  return format !== "text" && format !== "hex" && format !== "integer";
}

function spaced({ format, text }: Field): string {
  return format === "hex" ? text.replaceAll(/..(?=.)/g, "$& ") : text;
}

/** Indents JSON without parsing it, which would round numbers and drop duplicate keys. */
export function indented(json: string): Piece[] | null {
  const tokens =
    json.match(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:]+/g) ?? [];
  if (tokens.length > coloredPartsMax) return null;
  let depth = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(depth, indentationMax))}`;
  return tokens.map((token, index): Piece => {
    if (token === "{" || token === "[") {
      depth++;
      return { text: token + newLine(), kind: null };
    }
    if (token === "}" || token === "]") {
      depth--;
      return { text: newLine() + token, kind: null };
    }
    if (token === ",") return { text: token + newLine(), kind: null };
    if (token === ":") return { text: ": ", kind: null };
    if (tokens[index + 1] === ":") return { text: token, kind: "key" };
    if (token.startsWith('"')) return { text: token, kind: "string" };
    return { text: token.replaceAll(/\s/g, ""), kind: "literal" };
  });
}
