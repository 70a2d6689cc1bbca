// Parses the values in `.proto` text: options, default values, and ranges of numbers.
import { FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import { escapeBytes } from "./literals.ts";
import { Tokens } from "./tokens.ts";

/** An option as it is written. It gets its meaning once the imports are known. */
export interface OptionText {
  /** The components of the name. Those that name an extension keep their parentheses. */
  readonly path: readonly string[];
  /** The value in Protobuf's text format, with uniform white space. */
  readonly value: string;
  /** The levels of messages in the name and the value together. */
  readonly depth: number;
}

/** Parses `name = value`, such as `(confluent.field_meta).doc = "The price"`. */
export function parseOption(tokens: Tokens): OptionText {
  const path: string[] = [];
  do {
    tokens.accept(".");
    if (tokens.accept("(")) {
      path.push(`(${tokens.dottedName("the name of an option")})`);
      tokens.expect(")");
    } else {
      if (tokens.current.kind !== "name") throw tokens.expected("the name of an option");
      for (const name of tokens.next().text.replace(/^\./, "").split(".")) path.push(name);
    }
  } while (tokens.current.text.startsWith("."));
  tokens.expect("=");
  const isNested = ["{", "["].includes(tokens.current.text);
  const { value, levels } = isNested
    ? parseBraces(tokens)
    : { value: parseScalar(tokens), levels: 0 };
  return { path, value, depth: path.length - 1 + levels };
}

function parseScalar(tokens: Tokens): string {
  const strings: string[] = [];
  while (tokens.current.kind === "string") strings.push(tokens.next().text);
  if (strings.length > 0) return strings.join(" ");
  const sign = tokens.accept("-") ? "-" : "";
  if (!["name", "number"].includes(tokens.current.kind)) throw tokens.expected("a value");
  return sign + tokens.next().text;
}

function parseBraces(tokens: Tokens): { value: string; levels: number } {
  let value = "";
  let previous = "";
  let depth = 0;
  let openMessages = 0;
  let levels = 0;
  do {
    if (tokens.current.kind === "end") throw tokens.expected('"}"');
    const { text } = tokens.next();
    if (text === "{" || text === "[") depth++;
    if (text === "}" || text === "]") depth--;
    if (text === "{" || text === "<") levels = Math.max(levels, ++openMessages);
    if (text === "}" || text === ">") openMessages--;
    const isAttached = ["", "[", "-", "/"].includes(previous) || /^[\]:,;/]$/.test(text);
    value += isAttached ? text : ` ${text}`;
    previous = text;
  } while (depth > 0);
  return { value, levels };
}

/**
 * Parses a field's default value into the form that descriptors use. `type` is undefined for a
 * named type, whose default can only be the name of an enum value.
 */
export function parseDefault(tokens: Tokens, type: Type | undefined): string {
  if (tokens.current.kind === "string" && type !== Type.STRING && type !== Type.BYTES) {
    // Confluent's parser accepts any default in quotes.
    return parseDefault(new Tokens(tokens.string("a default value")), type);
  }
  switch (type) {
    case Type.STRING:
      return tokens.string("a string as the default value");
    case Type.BYTES:
      return escapeBytes(tokens.bytes("a string as the default value"));
    case Type.FLOAT:
    case Type.DOUBLE:
      return parseFloatingPoint(tokens, type === Type.FLOAT ? Math.fround : Number);
    case Type.BOOL:
      return tokens.identifier("true or false as the default value");
    case Type.GROUP:
    case undefined:
      return tokens.identifier("the name of an enum value as the default value");
    default:
      return String(tokens.integer("an integer as the default value"));
  }
}

/** Returns the shortest text that means the same number after `round`. */
function parseFloatingPoint(tokens: Tokens, round: (value: number) => number): string {
  const sign = tokens.accept("-") ? "-" : "";
  if (tokens.accept("nan")) return "nan";
  if (tokens.accept("inf")) return `${sign}inf`;
  const { kind, text } = tokens.current;
  const value = round(Number(text.replace(/^0(?=\d+$)/, "0o")));
  if (kind !== "number" || Number.isNaN(value)) {
    throw tokens.expected("a number as the default value");
  }
  tokens.next();
  if (value === Infinity) return `${sign}inf`;
  let digits = 1;
  while (round(Number(value.toPrecision(digits))) !== value) digits++;
  return sign + Number(value.toPrecision(digits));
}

/** Parses `1, 5 to 7, 100 to max`. Both ends of each range are inclusive. */
export function parseRanges(tokens: Tokens, max: number): { first: number; last: number }[] {
  const ranges = [];
  do {
    const first = parseInt32(tokens, "a number");
    let last = first;
    if (tokens.accept("to")) last = tokens.accept("max") ? max : parseInt32(tokens, "a number");
    ranges.push({ first, last });
  } while (tokens.accept(",") && tokens.current.kind !== "string");
  return ranges;
}

export function parseInt32(tokens: Tokens, what: string): number {
  const { position } = tokens.current;
  const value = tokens.integer(what);
  if (value !== BigInt.asIntN(32, value)) {
    throw tokens.syntaxError(`The number ${value} does not fit into 32 bits.`, position);
  }
  return Number(value);
}
