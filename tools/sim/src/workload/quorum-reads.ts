import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimNode } from "../cluster/sim-node.ts";

/** The number of reads sent to each deposed leader. */
const readsPerLeader = 4;

/**
 * Sends quorum reads to deposed Raft leaders that may not know of their successor yet (I12). A
 * quorum read must reflect everything that any controller had applied before it began, so a leader
 * that was isolated or paused must not serve it (B4).
 */
export function readFromReplacedLeaders(cluster: SimCluster): void {
  const { world, shape } = cluster;
  const chance = new Chance(world.stream("quorum reads"));
  cluster.onLeadership((leader, event) => {
    if (event !== "elected") return;
    for (const replaced of cluster.nodes()) {
      if (replaced === leader || !isLeader(replaced)) continue;
      cluster.counts.add("a leader does not know its successor");
      for (let i = 0; i < readsPerLeader; i++) {
        const delayMs = chance.within(0, shape.raft.electionTimeoutMs.max);
        world.after(delayMs, `quorum read from n${replaced.nodeId}`, () => read(cluster, replaced));
      }
    }
  });
}

function isLeader({ controller }: SimNode): boolean {
  return controller?.raft.core.role.kind === "leader";
}

function read(cluster: SimCluster, { nodeId, process, controller }: SimNode): void {
  if (controller === null) return;
  process?.run(() => {
    const { appliedTo } = cluster;
    void controller.raft.readIndex().then(({ outcome }) => {
      const { applied } = controller.raft;
      if (outcome !== "ready" || applied >= appliedTo) return;
      const text = `controller ${nodeId} served a read after applying ${applied} entries`;
      cluster.world.fail(new InvariantViolation("I12", `${text}, but another had ${appliedTo}`));
    });
  });
}
