import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

/** Kills one node with SIGKILL and restarts it later (F1). */
export const kill: FaultKind = {
  name: "kill",
  description: "SIGKILL a leader, a follower, the controller or any node",
  scope: "node",
  holdMs: { min: 200, max: 6000 },
  needs: [],
  prepare(context, chance) {
    const { nodeId, chosenAs } = pickVictim(context, chance);
    const node = context.cluster.node(nodeId);
    let killed: number | undefined;
    return {
      text: `kill -9 node ${nodeId} (${chosenAs})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], context.partitions),
      async inject() {
        killed = node.pid;
        await node.kill();
      },
      async heal() {
        if (killed === undefined) throw new FaultMissed(`node ${nodeId} was already down`);
        await startNode(node);
        return `process ${killed} exited and was replaced by ${node.pid}`;
      },
    };
  },
};
