import { isSame, type Voter } from "@sordini/raft";
import type { ClusterView, DurableRaft } from "../cluster-view.ts";

/** Returns a controller's identity, which consists of its node id and its directory id (I14). */
export function peerName({ nodeId, directoryId }: Voter): string {
  return `${nodeId}:${directoryId}`;
}

/** Returns the synced state of a voter, or undefined if its directory has been lost. */
export function diskOf(cluster: ClusterView, voter: Voter): DurableRaft | undefined {
  for (const disk of cluster.durableRafts()) {
    if (isSame(voter, disk.peer)) return disk;
  }
  return undefined;
}
