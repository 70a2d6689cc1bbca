import type { Epoch } from "@sordini/base";
import { recoveryEpochGap } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { parseFileName } from "@sordini/remote";

/** Returns true if the quorum has been recovered since the pointer's manifest was written. */
export function mayBeOutdated(pointer: RemotePointer | undefined, leaderEpoch: Epoch): boolean {
  const writtenIn = parseFileName(pointer?.manifest ?? "")?.leaderEpoch ?? 0;
  return writtenIn < leaderEpoch - (leaderEpoch % recoveryEpochGap);
}
