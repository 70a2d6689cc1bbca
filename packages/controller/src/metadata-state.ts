import type { Offset, Steps } from "@sordini/base";
import {
  decodeRecords,
  emptyImage,
  encodeImage,
  type Image,
  joinBatches,
  metadataVersionOf,
  NewerRecordError,
  replayAll,
} from "@sordini/metadata";
import type { Entry } from "@sordini/raft";
import { applyEntry } from "./contradiction.ts";
import { snapshotParts } from "./limits.ts";

/** The metadata image that results from the committed Raft entries applied on this controller. */
export class MetadataState {
  /** The highest metadata.version that this controller supports. */
  readonly supportedLevel: number;
  #image: Image = emptyImage;
  #applied: Offset = 0;

  constructor(supportedLevel: number) {
    this.supportedLevel = supportedLevel;
  }

  get image(): Image {
    return this.#image;
  }

  /** The index of the last applied entry. */
  get applied(): Offset {
    return this.#applied;
  }

  /** Applies committed entries. Throws if one is malformed, too new, or inconsistent. */
  apply(entries: readonly Entry[]): void {
    for (const { index, body } of entries) {
      this.#applied = index;
      if (body.kind !== "records") continue;
      this.#image = applyEntry(this.#image, { index, records: decodeRecords(body.payload) });
      this.#checkLevel();
    }
  }

  /** Replaces the image with the snapshot that was taken at `index`. */
  loadSnapshot(payload: Uint8Array, index: Offset): void {
    this.#image = replayAll(emptyImage, decodeRecords(payload));
    this.#checkLevel();
    this.#applied = index;
  }

  /** Encodes the current image as the payload of a Raft snapshot, one part per step. */
  snapshot(): Steps<Uint8Array> {
    return encodeInSteps(this.#image);
  }

  /** Fails early with a clear message, rather than later at the first unknown record. */
  #checkLevel(): void {
    const finalized = metadataVersionOf(this.#image);
    if (finalized <= this.supportedLevel) return;
    throw new NewerRecordError(
      `The cluster has finalized metadata.version ${finalized}, but this controller supports up ` +
        `to ${this.supportedLevel}: upgrade it`,
    );
  }
}

function* encodeInSteps(image: Image): Steps<Uint8Array> {
  const parts: Uint8Array[] = [];
  for (const part of encodeImage(image, snapshotParts)) {
    parts.push(part);
    yield;
  }
  return joinBatches(parts);
}
