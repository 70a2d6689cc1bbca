import { peerKey } from "@sordini/raft";
import { durableRaftOf } from "../cluster/durable-raft.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { metadataDirectory, type SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";

/**
 * Restores a controller's directory from an earlier copy, often during a power failure of all
 * nodes. The quorum survives that only if the other copies of the forgotten entries are present
 * (docs/design/metadata-quorum.md#rolled-back-disks). So if another voter lacks some of them, the
 * fault waits until the moment at which all nodes return.
 */
export const metadataRollback: Fault = {
  name: "metadata rolled back",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const hasLog = ({ controller }: SimNode) => controller?.isCaughtUp === true;
    const targets = cluster
      .nodes()
      .filter((node) => hasLog(node) && (durableRaftOf(node)?.last ?? 0) > 0);
    if (targets.length === 0 || cluster.shape.raft.restartWaitMs === 0) return null;
    const target = chance.pick(targets);
    const isAllowed = () => budget.areVotersIntact && budget.allowsRaft(target);
    if (!isAllowed()) return null;
    const membership = membershipOf(cluster, target);
    const restore = copyMetadata(cluster, target);
    const isBlackout = cluster.shape.durability === "fsync" && chance.isHit(0.6);
    const rollBack = (): SimNode[] => {
      if (!isAllowed() || membershipOf(cluster, target) !== membership) return [];
      const stopped = isBlackout ? cluster.nodes() : [target];
      for (const node of isBlackout ? stopped : []) {
        node.losePower("silent");
        cluster.ended(node);
      }
      cluster.kill(target);
      budget.spendRaft(target);
      restore();
      return stopped;
    };
    let isDone = false;
    nemesis.later(chance.pick([50, 500, 2_000]), `n${target.nodeId} may be rolled back`, () => {
      isDone = isFullyReplicated(nemesis, target);
      if (isDone)
        for (const node of rollBack()) nemesis.startLater(node, nemesis.pickDownMs(chance));
    });
    nemesis.onEnd(() => {
      if (!isDone) rollBack();
    });
    return `n${target.nodeId} is copied`;
  },
};

/** Copies the controller's directory. Returns a function that restores it on the stopped node. */
export function copyMetadata(cluster: SimCluster, node: SimNode): () => void {
  const { disk } = node;
  const paths = () => disk.files.paths().filter((path) => path.startsWith(metadataDirectory));
  const files = paths().map((path) => ({ path, bytes: disk.files.bytesOf(path) }));
  const pairs = disk.store.durable;
  return () => {
    for (const path of paths()) disk.files.unlink(path);
    for (const { path, bytes } of files) disk.files.plant(path, bytes);
    disk.store.restore(pairs);
    cluster.onRaftRolledBack(node);
  };
}

function membershipOf({ voters: { voters } }: SimCluster, node: SimNode): string {
  return [durableRaftOf(node)?.peer.directoryId, ...voters.map(peerKey)].join();
}

/** Returns true if all voters have synced the node's last entry, and it has not voted since. */
function isFullyReplicated({ cluster }: Nemesis, node: SimNode): boolean {
  const own = durableRaftOf(node);
  if (own === null) return false;
  return cluster.voters.voters.every(
    ({ nodeId }) => durableRaftOf(cluster.node(nodeId))?.termOf(own.last) === own.term,
  );
}
