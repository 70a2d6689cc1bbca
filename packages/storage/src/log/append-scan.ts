import { assert, type EpochHistory, type Offset } from "@sordini/base";
import { baseOffsetAt, batchSizeAt, leaderEpochAt, nextOffsetAt } from "@sordini/records";
import { withPrefixAt } from "../journal/journal-format.ts";
import type { RecordSet } from "../types.ts";

interface ScannedAppend {
  /** The epoch history after the append. */
  readonly epochs: EpochHistory;
  /** True if a batch is the first of its leader epoch, or follows an offset gap. */
  readonly requiresSync: boolean;
  /** See `prefixCrcOf`. */
  readonly prefixCrc: number;
}

/**
 * Walks the batch headers of an append before the log changes, and asserts that the offsets
 * increase. A gap between two batches belongs to the later batch's epoch: a replica that has a
 * record of an earlier epoch in that gap has diverged from this log.
 */
export function scanAppend(before: EpochHistory, recordSet: RecordSet): ScannedAppend {
  const { bytes, nextOffset } = recordSet;
  const last = before.entries.at(-1);
  let epochs = before;
  let offset = recordSet.baseOffset;
  let requiresSync = last === undefined || last.start >= offset;
  let prefixCrc = 0;
  for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) {
    const baseOffset = baseOffsetAt(bytes, at);
    const epoch = leaderEpochAt(bytes, at);
    requiresSync ||= baseOffset !== offset || epoch !== last?.epoch;
    if (requiresSync) {
      assertAscending(baseOffset, offset);
      epochs = epochs.assign({ epoch, start: offset });
    }
    prefixCrc = withPrefixAt(bytes, at, prefixCrc);
    offset = nextOffsetAt(bytes, at);
  }
  assert(offset === nextOffset, () => `the record set ends at ${offset}, not ${nextOffset}`);
  return { epochs, requiresSync, prefixCrc };
}

/** This is a separate function, because a closure in the loop would allocate for every batch. */
function assertAscending(baseOffset: Offset, end: Offset): void {
  assert(baseOffset >= end, () => `batch at offset ${baseOffset} after one that ends at ${end}`);
}
