import { hintJitter, otherVoters } from "./state.ts";
import type { StepContext } from "./step-context.ts";
import type { AppendMessage, Index, Peer, PreVoteMessage } from "./types.ts";

// A directory that was restored from an earlier copy looks intact, but has forgotten votes and
// entries. Together with a lagging voter, it could elect a leader that lacks committed entries. No
// node can rule that out after a restart, so until it has caught up with a leader, it supports only
// a candidate that no voter is ahead of. It learns their positions from their pre-vote requests.
// The wait is bounded, because a majority must be able to continue alone
// (docs/design/metadata-quorum.md#rolled-back-disks).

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

/** Ends the survey once the log holds everything that the current leader has committed. */
export function surveyAppend({ state }: StepContext, append: AppendMessage, verified: Index): void {
  if (state.survey === null) return;
  const isCaughtUp = verified >= append.commit && state.log.termOf(append.commit) === append.term;
  state.survey = isCaughtUp ? null : { campaigns: new Map(), startedAt: null };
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

/** A higher term counts too, because this node may have forgotten a vote in the lower one. */
function isAhead({ term, last }: Campaign, of: Campaign): boolean {
  if (term > of.term || last.term > of.last.term) return true;
  return last.term === of.last.term && last.index > of.last.index;
}
