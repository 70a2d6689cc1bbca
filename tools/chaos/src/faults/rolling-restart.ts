import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";

const inSyncMsMax = 60_000;

/** Restarts the nodes cleanly one at a time, as an upgrade does, awaiting full ISRs (F3). */
export const rollingRestart: FaultKind = {
  name: "rolling-restart",
  description: "SIGTERM and restart the nodes one at a time",
  scope: "cluster",
  holdMs: { min: 0, max: 0 },
  needs: [],
  prepare({ cluster, partitions, view }) {
    const codes: (number | null)[] = [];
    let rolling: Promise<void> = Promise.resolve();
    const roll = async (): Promise<void> => {
      for (const node of cluster.nodes) {
        codes.push(await node.stop());
        await startNode(node);
        await view.untilAllInSync(inSyncMsMax);
      }
    };
    return {
      text: "rolling restart",
      nodeIds: cluster.nodes.map(({ nodeId }) => nodeId),
      affected: partitions.map(({ partition }) => partition),
      inject() {
        rolling = roll();
        rolling.catch(() => undefined); // `heal` rethrows any error.
        return Promise.resolve();
      },
      async heal() {
        await rolling;
        if (codes.every((code) => code === 0)) return `exit codes ${codes.join(", ")}`;
        throw new FaultMissed(`a node did not stop cleanly: exit codes ${codes.join(", ")}`);
      },
    };
  },
};
