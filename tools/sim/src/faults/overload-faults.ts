import { type Millis, type NodeId, shuffled } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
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
 * Gives all nodes the same CPU limit and too much load. As on real nodes with a tenth of a core,
 * one at a time has event-loop ticks of up to two seconds, while the others mostly wait for it.
 * Returns a function that ends the overload early.
 */
export function overload(cluster: SimCluster, chance: Chance, forMs: Millis): () => void {
  const nodeIds = shuffled(chance.rng, [...cluster.machines.keys()]);
  const busiestMs = chance.pick([400, 800, 1_300]);
  const startMs = cluster.nowMs;
  const busiest = () => nodeIds[Math.floor((cluster.nowMs - startMs) / 8_000) % nodeIds.length];
  return starve(cluster, chance, { pauseMs: (id) => (id === busiest() ? busiestMs : 40), forMs });
}

interface Starvation {
  readonly pauseMs: Millis | ((nodeId: NodeId) => Millis);
  readonly forMs: Millis;
}

/**
 * Imitates CPU starvation: each node alternates between a pause of about `pauseMs` and running for
 * a twentieth of that. Returns a function that prevents further pauses.
 */
export function starve(
  cluster: SimCluster,
  chance: Chance,
  { pauseMs, forMs }: Starvation,
): () => void {
  const { world } = cluster;
  let endMs = world.nowMs + forMs;
  for (const node of cluster.machines.values()) {
    const pause = (): void => {
      if (world.nowMs >= endMs) return;
      const { process } = node;
      const ownMs = typeof pauseMs === "number" ? pauseMs : pauseMs(node.nodeId);
      process?.pause();
      world.after(chance.within(0.5, 1.5) * ownMs, `n${node.nodeId} gets the CPU`, () => {
        process?.resume();
        world.after(ownMs / 20, `n${node.nodeId} loses the CPU`, pause);
      });
    };
    pause();
  }
  return () => {
    endMs = world.nowMs;
  };
}

export const overloadFaults: readonly Fault[] = [allDisksSlow, starvation];
