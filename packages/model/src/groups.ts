/**
 * A group's protocol. With "consumer" (KIP-848), which this SDK uses, the coordinator assigns
 * partitions. With "classic", a member assigns them.
 */
export type GroupType = "classic" | "consumer";

/**
 * A group's state. A rebalancing "classic" group is in "PreparingRebalance" or
 * "CompletingRebalance". A rebalancing "consumer" group is in "Reconciling".
 */
export type GroupState =
  "Empty" | "Stable" | "PreparingRebalance" | "CompletingRebalance" | "Reconciling";

export const groupTypes: readonly GroupType[] = ["classic", "consumer"];

export const groupStates: readonly GroupState[] = [
  "Empty",
  "Stable",
  "PreparingRebalance",
  "CompletingRebalance",
  "Reconciling",
];
