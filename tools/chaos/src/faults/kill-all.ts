import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";

/** Kills all nodes at the same time (F1). Process memory is lost, but the page cache survives. */
export const killAll: FaultKind = {
  name: "kill-all",
  description: "SIGKILL all nodes at the same time",
  scope: "cluster",
  holdMs: { min: 100, max: 2000 },
  needs: [],
  prepare({ cluster, partitions }) {
    const { nodes } = cluster;
    let killed: (number | undefined)[] = [];
    return {
      text: "kill -9 all nodes",
      nodeIds: nodes.map(({ nodeId }) => nodeId),
      affected: partitions.map(({ partition }) => partition),
      async inject() {
        killed = nodes.map(({ pid }) => pid);
        await Promise.all(nodes.map((node) => node.kill()));
      },
      async heal() {
        if (killed.includes(undefined)) throw new FaultMissed("a node was already down");
        await Promise.all(nodes.map(startNode));
        return `processes ${killed.join(", ")} exited`;
      },
    };
  },
};
