import { setTimeout as sleep } from "node:timers/promises";
import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

const upMs = { min: 50, max: 1500 } as const;

/** Kills and restarts one node repeatedly (F1), including in the middle of its recovery. */
export const restartStorm: FaultKind = {
  name: "restart-storm",
  description: "kill and restart one node repeatedly, even during its startup",
  scope: "node",
  holdMs: { min: 3000, max: 8000 },
  needs: [],
  prepare(context, chance) {
    const { nodeId, chosenAs } = pickVictim(context, chance);
    const node = context.cluster.node(nodeId);
    const aliveMs = Array.from({ length: 100 }, () => chance.between(upMs.min, upMs.max));
    let isOver = false;
    let kills = 0;
    let storm: Promise<void> = Promise.resolve();
    const killRepeatedly = async (): Promise<void> => {
      for (const ms of aliveMs) {
        await node.kill();
        kills++;
        if (isOver) return;
        // The start fails if the node is killed before it is serving, which is intended.
        node.start().catch(() => undefined);
        await sleep(ms);
      }
    };
    return {
      text: `restart storm on node ${nodeId} (${chosenAs})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], context.partitions),
      inject() {
        storm = killRepeatedly();
        return Promise.resolve();
      },
      async heal() {
        isOver = true;
        await storm;
        await node.kill();
        await startNode(node);
        if (kills < 2) throw new FaultMissed(`node ${nodeId} was killed only ${kills} times`);
        return `killed ${kills} times`;
      },
    };
  },
};
