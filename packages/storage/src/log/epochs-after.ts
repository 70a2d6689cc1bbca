import { assert, type EpochHistory } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, leaderEpochAt, nextOffsetAt } from "@sordini/records";
import type { RecordSet } from "../types.ts";

/**
 * Returns the epoch history after an append, and asserts that the offsets increase. A gap between
 * two batches belongs to the later batch's epoch: a replica that has a record of an earlier epoch
 * in that gap has diverged from this log.
 */
export function epochsAfter(epochs: EpochHistory, recordSet: RecordSet): EpochHistory {
  let history = epochs;
  let offset = recordSet.baseOffset;
  for (let at = 0; at < recordSet.bytes.length; at += batchSizeAt(recordSet.bytes, at)) {
    const baseOffset = baseOffsetAt(recordSet.bytes, at);
    assert(
      baseOffset >= offset,
      () => `batch at offset ${baseOffset} after one that ends at ${offset}`,
    );
    history = history.assign({ epoch: leaderEpochAt(recordSet.bytes, at), start: offset });
    offset = nextOffsetAt(recordSet.bytes, at);
  }
  assert(
    offset === recordSet.nextOffset,
    () => `the record set ends at ${offset}, not ${recordSet.nextOffset}`,
  );
  return history;
}

/** Returns true if the batches continue the log without a new leader epoch or an offset gap. */
export function continuesLog(epochs: EpochHistory, recordSet: RecordSet): boolean {
  const { bytes, baseOffset, nextOffset } = recordSet;
  const last = epochs.entries.at(-1);
  if (last === undefined || last.start >= baseOffset) return false;
  let offset = baseOffset;
  for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) {
    if (baseOffsetAt(bytes, at) !== offset || leaderEpochAt(bytes, at) !== last.epoch) return false;
    offset = nextOffsetAt(bytes, at);
  }
  return offset === nextOffset;
}
