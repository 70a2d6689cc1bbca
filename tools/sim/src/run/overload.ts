import type { Millis } from "@sordini/base";
import type { SimCluster } from "../cluster/sim-cluster.ts";

/**
 * Producers wait only for the disks of the ISR. When they keep those busy, a disk that is no faster
 * cannot catch up (seeds 3294, 5354), and a coordinator's commits take longer than its members wait
 * (seed 19718). Call the returned function after each event with whether a disk is behind. It
 * returns true once, when that has been so for half of `msMax`. The cluster must then recover in
 * the other half, with less load.
 */
export function watchOverload(
  { world, counts }: SimCluster,
  { msMax }: { readonly msMax: Millis },
): (isBehind: boolean) => boolean {
  let leftMs = msMax / 2;
  let calledMs = world.nowMs;
  return (isBehind) => {
    if (leftMs < 0) return false;
    if (isBehind) leftMs -= world.nowMs - calledMs;
    calledMs = world.nowMs;
    if (leftMs >= 0) return false;
    world.note("LOAD STOPPED");
    counts.add("load stopped because a disk was overloaded");
    return true;
  };
}
