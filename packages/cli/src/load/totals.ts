// Notices the rows of a report that hold totals, by their labels.
import { isFilled, type Row } from "./header.ts";
import { numberJson } from "./numbers.ts";

/** How many of the last rows may be totals and a footer. */
export const footerRowsMax = 5;

const word =
  "(?:sub)?totals?|total[ei]|totaal|sum|summ[ae]|gesamt(?:summe)?|overall|итого?|合[計计]";
const label = new RegExp(String.raw`^(?:${word}|.* total):?$`, "i");
/** In the middle of a file, Total Recall is more likely than Total sales. */
const edgeLabel = new RegExp(String.raw`^(?:${word})[\s:]`, "i");
const footerLabel = /^(?:average|mean|count|source|notes?)\b/i;

/** Is shown the rows of one file in their order. */
export class Totals {
  /** The lines of totals, and of the footer below them. */
  readonly lines = new Set<number>();
  /** The sum of each column, for a last row without a label. Null if other rows lack one too. */
  #sums: number[] | null = [];
  #isInFooter = false;

  /** Returns whether the row holds totals. `rowsBelow` need not count beyond `footerRowsMax`. */
  add({ cells, line }: Row, rowsBelow: number): boolean {
    const text = cells.find(isFilled)?.trim() ?? "";
    const isNearEnd = rowsBelow < footerRowsMax;
    const isAtEdge = isNearEnd || this.#sums?.length === 0;
    const isLabelled = label.test(text) || (isAtEdge && edgeLabel.test(text));
    const isTotals =
      (isLabelled && cells.some((cell) => /\d/.test(cell))) ||
      (this.#isInFooter && footerLabel.test(text)) ||
      this.#addUp(cells, rowsBelow === 0);
    this.#isInFooter ||= isTotals && isNearEnd;
    if (isTotals) this.lines.add(line);
    return isTotals;
  }

  /** Returns true for a last row that has no label and holds a sum. A digit may do so by chance. */
  #addUp(cells: readonly string[], isLast: boolean): boolean {
    const sums = this.#sums;
    if (sums === null) return false;
    if (isFilled(cells[0] ?? "")) {
      for (let at = 0; at < cells.length; at++) {
        const sum = sums[at] ?? 0;
        if (!Number.isNaN(sum)) sums[at] = sum + amountOf(cells[at] as string);
      }
      return false;
    }
    this.#sums = null;
    const isSum = (cell: string, at: number) =>
      Math.abs(amountOf(cell) / (sums[at] ?? 0) - 1) < 1e-9;
    return isLast && cells.some((cell, at) => cell.length > 1 && isSum(cell, at));
  }
}

function amountOf(cell: string): number {
  const plain = Number(cell);
  if (!Number.isNaN(plain)) return plain;
  const text = cell.replace(/\s?[\p{Sc}%]\s?/u, "");
  return Number(numberJson(text, ".") ?? numberJson(text, ",") ?? Number.NaN);
}
