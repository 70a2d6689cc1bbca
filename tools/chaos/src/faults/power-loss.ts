import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";

/** Simulates a power loss on all nodes at the same time, which discards unsynced data (F14). */
export const powerLoss: FaultKind = {
  name: "power-loss",
  description: "discard the unsynced data of all nodes, as a power loss does",
  scope: "cluster",
  holdMs: { min: 0, max: 1000 },
  needs: ["disks", "fsync"],
  prepare({ cluster, disks, partitions }) {
    const { nodes } = cluster;
    return {
      text: "power loss on all nodes",
      nodeIds: nodes.map(({ nodeId }) => nodeId),
      affected: partitions.map(({ partition }) => partition),
      async inject() {
        await Promise.all([...disks.values()].map((disk) => disk.mark()));
        await Promise.all(nodes.map((node) => node.kill()));
      },
      async heal() {
        const losses = await Promise.all([...disks.values()].map((disk) => disk.losePower()));
        await Promise.all(nodes.map(startNode));
        if (losses.length < nodes.length) throw new FaultMissed("a node has no separate disk");
        if (losses.some(({ lostUnsynced }) => !lostUnsynced)) {
          throw new FaultMissed("an unsynced file survived the power loss");
        }
        if (losses.some(({ keptSynced }) => !keptSynced)) {
          throw new FaultMissed("a synced file did not survive the power loss");
        }
        return "unsynced files lost their content, and synced files kept it";
      },
    };
  },
};
