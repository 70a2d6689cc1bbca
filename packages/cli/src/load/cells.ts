// What the readers of single cells share.
import { UserError } from "../errors.ts";

/** A cell does not have the type of its column. `--bad-rows skip` leaves out its row. */
export class CellError extends UserError {}

/** Whether a trimmed cell is how R, pandas, spreadsheets or databases spell a missing value. */
export function isMissing(text: string): boolean {
  if (text.length > 4 || text.charCodeAt(text.length - 1) <= 0x39) return false;
  return /^(?:#?N\/?A|<NA>|NaN|NULL|None|\\N)$/i.test(text);
}
