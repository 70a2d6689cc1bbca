import { assert } from "@sordini/base";
import { currentTerm, isEligible, otherVoters, type RaftState } from "./state.ts";
import { peerKey } from "./voters.ts";
import type { Index, Term } from "./types.ts";

/** The values that must not decrease during a step. */
export interface Milestones {
  readonly term: Term;
  readonly commit: Index;
  readonly deliveredIndex: Index;
  readonly snapshot: Index;
}

export function milestonesOf(state: RaftState): Milestones {
  return {
    term: currentTerm(state),
    commit: state.commit,
    deliveredIndex: state.deliveredIndex,
    snapshot: state.log.snapshot.index,
  };
}

/** Checks the cheap invariants of one node after each step. Tests check those of the cluster. */
export function checkInvariants(state: RaftState, before: Milestones): void {
  const { log, commit, deliveredIndex, role } = state;
  const term = currentTerm(state);
  assert(term >= before.term, `I2: the term went back from ${before.term} to ${term}`);
  assert(log.last.term <= term, `I2: the log is in term ${log.last.term}, the node in ${term}`);
  assert(commit >= before.commit, `I6: the commit index went back to ${commit}`);
  assert(commit <= log.last.index, `I5: commit ${commit} beyond the end ${log.last.index}`);
  assert(
    deliveredIndex >= before.deliveredIndex,
    `B15: the delivered index went back to ${deliveredIndex}`,
  );
  assert(deliveredIndex <= commit, `I7: delivered ${deliveredIndex}, committed is ${commit}`);
  assert(log.snapshot.index >= before.snapshot, "I9: the log start went back");
  assert(log.snapshot.index <= deliveredIndex, "I9: a snapshot beyond what was applied");
  switch (role.kind) {
    case "follower":
      assert(role.acked <= log.syncedIndex || role.acked <= commit, "I8: acked, but not synced");
      break;
    case "prospective":
    case "candidate":
      assert(isEligible(state), "I13: a node that must not vote campaigns");
      break;
    case "leader":
      assert(role.ready === commit >= role.termStart, "I12: ready without an own-term commit");
      for (const voter of otherVoters(state)) {
        assert(role.followers.has(peerKey(voter)), `I10: no progress for voter ${voter.nodeId}`);
      }
      assert(log.termOf(role.termStart) !== null || role.ready, "I3: a leader lost its own entry");
  }
}
