import { MalformedError } from "@sordini/base";
import { decodeRecords, emptyImage, type Image, replay } from "@sordini/metadata";
import type { Entry } from "@sordini/raft";
import { applyEntry, ContradictionError } from "../contradiction.ts";

/** The prefix of a log that can be replayed without a contradiction. */
export interface ConsistentEntries {
  readonly entries: readonly Entry[];
  /** A description of the first contradicting entry, or null if there is none. */
  readonly contradiction: string | null;
}

/**
 * Returns the entries before the first contradiction, which would crash a controller at every
 * start. Entries that cannot be decoded are skipped here, and `readMetadata` reports them.
 */
export function consistentEntries(
  snapshotPayload: Uint8Array | null,
  entries: readonly Entry[],
): ConsistentEntries {
  let image = snapshotPayload === null ? emptyImage : imageOf(snapshotPayload);
  if (image === null) return { entries, contradiction: null };
  for (const [position, { index, body }] of entries.entries()) {
    if (body.kind !== "records") continue;
    try {
      image = applyEntry(image, { index, records: decodeRecords(body.payload) });
    } catch (error) {
      if (error instanceof ContradictionError) {
        return { entries: entries.slice(0, position), contradiction: error.message };
      }
      if (!(error instanceof MalformedError)) throw error;
    }
  }
  return { entries, contradiction: null };
}

function imageOf(snapshotPayload: Uint8Array): Image | null {
  try {
    return decodeRecords(snapshotPayload).reduce(replay, emptyImage);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return null;
  }
}
