import type { Output } from "../../client/calls.ts";

export type Group = Output<"groups.describe">;
export type PartitionLag = Group["partitions"][number];

/** Adds up the lag of the partitions in which it is known. Returns null if there are none. */
export function totalLag(partitions: readonly PartitionLag[]): number | null {
  const known = partitions.flatMap(({ lag }) => lag ?? []);
  return known.length === 0 ? null : known.reduce((sum, lag) => sum + lag, 0);
}
