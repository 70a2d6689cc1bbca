import type { Violation } from "../log-history.ts";
import type { ReadRecord } from "./history.ts";

/** One input partition of a consume-process-produce loop, after every transaction has ended. */
export interface ProcessedPartition {
  /** The name of the input partition. */
  readonly partition: string;
  /** Its committed records, from the start. */
  readonly inputs: readonly ReadRecord[];
  /** The group's committed offset, or 0 if it has none. */
  readonly committedOffset: number;
  /** For each committed output, in the order of its partition, the value of the input behind it. */
  readonly outputs: readonly string[];
}

/**
 * Checks that the outputs agree with the committed offset (I36): each input below it has exactly
 * one output, in the same order, and no other input has any. Returns the first difference, or null.
 */
export function checkExactlyOnce(processed: ProcessedPartition): Violation | null {
  const { partition, inputs, committedOffset, outputs } = processed;
  const consumed = inputs.filter(({ offset }) => offset < committedOffset);
  const found = (problem: string): Violation => ({
    checker: "ExactlyOnce",
    text: `${partition} is committed up to ${committedOffset}, but ${problem}`,
  });
  for (const [index, output] of outputs.entries()) {
    const expected = consumed[index];
    if (expected?.value === output) continue;
    if (outputs.indexOf(output) < index) return found(`"${output}" was processed twice`);
    const input = inputs.find(({ value }) => value === output);
    if (input === undefined) return found(`the output "${output}" has no committed input`);
    if (expected === undefined) return found(`the input at ${input.offset} has an output`);
    return found(`the output of ${input.offset} is in the place of that of ${expected.offset}`);
  }
  const skipped = consumed[outputs.length];
  return skipped === undefined ? null : found(`the input at ${skipped.offset} has no output`);
}
