import { readFileSync, statSync } from "node:fs";
import type { NodeProcess } from "@sordini/testing";
import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

/**
 * Fills a node's disk (F11). The log directory rejects all writes after the first failed one (I26).
 * The node would restart by itself once space is free (docs/adr/0018), but `heal` restarts the
 * process so that the run does not have to wait.
 */
export const fullDisk: FaultKind = {
  name: "full-disk",
  what: "fill the disk of one node",
  reach: "node",
  holdMs: { min: 3000, max: 10_000 },
  needs: ["disks"],
  aim(stage, chance) {
    const { nodeId, as } = pickVictim(stage, chance);
    const node = stage.cluster.node(nodeId);
    const disk = stage.disks.get(nodeId);
    let logStart = 0;
    let filledBytes = 0;
    return {
      text: `full disk on node ${nodeId} (${as})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], stage.partitions),
      async inject() {
        if (disk === undefined) throw new FaultMissed(`node ${nodeId} has no separate disk`);
        logStart = statSync(node.logFile).size;
        filledBytes = await disk.fill();
      },
      async heal() {
        const words = complaintOf(node, logStart);
        await disk?.free();
        await node.stop();
        await startNode(node);
        if (words === undefined) throw new FaultMissed(`node ${nodeId} did not log ENOSPC`);
        return `filled ${filledBytes} bytes; node ${nodeId} logged: ${words}`;
      },
    };
  },
};

/** Returns the first log line after byte position `from` that mentions a full disk. */
function complaintOf({ logFile }: NodeProcess, from: number): string | undefined {
  const lines = readFileSync(logFile).subarray(from).toString().split("\n");
  return lines.find((line) => /ENOSPC|no space/i.test(line))?.slice(0, 300);
}
