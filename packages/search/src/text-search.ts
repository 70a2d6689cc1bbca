import { isTooLargeToParse, utf8Decode } from "@sordini/base";
import {
  bufferOf,
  guessFormat,
  guessPart,
  type Part,
  type SearchedRecord,
  type Side,
} from "./record.ts";
import { visibleParts } from "./visible.ts";

/** Printable ASCII without a backslash, which has no other spelling. */
const plain = /^[ -[\]-~]*$/;
/** The characters of JSON around which white space is only layout. */
const punctuation = String.raw`[{}[\],:]`;
const hasPunctuation = new RegExp(punctuation);

/**
 * Finds text in keys, values and headers, as they are stored or as the console shows them. Case,
 * Unicode's normal forms and the amount of white space make no difference.
 */
export class TextSearch {
  readonly #inText: RegExp;
  readonly #inJson: RegExp;
  /** A few characters in upper case, which plain text must contain in order to match. */
  readonly #word: readonly number[];
  /** The search as hexadecimal digits without spaces, or null if it has other characters. */
  readonly #digits: string | null;
  /** Only such a search can contain a part of an escape such as `\n`, `\xFF` or `U+202E`. */
  readonly #mayHaveEscape: boolean;

  constructor(search: string) {
    const forms = [...new Set(foldedForms(search))];
    this.#inText = new RegExp(forms.map(textPattern).join("|"), "i");
    this.#inJson = new RegExp(forms.map(jsonPattern).join("|"), "i");
    const word = /[^\s{}[\],:]{1,8}/.exec(forms.at(-1) as string)?.[0] ?? "";
    this.#word = Array.from(word, (character) => character.charCodeAt(0));
    const digits = search.replaceAll(/\s/g, "").toLowerCase();
    this.#digits = /^[\da-f]*$/.test(digits) ? digits : null;
    this.#mayHaveEscape = /[\\+]|^[nrtx]|^[\da-f]|u$/i.test(search);
  }

  matches(record: SearchedRecord): boolean {
    if (this.#isInSide(record, "key", record.key)) return true;
    if (this.#isInSide(record, "value", record.value)) return true;
    for (const { key, value } of record.headers) {
      if (this.#isIn({ format: "text", text: key })) return true;
      if (value === null) continue;
      const part = isTooLargeToParse(value.length) ? null : guessPart(value, "value");
      if (this.#isInContent(value, part)) return true;
    }
    return false;
  }

  #isInSide(record: SearchedRecord, side: Side, bytes: Uint8Array | null): boolean {
    if (bytes === null) return false;
    if (isTooLargeToParse(bytes.length)) return this.#isInContent(bytes, null);
    const decoded = record.decoded(side);
    if (decoded === null && isPlainWithout(bytes, this.#word)) return false;
    if (decoded?.messageName && this.#inText.test(decoded.messageName)) return true;
    return this.#isInContent(bytes, decoded ?? guessPart(bytes, side));
  }

  /** `part` is null if the bytes are too large to parse, or to copy for each spelling. */
  #isInContent(bytes: Uint8Array, part: Part | null): boolean {
    if (part !== null && part.format !== "binary") return this.#isIn(part);
    if (this.#digits !== null) {
      const isShownAsHex = part !== null || guessFormat(bytes, "value") === "binary";
      const hex = isShownAsHex && (part?.text ?? bufferOf(bytes).toString("hex"));
      if (hex && hex.includes(this.#digits)) return true;
    }
    // Binary formats usually store their strings as UTF-8.
    const text = utf8Decode(bytes);
    const texts = part === null && text.includes("\\") ? [text, unescaped(text)] : [text];
    return texts.some((each) => hasMatch(this.#inText, each));
  }

  #isIn({ format, text }: Part): boolean {
    const pattern = format === "json" ? this.#inJson : this.#inText;
    if (plain.test(text)) return pattern.test(text);
    const spellings = new Set([text]);
    if (format === "json") spellings.add(text.replaceAll(/[\r\n]\s*/g, " "));
    if (text.includes("\\")) spellings.add(unescaped(text)).add(unescaped(text, asJsonWrites));
    for (const spelling of spellings) {
      if (hasMatch(pattern, spelling)) return true;
      if (!this.#mayHaveEscape) continue;
      for (const multiline of [false, true]) {
        const parts = visibleParts(spelling, { multiline });
        if (parts.length === 1) break;
        if (hasMatch(pattern, parts.join(""))) return true;
      }
    }
    return false;
  }
}

/** The upper case of each byte of plain text, and 0 for every other byte. */
const plainUpperCase = Uint8Array.from({ length: 256 }, (_, byte) => {
  const character = String.fromCharCode(byte);
  return plain.test(character) ? character.toUpperCase().charCodeAt(0) : 0;
});

/** Rules out most records in one pass over their bytes, which costs less than decoding them. */
function isPlainWithout(bytes: Uint8Array, word: readonly number[]): boolean {
  const [first] = word;
  if (first === undefined) return false;
  for (let index = 0; index < bytes.length; index++) {
    const code = plainUpperCase[bytes[index] as number];
    if (code === 0) return false;
    if (code !== first) continue;
    const end = Math.min(word.length, bytes.length - index);
    let count = 1;
    while (count < end && plainUpperCase[bytes[index + count] as number] === word[count]) count++;
    if (count === word.length) return false;
  }
  return true;
}

function hasMatch(pattern: RegExp, text: string): boolean {
  const [folded, composed] = foldedForms(text);
  return pattern.test(folded) || (composed !== folded && pattern.test(composed));
}

/**
 * Removes the differences of case, such as those of "ß" and "SS". The form that is not composed is
 * needed too, because a search may end between a letter and its accent.
 */
function foldedForms(text: string): [folded: string, composed: string] {
  const folded = text.toLowerCase().toUpperCase();
  return [folded, folded.normalize()];
}

function textPattern(search: string): string {
  const words = search.split(/\s+/).map((word) => RegExp.escape(word));
  // A repetition at the start would take quadratic time in a long stretch of white space.
  return words.join(String.raw`\s+`).replace(/^\\s\+/, String.raw`\s`);
}

/** The console indents JSON, so white space beside punctuation may be added or missing. */
function jsonPattern(search: string): string {
  const tokens = search.match(new RegExp(String.raw`${punctuation}|[^\s{}[\],:]+`, "g")) ?? [];
  const isLayout = (token: string | undefined) => hasPunctuation.test(token ?? "");
  const edge = String.raw`[\s{}[\],:]`;
  const parts = tokens.map((token, index) => {
    if (index === 0) return RegExp.escape(token);
    const space = isLayout(token) || isLayout(tokens[index - 1]) ? "*" : "+";
    return String.raw`\s${space}${RegExp.escape(token)}`;
  });
  if (/^\s/.test(search) && !isLayout(tokens[0])) parts.unshift(edge);
  if (/\S\s+$/.test(search) && !isLayout(tokens.at(-1))) parts.push(edge);
  return parts.join("");
}

/** Resolves JSON's escapes, with which Python writes "ü", Go writes "&" and PHP writes "/". */
function unescaped(text: string, spell = (resolved: string) => resolved): string {
  const escapes = /(?:\\(?:u[\da-fA-F]{4}|["\\/bfnrt])){1,1000}/g;
  return text.replaceAll(escapes, (escaped) => spell(JSON.parse(`"${escaped}"`) as string));
}

/** A column shows a list or an object with only the escapes that JSON requires. */
function asJsonWrites(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
