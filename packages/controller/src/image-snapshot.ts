import type { Steps } from "@sordini/base";
import { encodeImage, type Image, joinBatches } from "@sordini/metadata";
import { snapshotParts } from "./limits.ts";

/** Encodes the image as the payload of a Raft snapshot, one part per step. */
export function* encodeInSteps(image: Image): Steps<Uint8Array> {
  const parts: Uint8Array[] = [];
  for (const part of encodeImage(image, snapshotParts)) {
    parts.push(part);
    yield;
  }
  return joinBatches(parts);
}
