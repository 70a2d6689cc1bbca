// Splits JSON Lines, an array, or indented documents into the source text of each document.
import { decodeTextStream } from "@sordini/platform/text";
import { type JsonFault, parseJson } from "@sordini/schemas/exact-json";
import type { UserError } from "../errors.ts";
import { inBytes } from "../output/amounts.ts";
import { lineBytesMax } from "../records/lines.ts";
import { type Cell, countOf, type Input } from "./input.ts";

/** The text of one document, and where it starts. */
export interface Document extends Cell {
  readonly column: number;
}

/** Yields the documents, which `parseDocument` validates.  An array stands for its items. */
export async function* documentGroups(input: Input): AsyncGenerator<readonly Document[], void> {
  const splitter = new Splitter(input);
  for await (const text of decodeTextStream(input.bytes(), input.name)) yield splitter.add(text);
  yield splitter.end();
}

/** Throws an error with the line and the column if the document is not JSON. */
export function parseDocument(document: Document): unknown {
  try {
    return JSON.parse(document.text);
  } catch {
    throw syntaxError(document, "is not JSON");
  }
}

/** Removes the indentation of a valid document, and keeps its numbers as they were written. */
export function compact(text: string): string {
  if (!text.includes("\n")) return text;
  // A regular expression for strings would overflow the stack on one with very many escapes.
  let result = "";
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') {
      for (at++; text[at] !== '"'; at++) if (text[at] === "\\") at++;
    } else if (text.charCodeAt(at) <= 0x20) {
      result += text.slice(start, at);
      start = at + 1;
    }
  }
  return result + text.slice(start);
}

/** The messages of `JSON.parse` do not always have a position, so another parser finds it. */
function syntaxError({ input, text, line, column }: Document, fallback: string): UserError {
  try {
    parseJson(text, "The value");
  } catch (error) {
    const { expected, position = Infinity } = ((error as Error).cause ?? {}) as Partial<JsonFault>;
    if (position < lineBytesMax) {
      const before = text.slice(0, position);
      const lineStart = before.lastIndexOf("\n");
      const at = lineStart < 0 ? column + position : position - lineStart;
      const start = lineStart < 0 ? "" : ` (the document starts on line ${line})`;
      const problem = `, column ${at}: this is not JSON: expected ${expected}${start}`;
      return input.errorAt(line + countOf("\n", before), problem);
    }
  }
  return input.errorAt(line, fallback);
}

/** What may follow between two documents. All but the first and the last are inside the array. */
type Expected = "anything" | "item or ]" | "item" | ", or ]" | "nothing" | "document";

class Splitter {
  readonly #input: Input;
  #expected: Expected;
  #line = 1;
  /** The position at which the current line starts, relative to the current chunk. */
  #lineStart = 0;
  /** The document that has begun, with its text from earlier chunks. */
  #open: { line: number; column: number; text: string } | null = null;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;

  constructor(input: Input) {
    this.#input = input;
    // In JSON Lines, an array is one document.
    this.#expected = /\.(?:jsonl|ndjson)(?:\.gz)?$/i.test(input.name) ? "document" : "anything";
  }

  add(chunk: string): Document[] {
    const documents: Document[] = [];
    for (let at = 0; at < chunk.length;) {
      if (this.#open === null && this.#skips(chunk[at] as string, at)) {
        at++;
        continue;
      }
      this.#open ??= { line: this.#line, column: at - this.#lineStart + 1, text: "" };
      const end = this.#findEnd(chunk, at);
      const { line, column } = this.#open;
      const text = this.#open.text + chunk.slice(at, end ?? chunk.length);
      const document = { input: this.#input, line, column, text };
      if (text.length > lineBytesMax) {
        throw syntaxError(document, `starts a document of more than ${inBytes(lineBytesMax)}`);
      }
      if (this.#expected === "document" && text[0] === "[" && this.#line > line) {
        const advice = "To load its items, name the file *.json.";
        throw this.#input.errorAt(line, `starts an array that has several lines. ${advice}`);
      }
      if (end !== null && this.#isInString) throw syntaxError(document, "is not JSON");
      if (end !== null) documents.push(document);
      this.#open = end === null ? document : null;
      at = end ?? chunk.length;
    }
    this.#lineStart -= chunk.length;
    return documents;
  }

  end(): Document[] {
    const isInArray = !["anything", "document", "nothing"].includes(this.#expected);
    const last = this.#open === null ? [] : [{ ...this.#open, input: this.#input }];
    last.forEach(parseDocument);
    if (isInArray) throw this.#input.errorAt(this.#line, 'ends before the "]" of the array');
    return last;
  }

  /** Handles a character between documents. Returns false if a document starts with it. */
  #skips(character: string, at: number): boolean {
    if (character === "\n") this.#newLine(at);
    if (" \t\r\n".includes(character)) return true;
    const expected = this.#expected;
    if (character === "[" && expected === "anything") this.#expected = "item or ]";
    else if (character === "]" && expected.endsWith("or ]")) this.#expected = "nothing";
    else if (character === "," && expected === ", or ]") this.#expected = "item";
    if (this.#expected !== expected) return true;
    const fail = (problem: string) =>
      this.#input.errorAt(this.#line, `, column ${at - this.#lineStart + 1}: ${problem}`);
    if (expected === "nothing") {
      throw fail(
        "text follows the array. For a record per line, add -i text, or load a *.jsonl file.",
      );
    }
    if (expected === ", or ]") throw fail('this is not JSON: expected "," or "]"');
    if (",]}".includes(character)) throw fail("this is not JSON: expected a value");
    this.#expected = expected.startsWith("item") ? ", or ]" : "document";
    return false;
  }

  /** Returns the position after the open document, or null if it continues in the next chunk. */
  #findEnd(chunk: string, start: number): number | null {
    for (let at = start; at < chunk.length; at++) {
      const character = chunk[at];
      if (this.#isInString) {
        // A string cannot contain a line break, so the document ends there, and is invalid.
        if (character === "\n") return at;
        if (character === '"' && !this.#isEscaped) this.#isInString = false;
        this.#isEscaped = character === "\\" && !this.#isEscaped;
      } else if (character === '"') this.#isInString = true;
      else if (character === "{" || character === "[") this.#depth++;
      else if (this.#depth === 0) {
        const endsItem = this.#expected !== "document" && (character === "," || character === "]");
        if (endsItem || character === "\n" || character === "\r") return at;
      } else if (character === "\n") this.#newLine(at);
      else if ((character === "}" || character === "]") && --this.#depth === 0) return at + 1;
    }
    return null;
  }

  #newLine(at: number): void {
    this.#line++;
    this.#lineStart = at + 1;
  }
}
