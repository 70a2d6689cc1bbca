import type { Offset } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";

/**
 * NoRecordSkipped: what the members of one group have processed of one partition, together and from
 * its start. A record may be processed again after a hand-over; none may be left out.
 */
export class Progress {
  /** Everything below was processed, or deleted. */
  #end: Offset = 0;
  #firstGap: string | null = null;

  /** What is below the log start nobody can process any more. */
  startsAt(logStart: Offset): void {
    this.#end = Math.max(this.#end, logStart);
  }

  /** A member has processed the records from `from` up to, and without, `to`. */
  processed({ from, to }: { readonly from: Offset; readonly to: Offset }): void {
    if (from > this.#end) this.#firstGap ??= `offsets ${this.#end} to ${from - 1}`;
    this.#end = Math.max(this.#end, to);
  }

  /** Throws for the first gap. At the end, when it is known what was lost with a disk. */
  judge(name: string): void {
    if (this.#firstGap === null) return;
    throw new InvariantViolation("NoRecordSkipped", `${name}: nobody processed ${this.#firstGap}`);
  }
}
