import type { Millis } from "@sordini/base";
import type { Chance } from "../chance.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Fault } from "./fault.ts";

/** Slows down the syncs of all nodes, as on throttled cloud volumes. */
const allDisksSlow: Fault = {
  name: "all disks slow",
  weight: 1,
  inject(nemesis, chance) {
    const byMs = chance.pick([50, 200, 700]);
    const forMs = chance.pick([300, 2_000]);
    for (const { disk } of nemesis.cluster.machines.values()) {
      disk.slowDown(byMs);
      nemesis.later(forMs, "a disk is fast again", () => disk.slowDown(0));
    }
    return `by ${byMs} ms for ${forMs} ms`;
  },
};

/** Lets all nodes run only in short slices. */
const starvation: Fault = {
  name: "starvation",
  weight: 1,
  inject(nemesis, chance) {
    const pauseMs = chance.pick([30, 200]);
    const forMs = chance.pick([300, 1_500]);
    nemesis.onEnd(starve(nemesis.cluster, chance, { pauseMs, forMs }));
    return `pauses of about ${pauseMs} ms for ${forMs} ms`;
  },
};

/**
 * Imitates CPU starvation: each node alternates between a pause of about `pauseMs` and running for
 * a twentieth of that. Returns a function that prevents further pauses.
 */
export function starve(
  cluster: SimCluster,
  chance: Chance,
  { pauseMs, forMs }: { readonly pauseMs: Millis; readonly forMs: Millis },
): () => void {
  const { world } = cluster;
  let endMs = world.nowMs + forMs;
  for (const node of cluster.machines.values()) {
    const pause = (): void => {
      if (world.nowMs >= endMs) return;
      const { process } = node;
      process?.pause();
      world.after(chance.within(0.5, 1.5) * pauseMs, `n${node.nodeId} gets the CPU`, () => {
        process?.resume();
        world.after(pauseMs / 20, `n${node.nodeId} loses the CPU`, pause);
      });
    };
    pause();
  }
  return () => {
    endMs = world.nowMs;
  };
}

export const overloadFaults: readonly Fault[] = [allDisksSlow, starvation];
