import { readFileSync, statSync } from "node:fs";
import type { NodeProcess } from "@sordini/testing";
import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode, waitForEffect } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

/**
 * Fills a node's disk (F11). The log directory rejects all writes after the first failed one (I26).
 * The node would restart by itself once space is free (docs/design/storage.md#full-disks), but
 * `heal` restarts the process so that the run does not have to wait.
 */
export const fullDisk: FaultKind = {
  name: "full-disk",
  description: "fill the disk of one node",
  scope: "node",
  holdMs: { min: 3000, max: 10_000 },
  needs: ["disks"],
  prepare(context, chance) {
    const { nodeId, chosenAs } = pickVictim(context, chance);
    const node = context.cluster.node(nodeId);
    const disk = context.disks.get(nodeId);
    let logStart = 0;
    let filledBytes = 0;
    return {
      text: `full disk on node ${nodeId} (${chosenAs})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], context.partitions),
      async inject() {
        if (disk === undefined) throw new FaultMissed(`node ${nodeId} has no separate disk`);
        logStart = statSync(node.logFile).size;
        filledBytes = await disk.fill();
      },
      async heal() {
        // An overlapping fault can stop all writes, and only a write notices the full disk.
        await waitForEffect(0, () => Number(findDiskFullLine(node, logStart) !== undefined));
        const logLine = findDiskFullLine(node, logStart);
        await disk?.free();
        if (!node.isRunning) throw new Error(`Node ${nodeId} exited when its disk was full`);
        await node.stop();
        await startNode(node);
        if (logLine === undefined) throw new FaultMissed(`node ${nodeId} did not log ENOSPC`);
        return `filled ${filledBytes} bytes; node ${nodeId} logged: ${logLine}`;
      },
    };
  },
};

/** Returns the first log line after byte position `from` that mentions a full disk. */
function findDiskFullLine({ logFile }: NodeProcess, from: number): string | undefined {
  const lines = readFileSync(logFile).subarray(from).toString().split("\n");
  return lines.find((line) => /ENOSPC|no space/i.test(line))?.slice(0, 300);
}
