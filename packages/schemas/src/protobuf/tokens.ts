import { SchemaError } from "../format.ts";
import { unescapeBytes } from "./literals.ts";

const patterns = {
  space: /\s+|\/\/[^\n]*|\/\*[\s\S]*?\*\//y,
  /** A name includes its dots, as in ".shop.Order". Confluent's parser also allows hyphens. */
  name: /\.?[A-Za-z_][\w-]*(?:\.[A-Za-z_][\w-]*)*/y,
  number: /(?:0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?[fF]?)(?![\w.])/y,
  string: /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/y,
  symbol: /[{}[\]()<>=;:,.+-]|\/(?!\*)/y,
};

const kinds = ["space", "name", "number", "string", "symbol"] as const;

export interface Token {
  readonly kind: (typeof kinds)[number] | "end";
  readonly text: string;
  /** The index of the token's first character in the source. */
  readonly position: number;
}

/** Reads `.proto` text token by token. Its errors name the line and the column. */
export class Tokens {
  readonly #source: string;
  #current: Token;

  constructor(source: string) {
    this.#source = source;
    this.#current = this.#scan(0);
  }

  /** The token that the next call consumes. */
  get current(): Token {
    return this.#current;
  }

  next(): Token {
    const token = this.#current;
    this.#current = this.#scan(token.position + token.text.length);
    return token;
  }

  /** Whether the current token and the one after it have these texts. */
  startsWith(first: string, second: string): boolean {
    const { text, position } = this.#current;
    return text === first && this.#scan(position + text.length).text === second;
  }

  /** Consumes the current token if it has this text. */
  accept(text: string): boolean {
    if (this.#current.text !== text) return false;
    this.next();
    return true;
  }

  expect(text: string): void {
    if (!this.accept(text)) throw this.expected(`"${text}"`);
  }

  /** Reads a name without dots. `what` describes it for the error message. */
  identifier(what: string): string {
    const { kind, text } = this.#current;
    if (kind !== "name" || text.includes(".")) throw this.expected(what);
    return this.next().text;
  }

  /** Reads a name that may have dots, and white space around them. */
  dottedName(what: string): string {
    let name = "";
    do {
      if (this.accept(".")) name += ".";
      if (this.#current.kind !== "name") throw this.expected(what);
      name += this.next().text;
    } while (this.#current.text.startsWith("."));
    return name;
  }

  /** Reads a decimal, hexadecimal or octal integer with an optional minus sign. */
  integer(what: string): bigint {
    const sign = this.accept("-") ? -1n : 1n;
    if (!/^(0[xX][\da-fA-F]{1,16}|0[0-7]{0,22}|[1-9]\d{0,19})$/.test(this.#current.text)) {
      throw this.expected(what);
    }
    return sign * BigInt(this.next().text.replace(/^0(?=\d)/, "0o"));
  }

  /** Reads a string literal. Adjacent literals are joined, as in C. */
  bytes(what: string): Buffer {
    if (this.#current.kind !== "string") throw this.expected(what);
    const parts: Buffer[] = [];
    while (this.#current.kind === "string") {
      const part = unescapeBytes(this.#current.text.slice(1, -1));
      if (part === null) throw this.syntaxError("The string has an invalid escape sequence.");
      parts.push(part);
      this.next();
    }
    return Buffer.concat(parts);
  }

  string(what: string): string {
    return this.bytes(what).toString();
  }

  expected(what: string): SchemaError {
    const { kind, text } = this.#current;
    const found = kind === "end" ? "the end of the schema" : `"${text.slice(0, 40)}"`;
    return this.syntaxError(`Expected ${what}, but found ${found}.`);
  }

  syntaxError(message: string, position = this.#current.position): SchemaError {
    const lines = this.#source.slice(0, position).split("\n");
    const column = (lines.at(-1)?.length ?? 0) + 1;
    return new SchemaError(`Line ${lines.length}, column ${column}: ${message}`);
  }

  #scan(start: number): Token {
    let position = start;
    while (position < this.#source.length) {
      const token = this.#tokenAt(position);
      if (token.kind !== "space") return token;
      position += token.text.length;
    }
    return { kind: "end", text: "", position };
  }

  #tokenAt(position: number): Token {
    for (const kind of kinds) {
      patterns[kind].lastIndex = position;
      const match = patterns[kind].exec(this.#source);
      if (match !== null) return { kind, text: match[0], position };
    }
    const text = this.#source.slice(position, position + 20).split("\n")[0];
    const problem = /^["'/]/.test(text ?? "") ? "is never closed" : "is not valid in a .proto file";
    throw this.syntaxError(
      `The text that starts with ${JSON.stringify(text)} ${problem}.`,
      position,
    );
  }
}
