import type { FaultContext, FaultKind, PreparedFault } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";
import { killAll } from "./kill-all.ts";
import { affectedBy, pickVictim, roles, type Victim } from "./victims.ts";

export const targets = [...roles, "all"] as const;
/** Selects the node to kill. `all` kills every node at the same time. */
export type Target = (typeof targets)[number];

/** Kills one node with SIGKILL and restarts it later (F1). */
export const kill: FaultKind = {
  name: "kill",
  description: "SIGKILL a leader, a follower, the controller or any node",
  scope: "node",
  holdMs: { min: 200, max: 6000 },
  needs: [],
  prepare: (context, chance) => prepareKill(context, pickVictim(context, chance)),
};

/** Returns a kill of the target. A single node stays down until the others accept its writes. */
export function killOf(target: Target): FaultKind {
  if (target === "all") return killAll;
  return {
    ...kill,
    holdMs: { min: 0, max: 500 },
    prepare: (context, chance) => ({
      ...prepareKill(context, pickVictim(context, chance, target)),
      awaitsFailover: true,
    }),
  };
}

export function prepareKill(context: FaultContext, { nodeId, chosenAs }: Victim): PreparedFault {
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
}
