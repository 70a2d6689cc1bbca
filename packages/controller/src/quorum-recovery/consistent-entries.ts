import { MalformedError } from "@sordini/base";
import { decodeBatch, emptyImage, type Image, replay } from "@sordini/metadata";
import type { Entry } from "@sordini/raft";
import { applyEntry, ContradictionError } from "../contradiction.ts";

/** The entries before the first that contradicts what is before it. */
export interface ConsistentEntries {
  readonly entries: readonly Entry[];
  /** Which one does, and how; null when none does. */
  readonly contradiction: string | null;
}

/**
 * A controller ends at an entry that contradicts those before it, at each start again; a recovery
 * keeps what is before it. What cannot be decoded is passed over here: who reads the metadata says
 * so.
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
      const { records } = decodeBatch(body.payload);
      image = applyEntry(image, { index, records });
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
    return decodeBatch(snapshotPayload).records.reduce(replay, emptyImage);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return null;
  }
}
