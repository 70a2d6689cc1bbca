import type { ClusterDescription, QuorumDescription, QuorumReplica } from "@sordini/client";
import type { Context } from "./context.ts";

/** After this long the leader's own log says that it misses a voter. */
const silentMsMax = 1_000;

/** A new leader counts the time from its election, and knows no log end until it is answered. */
export function isDown({ lastContactMs, logEndOffset }: QuorumReplica): boolean {
  return lastContactMs === null || lastContactMs > silentMsMax || logEndOffset === 0;
}

/** A sentence for each voter whose node is back with another disk, which has no vote. */
export function replacedVoters({ voters, observers }: QuorumDescription): string[] {
  const isBack = (id: number) => observers.some((each) => each.nodeId === id && !isDown(each));
  return voters
    .filter(({ nodeId }) => isBack(nodeId))
    .map(({ nodeId }) => {
      const cure = `\`sordini quorum remove ${nodeId}\`, then \`sordini quorum add ${nodeId}\``;
      return `controller ${nodeId} has a new disk and no vote (${cure})`;
    });
}

/** A sentence if one more voter would let the quorum survive one more failure, and one is there. */
export function missingVoter({ voters, observers }: QuorumDescription): string | undefined {
  const id = observers.find((each) => !isDown(each))?.nodeId;
  if (id === undefined || voters.length % 2 === 1) return undefined;
  const cure = `\`sordini quorum add ${id}\``;
  return `there are ${voters.length} voters, and controller ${id} has no vote (${cure})`;
}

/** Without a controller nobody is fenced, so that the dead look active and in sync. */
export function warnWithoutController({ stderr }: Context, cluster: ClusterDescription): void {
  if (cluster.controllerId !== null) return;
  stderr.write(
    "sordini: there is no active controller: most controllers may be down, and what brokers " +
      "say of each other may be out of date\n",
  );
}
