import type { EpochHistory, EpochStart, Offset } from "@sordini/base";
import { batchSizeAt, leaderEpochAt, nextOffsetAt } from "@sordini/records";

/**
 * Extends the synced epoch history up to `end` with the epochs from the journal and the batches. If
 * two start at the same offset, the batch's epoch wins, because the other one wrote nothing.
 */
export function extendEpochs(
  synced: EpochHistory,
  later: readonly EpochStart[],
  end: Offset,
): EpochHistory {
  let history = synced.truncateTo(end + 1);
  for (const { epoch, start } of later.toSorted((a, b) => a.start - b.start)) {
    const isRelevant = start <= end && start >= (history.entries.at(-1)?.start ?? 0);
    if (!isRelevant || epoch < history.truncateTo(start).lastEpoch) continue;
    history = history.assign({ epoch, start });
  }
  return history;
}

/** Returns the epochs of a record set that follows the offset `start`. */
export function epochsIn(recordSet: Uint8Array, start: Offset): EpochStart[] {
  const found: EpochStart[] = [];
  let offset = start;
  for (let at = 0; at < recordSet.length; at += batchSizeAt(recordSet, at)) {
    const epoch = leaderEpochAt(recordSet, at);
    if (epoch !== found.at(-1)?.epoch) found.push({ epoch, start: offset });
    offset = nextOffsetAt(recordSet, at);
  }
  return found;
}
