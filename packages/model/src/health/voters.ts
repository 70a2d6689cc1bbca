import type { ControllerFacts, QuorumFacts } from "./facts.ts";

/** A controller that has not contacted the leader for this long counts as down. */
export const controllerSilentMsMax = 1_000;
/** A controller that has been behind the leader for this long counts as lagging. */
const controllerBehindMsMax = 5_000;

/** A defect in the set of voters, as two phrases. */
export interface VoterProblem {
  readonly problem: string;
  readonly fix: string;
}

/**
 * Returns whether a controller is out of contact with the leader. A new leader measures
 * `lastContactMs` from its own election, so a log end offset of 0 also counts as no contact.
 */
export function isDown({ lastContactMs, logEndOffset }: ControllerFacts): boolean {
  return lastContactMs === null || lastContactMs > controllerSilentMsMax || logEndOffset === 0;
}

/** Returns whether a controller is in contact, but has lacked committed entries for a while. */
export function isLagging(controller: ControllerFacts, { highWatermark }: QuorumFacts): boolean {
  const { logEndOffset, lastCaughtUpMs } = controller;
  const isLate = lastCaughtUpMs === null || lastCaughtUpMs > controllerBehindMsMax;
  return !isDown(controller) && logEndOffset < highWatermark && isLate;
}

/** Returns whether a voter's node has returned with a new disk, as an observer. */
export function hasNewDisk({ nodeId }: ControllerFacts, { observers }: QuorumFacts): boolean {
  return observers.some((each) => each.nodeId === nodeId && !isDown(each));
}

/** Returns a problem for each voter whose node has returned with a new disk. */
export function findReplacedVoters(quorum: QuorumFacts): VoterProblem[] {
  return quorum.voters
    .filter((voter) => hasNewDisk(voter, quorum))
    .map(({ nodeId }) => ({
      problem: `controller ${nodeId} has a new disk and no vote`,
      fix: `\`sordini quorum remove ${nodeId}\`, then \`sordini quorum add ${nodeId}\``,
    }));
}

/**
 * Returns a problem if the quorum has fewer voters than it should. Without `wanted`, the expected
 * number is inferred from the leader's `controller.quorum.voters`. That list may be out of date,
 * but it still shows whether an even number of voters was intended, and how many failures the
 * quorum was meant to survive.
 */
export function findMissingVoter(
  quorum: QuorumFacts,
  wanted?: number,
): (VoterProblem & { readonly hasCandidate: boolean }) | null {
  const count = quorum.voters.length;
  const observerId = quorum.observers.find((each) => !isDown(each))?.nodeId;
  const hasCandidate = observerId !== undefined;
  const expected = wanted ?? expectedVoterCount(quorum, hasCandidate);
  if (count >= expected) return null;
  const found = count === 1 ? "there is 1 voter" : `there are ${count} voters`;
  if (hasCandidate) {
    const problem = `${found}, and controller ${observerId} has no vote`;
    return { problem, fix: `\`sordini quorum add ${observerId}\``, hasCandidate };
  }
  const fix = "start another controller, then `sordini quorum add` it";
  return { problem: `${found}, not ${expected}`, fix, hasCandidate };
}

function expectedVoterCount(quorum: QuorumFacts, hasObserver: boolean): number {
  const count = quorum.voters.length;
  const configured = quorum.configuredVoterCount ?? count;
  // Four voters survive no more failures than three, so an even number is rarely intended.
  const isUnfinished = count % 2 === 0 && (hasObserver || count !== configured);
  // A list that names both a replaced controller and its successor is one longer than the quorum.
  const configuredOdd = configured % 2 === 0 ? configured - 1 : configured;
  return Math.max(isUnfinished ? count + 1 : count, configuredOdd);
}

/** Returns how many of the voters must agree. */
export function majorityOf({ voters }: { readonly voters: readonly unknown[] }): number {
  return Math.floor(voters.length / 2) + 1;
}
