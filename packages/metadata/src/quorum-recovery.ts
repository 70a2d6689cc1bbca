import type { Epoch } from "@sordini/base";
import type { PartitionState } from "./records.ts";

/**
 * Returns true if the quorum has been recovered since `leaderEpoch` of the partition. The metadata
 * may then have lost changes that followed that epoch (docs/design/metadata-quorum.md#recovery).
 * The epoch -1 of an empty log predates every recovery.
 */
export function predatesQuorumRecovery(
  { quorumRecoveryEpoch }: Pick<PartitionState, "quorumRecoveryEpoch">,
  leaderEpoch: Epoch,
): boolean {
  return quorumRecoveryEpoch !== undefined && leaderEpoch < quorumRecoveryEpoch;
}
