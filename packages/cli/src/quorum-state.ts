import type { ClusterDescription, QuorumDescription, QuorumReplica } from "@sordini/client";
import type { Context } from "./context.ts";

/** A controller that has not contacted the leader for this long is shown as down. */
const silentMsMax = 1_000;

/**
 * Returns whether a controller is out of contact with the leader. A new leader measures
 * `lastContactMs` from its own election, so a log end offset of 0 also counts as no contact.
 */
export function isDown({ lastContactMs, logEndOffset }: QuorumReplica): boolean {
  return lastContactMs === null || lastContactMs > silentMsMax || logEndOffset === 0;
}

/** Returns a warning for each voter whose node has returned with a new disk, as an observer. */
export function replacedVoters({ voters, observers }: QuorumDescription): string[] {
  const isBack = (id: number) => observers.some((each) => each.nodeId === id && !isDown(each));
  return voters
    .filter(({ nodeId }) => isBack(nodeId))
    .map(({ nodeId }) => {
      const fix = `\`sordini quorum remove ${nodeId}\`, then \`sordini quorum add ${nodeId}\``;
      return `controller ${nodeId} has a new disk and no vote (${fix})`;
    });
}

/**
 * Returns a warning if the quorum has fewer voters than it should. Without `wanted`, the expected
 * number is inferred from the leader's `controller.quorum.voters`. That list may be out of date,
 * but it still shows whether an even number of voters was intended, and how many failures the
 * quorum was meant to survive.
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
  // Four voters survive no more failures than three, so an even number is rarely intended.
  const isUnfinished = count % 2 === 0 && (hasObserver || count !== configured);
  // A list that names both a replaced controller and its successor is one longer than the quorum.
  const configuredOdd = configured % 2 === 0 ? configured - 1 : configured;
  return Math.max(isUnfinished ? count + 1 : count, configuredOdd);
}

/**
 * Prints a warning if there is no active controller. Only a controller fences brokers, so dead
 * brokers may then appear active and in sync.
 */
export function warnWithoutController({ stderr }: Context, cluster: ClusterDescription): void {
  if (cluster.controllerId !== null) return;
  stderr.write(
    "sordini: there is no active controller. A majority of controllers may be down, and the " +
      "state of the brokers may be out of date.\n",
  );
}
