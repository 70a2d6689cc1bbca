// Reads numbers as people write them. They stay text throughout, so nothing is ever rounded.
import type { Cell } from "./input.ts";

export type DecimalMark = "." | ",";

const smallInteger = /^(?:0|-?[1-9]\d{0,14})$/;
const plainDecimal = /^-?(?:0|[1-9]\d{0,6})\.(?:\d\d?|\d{4,8})$/;
const jsonNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/;

const spellings: Readonly<Record<DecimalMark, RegExp>> = {
  ".": /^([+-]?)(?=\.?\d)(\d*|[1-9]\d{0,2}(?:[,'’\s]\d{3})+)(?:\.(\d+))?([eE][+-]?\d+)?$/,
  ",": /^([+-]?)(?=,?\d)(\d*|[1-9]\d{0,2}(?:[.'’\s]\d{3})+)(?:,(\d+))?([eE][+-]?\d+)?$/,
};

/** These are spelled like numbers, but are codes: +49301, 01234, 12E345, 171 234 and addresses. */
const code = /^\+|^-?0\d|^\d+[eE]\d+$|^\d+(?: \d+)+$|^\d+(?:\.\d+){3}$/;

/** Collects what the cells of a column say about its numbers. */
export class NumberSurvey {
  /** The decimal marks that some cell can only be read with. */
  readonly marks = new Set<DecimalMark>();
  /** The first cell that each mark gives another value, such as 1.234. */
  ambiguous: Cell | null = null;
  /** The first cell that is not a number, or would not survive as one. */
  misfit: Cell | null = null;
  /** Whether a cell is spelled like a number. */
  hasNumbers = false;

  observe(cell: Cell): void {
    if (smallInteger.test(cell.text)) {
      this.hasNumbers = true;
      return;
    }
    if (plainDecimal.test(cell.text)) {
      this.marks.add(".");
      this.hasNumbers = true;
      return;
    }
    const text = withPlainSigns(cell.text);
    const hasPoint = spellings["."].test(text);
    const hasComma = spellings[","].test(text);
    if (hasPoint !== hasComma) this.marks.add(hasPoint ? "." : ",");
    else if (hasPoint && /[.,]/.test(text)) this.ambiguous ??= cell;
    const isNumber = hasPoint || hasComma;
    this.hasNumbers ||= isNumber;
    if (!isNumber || !survives(text, hasPoint ? "." : ",")) this.misfit ??= cell;
  }
}

/** Returns the number in JSON's spelling, or null if the text is not a number. */
export function numberJson(text: string, mark: DecimalMark): string | null {
  if ((mark === "." ? jsonNumber : smallInteger).test(text)) return text;
  const [, sign, whole, fraction, exponent = ""] = spellings[mark].exec(withPlainSigns(text)) ?? [];
  if (whole === undefined) return null;
  const digits = whole.replaceAll(/\D/g, "").replace(/^0+/, "") || "0";
  return `${sign === "-" ? "-" : ""}${digits}${fraction ? `.${fraction}` : ""}${exponent}`;
}

/** Replaces full-width digits, typeset minus signs, and the accountants' (3.00) and 3.00-. */
function withPlainSigns(text: string): string {
  if (/^-?[\d.,]+$/.test(text)) return text;
  return text
    .replaceAll(/[\uff0c-\uff19]/g, (character) => character.normalize("NFKC"))
    .replace(/^\u2212/, "-")
    .replace(/^\((\d+[.,][\d.,]+)\)$|^(\d+[.,][\d.,]+)-$/, "-$1$2");
}

/** Most readers of JSON use doubles, which would round a long id or a long decimal. */
function survives(text: string, mark: DecimalMark): boolean {
  if (code.test(text)) return false;
  if (text.length <= 15 && !/e/i.test(text)) return true;
  const json = numberJson(text, mark) as string;
  if (!/[.e]/i.test(json)) return Number.isSafeInteger(Number(json));
  const digits = json.replaceAll(/e.*|\D/gi, "").replace(/^0+/, "");
  // Programs print a double with up to 17 digits.
  return Number.isFinite(Number(json)) && !/[1-9]/.test(digits.slice(17, 1_000));
}
