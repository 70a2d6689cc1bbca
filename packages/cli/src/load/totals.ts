// Notices a last row that holds the sums of the rows above it.
import type { Row } from "./header.ts";
import { marks, numberJson } from "./numbers.ts";

const totalLabel = /^\W*(?:grand |sub)?(?:total|sum|all\b|overall|gesamt|totaal|итог|合計|合计)/i;
const bareLabel = /^(?:grand )?(?:totals?|sum):?$/i;

/** The sum of one column if it is read with one decimal mark. */
interface Sum {
  /** It is NaN once a cell is not a number. */
  amount: number;
  /** The number of cells other than zero. */
  count: number;
}

/** Adds up the columns of one file. */
export class Totals {
  /** For each column, a sum for each of the `marks`. */
  readonly #sums: (readonly [Sum, Sum])[] = [];
  #hasEmptyStart = false;
  #hasLabel = false;

  /** Takes note of a cell above the last row. It is empty if the value is missing. */
  add(at: number, text: string): void {
    if (at === 0) {
      this.#hasEmptyStart ||= text === "";
      this.#hasLabel ||= bareLabel.test(text);
    }
    if (text === "") return;
    const [point, comma] = (this.#sums[at] ??= [
      { amount: 0, count: 0 },
      { amount: 0, count: 0 },
    ]);
    if (Number.isNaN(point.amount) && Number.isNaN(comma.amount)) return;
    const plain = Number(text);
    if (!Number.isNaN(point.amount)) addTo(point, Number.isNaN(plain) ? amountOf(text, 0) : plain);
    if (Number.isNaN(comma.amount)) return;
    addTo(comma, Number.isNaN(plain) || text.includes(".") ? amountOf(text, 1) : plain);
  }

  /** Whether the row is the first that starts with a word such as Total. */
  hasLabelIn({ cells }: Row): boolean {
    return !this.#hasLabel && bareLabel.test(cells.find((cell) => cell !== "")?.trim() ?? "");
  }

  /** Small numbers are often sums by chance, as in 1, 2, 3. So those need another sign. */
  areIn(row: Row): boolean {
    const texts = row.cells.map((cell) => cell.trim());
    const first = texts[0] as string;
    const isLabelled = !this.#hasLabel && texts.some((text) => totalLabel.test(text));
    const hasNumberedRows = this.#sums[0]?.some(({ amount }) => !Number.isNaN(amount)) === true;
    const isSetOff =
      first === "" ? !this.#hasEmptyStart : hasNumberedRows && /^\p{L}{3}/u.test(first);
    const isBare = this.hasLabelIn(row);
    return texts.some((text, at) =>
      (this.#sums[at] ?? []).some(({ amount, count }, mark) => {
        const last = amountOf(text, mark);
        const error = Math.abs(last / amount - 1);
        // The rows of a report may be rounded, and subtotals double their sum.
        if (isBare) return error < 0.01 || Math.abs((2 * last) / amount - 1) < 0.01;
        const isDigit = /^\d$/.test(text);
        const isUnlikely = count > 2 && (Math.abs(last) >= 100 || !Number.isInteger(last));
        return (
          error < 1e-9 && (isUnlikely || (count > 1 && (isLabelled || (isSetOff && !isDigit))))
        );
      }),
    );
  }
}

function addTo(sum: Sum, amount: number): void {
  sum.amount += amount;
  if (amount !== 0) sum.count++;
}

function amountOf(text: string, mark: number): number {
  return Number(numberJson(text.replace(/\s?[\p{Sc}%]\s?/u, ""), marks[mark] ?? ".") ?? Number.NaN);
}
