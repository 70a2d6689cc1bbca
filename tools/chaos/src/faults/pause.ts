import type { FaultKind } from "./fault.ts";
import { Freeze } from "./freeze.ts";
import { affectedBy, pickVictim } from "./victims.ts";

/** Pauses one node (F2). It resumes with stale state and does not know that it was paused (B4). */
export const pause: FaultKind = {
  name: "pause",
  description: "SIGSTOP one node for 0.1 to 20 s",
  scope: "node",
  holdMs: { min: 100, max: 20_000 },
  needs: ["procfs"],
  prepare(context, chance) {
    const { nodeId, chosenAs } = pickVictim(context, chance);
    const freeze = new Freeze([context.cluster.node(nodeId)]);
    return {
      text: `pause node ${nodeId} (${chosenAs})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], context.partitions),
      inject: () => Promise.resolve(freeze.begin()),
      heal: () => freeze.end(),
    };
  },
};
