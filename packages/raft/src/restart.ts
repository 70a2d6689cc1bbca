import { randomBelow } from "@sordini/base";
import { skippedTerms, skippingTermMax } from "./limits.ts";
import { hintJitter, otherVoters } from "./state.ts";
import type { StepContext } from "./step-context.ts";
import type { AppendMessage, Index, Peer, PreVoteMessage, VoteMessage } from "./types.ts";

// A directory that was restored from an earlier copy looks intact, but has forgotten votes and
// entries. Together with a lagging voter, it could elect a leader that lacks committed entries. No
// node can rule that out after a restart, so until it has caught up with a leader, it supports only
// a candidate that no voter is ahead of. It learns their positions from their pre-vote requests.
// The wait is bounded, because a majority must be able to continue alone (docs/adr/0077).
//
// An election that proceeds after the wait may repeat a forgotten term. Different entries would
// then have the same index and term, which log matching cannot detect (I3). So it skips terms.

type Campaign = Pick<PreVoteMessage, "term" | "last">;

/** How many times longer a node waits for a voter that is known to be ahead of the candidate. */
const aheadWaitFactor = 4;

/** Records the position of a voter from its pre-vote request. */
export function surveyPreVote({ state, now }: StepContext, from: Peer, campaign: Campaign): void {
  const { survey, role } = state;
  if (survey === null || !otherVoters(state).some(({ nodeId }) => nodeId === from.nodeId)) return;
  const isFirst = !survey.campaigns.has(from.nodeId);
  survey.campaigns.set(from.nodeId, campaign);
  survey.startedAt ??= now;
  // The sender may have just started, in which case it has missed this node's last request.
  if (isFirst && role.kind === "prospective") role.electionAt = now + hintJitter(state);
}

/** Notices a candidate that has skipped terms since its pre-vote, which saves a second election. */
export function surveyVote(
  { state: { survey } }: StepContext,
  from: Peer,
  vote: VoteMessage,
): void {
  const preVote = survey?.campaigns.get(from.nodeId);
  if (survey === null || preVote === undefined) return;
  if (vote.term >= preVote.term + skippedTerms.min) survey.hasSkipped = true;
}

/** Ends the survey once the log holds everything that the current leader has committed. */
export function surveyAppend({ state }: StepContext, append: AppendMessage, verified: Index): void {
  if (state.survey === null) return;
  const isCaughtUp = verified >= append.commit && state.log.termOf(append.commit) === append.term;
  state.survey = isCaughtUp ? null : { campaigns: new Map(), startedAt: null, hasSkipped: false };
}

/**
 * Returns true if this node may support the campaign, which may be its own. Call it after all other
 * conditions, because it starts the wait if no pre-vote request has done so.
 */
export function maySupport({ state, now }: StepContext, campaign: Campaign): boolean {
  const { survey, options } = state;
  if (survey === null) return true;
  const others = otherVoters(state).map(({ nodeId }) => survey.campaigns.get(nodeId));
  const isBehind = others.some((other) => other !== undefined && isAhead(other, campaign));
  if (!isBehind && !others.includes(undefined)) return true;
  survey.startedAt ??= now;
  return now >= survey.startedAt + options.restartWaitMs * (isBehind ? aheadWaitFactor : 1);
}

/**
 * Returns how many terms the caller must skip instead of voting in the campaign's term. It is 0 if
 * no voter can have seen that term, or if this node has already skipped. The number is random,
 * because the forgotten election may have skipped from the same term.
 */
export function takeTermsToSkip({ state }: StepContext, campaign: Campaign): number {
  const { survey, random } = state;
  if (survey === null || survey.hasSkipped || campaign.term > skippingTermMax) return 0;
  const others = otherVoters(state).map(({ nodeId }) => survey.campaigns.get(nodeId));
  if (others.every((other) => other !== undefined && other.term <= campaign.term)) return 0;
  survey.hasSkipped = true;
  return skippedTerms.min + randomBelow(random, skippedTerms.max - skippedTerms.min);
}

/** A higher term counts too, because this node may have forgotten a vote in the lower one. */
function isAhead({ term, last }: Campaign, of: Campaign): boolean {
  if (term > of.term || last.term > of.last.term) return true;
  return last.term === of.last.term && last.index > of.last.index;
}
