import { checkExactlyOnce, type ReadRecord } from "@sordini/toolkit/history";

/** What is stored after a run. The arrays are indexed by partition. */
export interface Stored {
  /** The number of input records that were acknowledged. */
  readonly sent: number;
  readonly inputs: readonly (readonly ReadRecord[])[];
  /** The output that a `read_committed` consumer gets. */
  readonly outputs: readonly (readonly ReadRecord[])[];
  readonly committedOffsets: readonly number[];
}

/** Returns no violations only if the output equals the input, and the group is at its end. */
export function violationsOf({ sent, inputs, outputs, committedOffsets }: Stored): string[] {
  const violations: string[] = [];
  const stored = inputs.flat().length;
  if (sent === 0) violations.push("No input was produced");
  if (stored !== sent) violations.push(`${sent} inputs were sent, but ${stored} are stored`);
  for (const [index, records] of inputs.entries()) {
    const partition = `input-${index}`;
    const committedOffset = committedOffsets[index] ?? 0;
    const end = (records.at(-1)?.offset ?? -1) + 1;
    if (committedOffset !== end) {
      violations.push(`${partition} ends at ${end}, but is committed up to ${committedOffset}`);
    }
    const values = (outputs[index] ?? []).map(({ value }) => value);
    const found = checkExactlyOnce({
      partition,
      inputs: records,
      committedOffset,
      outputs: values,
    });
    if (found !== null) violations.push(found.text);
  }
  return violations;
}
