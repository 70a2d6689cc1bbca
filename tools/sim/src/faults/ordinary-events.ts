import type { Millis, NodeId } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { overload } from "./overload-faults.ts";
import { restartCleanly } from "./process-faults.ts";

// These events happen to any cluster, and must leave no trace (I100). Only the profile "ordinary"
// draws them.

/** Stops all nodes at once, as `docker compose restart` does, and starts them in any order. */
const clusterRestart: Fault = {
  name: "cluster restart",
  weight: 2,
  inject(nemesis, chance) {
    const nodes = nemesis.awake.filter(({ isStopping }) => !isStopping);
    for (const node of nodes) restartCleanly(nemesis, node, nemesis.pickDownMs(chance));
    return `${nodes.length} nodes`;
  },
};

/** A broker misses a topic's deletion and many records, and may catch up over a narrow link. */
const longRestart: Fault = {
  name: "long restart",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, topics } = nemesis;
    const node = cluster.node(chance.pick(cluster.brokerIds));
    const downMs = chance.pick([2_000, 5_000]);
    void topics.createAndDelete(async () => {
      await new Promise<void>((resolve) => nemesis.later(200, "a long restart", resolve));
      if (!node.isStopping) restartCleanly(nemesis, node, downMs);
      await new Promise<void>((resolve) => nemesis.later(1_000, "a topic is deleted", resolve));
    });
    if (chance.isHit(0.5)) {
      nemesis.later(downMs, "links are narrow", () => narrowLinksOf(nemesis, node.nodeId, chance));
    }
    return `n${node.nodeId} for ${downMs} ms`;
  },
};

const narrowLinks: Fault = {
  name: "narrow links",
  weight: 2,
  inject: (nemesis, chance) =>
    narrowLinksOf(nemesis, chance.pick(nemesis.cluster.brokerIds), chance),
};

/** A disk stalls for a moment, which is too short to justify any reaction. */
const briefStall: Fault = {
  name: "brief disk stall",
  weight: 3,
  inject({ cluster, nodeIds }, chance) {
    const nodeId = chance.pick(nodeIds);
    const forMs = chance.pick([100, 300, 600]);
    cluster.node(nodeId).disk.stall(forMs);
    return `n${nodeId} for ${forMs} ms`;
  },
};

/** A disk is slow for a few seconds. Its broker may be degraded meanwhile, but no other one. */
const hiccup: Fault = {
  name: "disk hiccup",
  weight: 2,
  inject(nemesis, chance) {
    const { nodeId, disk } = nemesis.cluster.node(chance.pick(nemesis.nodeIds));
    const forMs = chance.pick([2_000, 4_000]);
    disk.slowDown(300);
    nemesis.slowDisksUntilMs.set(nodeId, nemesis.cluster.nowMs + forMs);
    nemesis.later(forMs, "a disk hiccup ends", () => disk.recover());
    return `n${nodeId} for ${forMs} ms`;
  },
};

/** All nodes reach their CPU limit. */
const cpuLimits: Fault = {
  name: "CPU limits",
  weight: 2,
  inject(nemesis, chance) {
    const forMs = chance.pick([4_000, 8_000]);
    nemesis.onEnd(overload(nemesis.cluster, chance, forMs));
    return `for ${forMs} ms`;
  },
};

export const ordinaryEvents = [
  clusterRestart,
  longRestart,
  narrowLinks,
  briefStall,
  hiccup,
  cpuLimits,
];

const narrowMs: Millis = 6_000;

/** The links carry what the producers write, but a backlog fills them for seconds. */
function narrowLinksOf(nemesis: Nemesis, nodeId: NodeId, chance: Chance): string {
  const { network } = nemesis.cluster;
  const bytesPerSecond = chance.pick([15_000, 50_000]);
  const others = nemesis.nodeIds.filter((id) => id !== nodeId);
  const limitTo = (limit: number | null): void => {
    for (const other of others) {
      network.limitBandwidth(nodeId, other, limit);
      network.limitBandwidth(other, nodeId, limit);
    }
  };
  limitTo(bytesPerSecond);
  nemesis.later(narrowMs, "links are fast", () => limitTo(null));
  return `n${nodeId} at ${bytesPerSecond} bytes/s`;
}
