import type { Millis } from "@sordini/base";
import type { SimCluster } from "../cluster/sim-cluster.ts";

/**
 * Detects a disk that stays behind because of the load. Producers wait only for the disks of the
 * ISR. When they saturate those, a replica with an equally slow disk cannot catch up, and a
 * coordinator's commits outlast its members' timeouts.
 *
 * Call the returned function after each event with whether a disk is behind. It returns true
 * exactly once, when a disk has been behind for half of `msMax`. The caller then reduces the load,
 * and the cluster must recover in the other half.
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
