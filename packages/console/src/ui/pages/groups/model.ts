import type { Output } from "../../client/calls.ts";

export type Group = Output<"groups.describe">;
export type PartitionLag = Group["partitions"][number];

/** Adds up the lag of the partitions in which it is known. Returns null if there are none. */
export function totalLag(partitions: readonly PartitionLag[]): number | null {
  const known = partitions.flatMap(({ lag }) => lag ?? []);
  return known.length === 0 ? null : known.reduce((sum, lag) => sum + lag, 0);
}

/** Returns the age of the oldest unread record, or null if no partition with a lag reports one. */
export function timeLag(partitions: readonly PartitionLag[]): number | null {
  const [oldestMs = null] = partitions.flatMap((each) => each.lagMs ?? []).sort((a, b) => b - a);
  return oldestMs === 0 && partitions.some(({ lag, lagMs }) => lag && lagMs === null)
    ? null
    : oldestMs;
}
