import {
  type Image,
  type PartitionRef,
  partitionOf,
  predatesQuorumRecovery,
} from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { parseFileName } from "../format/index.ts";

/**
 * Returns true if the quorum has been recovered since the pointer's manifest was written. After a
 * recovery, a partition without a pointer may have lost it.
 */
export function mayBeOutdated(
  image: Image,
  ref: PartitionRef,
  pointer: RemotePointer | undefined,
): boolean {
  const state = partitionOf(image, ref);
  if (state?.quorumRecoveryEpoch === undefined) return false;
  return predatesQuorumRecovery(state, parseFileName(pointer?.manifest ?? "")?.leaderEpoch ?? -1);
}
