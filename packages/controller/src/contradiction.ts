import { AssertionError, type Offset } from "@sordini/base";
import { type Image, type MetadataRecord, replayAll } from "@sordini/metadata";

/**
 * A committed entry is inconsistent with the entries before it. This can happen after a voter's
 * memory was restored from a snapshot of its machine: it continues a leadership whose entries it
 * has forgotten, so a log can mix both histories. Every checksum is still valid, so only the
 * assertions in `replay` detect it.
 */
export class ContradictionError extends Error {
  override readonly name = "ContradictionError";
}

/** Replays an entry's records. Throws ContradictionError, with the index, if an assertion fails. */
export function applyEntry(
  image: Image,
  { index, records }: { readonly index: Offset; readonly records: readonly MetadataRecord[] },
): Image {
  try {
    return replayAll(image, records);
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    const message = `entry ${index} contradicts the entries before it (${error.message})`;
    throw new ContradictionError(message, { cause: error });
  }
}
