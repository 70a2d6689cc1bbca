import type { FaultKind } from "./fault.ts";
import { Freeze } from "./freeze.ts";
import { nodeNames } from "./victims.ts";

/**
 * Pauses a majority of the nodes (F2). The remaining node must not make progress alone, and all
 * leases may have expired by the time the others resume.
 */
export const pauseMajority: FaultKind = {
  name: "pause-majority",
  description: "SIGSTOP a majority of the nodes for 0.1 to 20 s",
  scope: "cluster",
  holdMs: { min: 100, max: 20_000 },
  needs: ["procfs"],
  prepare({ cluster, partitions }, chance) {
    const spared = chance.pick(cluster.nodes);
    const nodes = cluster.nodes.filter((node) => node !== spared);
    const nodeIds = nodes.map(({ nodeId }) => nodeId);
    const freeze = new Freeze(nodes);
    return {
      text: `pause ${nodeNames(nodeIds)}`,
      nodeIds,
      affected: partitions.map(({ partition }) => partition),
      inject: () => Promise.resolve(freeze.begin()),
      heal: () => freeze.end(),
    };
  },
};
