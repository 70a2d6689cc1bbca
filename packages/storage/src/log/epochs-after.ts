import { assert, type EpochHistory } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, leaderEpochAt, nextOffsetAt } from "@sordini/records";
import type { AppendRun } from "../types.ts";

/**
 * The history of a log to which `run` was appended; asserts that its batches ascend. What is not
 * there between two of them belongs to the epoch of the later one: whoever has a record there, of
 * an epoch before, has one that this log never had.
 */
export function epochsAfter(epochs: EpochHistory, run: AppendRun): EpochHistory {
  let history = epochs;
  let offset = run.baseOffset;
  for (let at = 0; at < run.bytes.length; at += batchSizeAt(run.bytes, at)) {
    const baseOffset = baseOffsetAt(run.bytes, at);
    assert(baseOffset >= offset, `batch at offset ${baseOffset} after one that ends at ${offset}`);
    history = history.assign({ epoch: leaderEpochAt(run.bytes, at), start: offset });
    offset = nextOffsetAt(run.bytes, at);
  }
  assert(offset === run.nextOffset, `the run ends at ${offset}, not at ${run.nextOffset}`);
  return history;
}

/** Whether each batch of `run` has the epoch of the one before it, and begins where that ends. */
export function continuesLog(epochs: EpochHistory, { bytes, baseOffset }: AppendRun): boolean {
  const last = epochs.entries.at(-1);
  if (last === undefined || last.start >= baseOffset) return false;
  let offset = baseOffset;
  for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) {
    if (baseOffsetAt(bytes, at) !== offset || leaderEpochAt(bytes, at) !== last.epoch) return false;
    offset = nextOffsetAt(bytes, at);
  }
  return true;
}
