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

/**
 * Returns a sentence if the quorum has fewer voters than it should. Without `wanted`, the number is
 * inferred from the leader's settings. They may be old, but they still tell whether an even number
 * was intended, and how many failures the quorum was meant to survive.
 */
export function missingVoter(quorum: QuorumDescription, wanted?: number): string | undefined {
  const count = quorum.voters.length;
  const observerId = quorum.observers.find((each) => !isDown(each))?.nodeId;
  const expected = wanted ?? expectedVoterCount(quorum, observerId !== undefined);
  if (count >= expected) return undefined;
  const found = count === 1 ? "there is 1 voter" : `there are ${count} voters`;
  if (observerId !== undefined) {
    const command = `\`sordini quorum add ${observerId}\``;
    return `${found}, and controller ${observerId} has no vote (${command})`;
  }
  const fix = "start another controller, then `sordini quorum add` it";
  if (wanted !== undefined) return `${found}, not ${expected} (${fix})`;
  const accept = `if that is intended, use \`sordini cluster wait --voters ${count}\``;
  return `${found}, not ${expected} (${fix}; ${accept})`;
}

function expectedVoterCount(quorum: QuorumDescription, hasObserver: boolean): number {
  const count = quorum.voters.length;
  const configured = quorum.configuredVoterCount ?? count;
  // An even number survives no more failures than one voter less, so it is rarely intended.
  const isUnfinished = count % 2 === 0 && (hasObserver || count !== configured);
  // A list that names both a replaced controller and its successor is one longer than the quorum.
  const configuredOdd = configured % 2 === 0 ? configured - 1 : configured;
  return Math.max(isUnfinished ? count + 1 : count, configuredOdd);
}

/** Without a controller nobody is fenced, so that the dead look active and in sync. */
export function warnWithoutController({ stderr }: Context, cluster: ClusterDescription): void {
  if (cluster.controllerId !== null) return;
  stderr.write(
    "sordini: there is no active controller: most controllers may be down, and what brokers " +
      "say of each other may be out of date\n",
  );
}
