import type { Epoch } from "@sordini/base";
import { type Image, recoveryEpochGap } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { parseFileName } from "@sordini/remote";

/** Returns true if the quorum has been recovered since the pointer's manifest was written. */
export function mayBeOutdated(
  image: Image,
  pointer: RemotePointer | undefined,
  leaderEpoch: Epoch,
): boolean {
  // Elections also raise leader epochs, but a recovery makes the broker epochs jump too.
  if (image.lastBrokerEpoch < recoveryEpochGap) return false;
  const writtenIn = parseFileName(pointer?.manifest ?? "")?.leaderEpoch ?? 0;
  return writtenIn < leaderEpoch - (leaderEpoch % recoveryEpochGap);
}
