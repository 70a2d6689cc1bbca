import { assert } from "@sordini/base";
import { quorumValue } from "./quorum.ts";
import type { Leader } from "./roles.ts";
import { currentVoters, knownLeader } from "./state.ts";
import { isSame, peerKey } from "./voters.ts";
import type { Peer } from "./types.ts";
import type { StepContext } from "./step-context.ts";

// ReadIndex (thesis, 6.4; I12). A read completes once a quorum has acknowledged a round of appends
// that started after the read arrived. This proves that no newer leader had committed anything by
// then (B4). The leader must also have committed an entry of its own term, or its commit index
// could be stale (B3). Leases would save the round trip but depend on clocks. All waiting reads
// share one round.

/** Queues a read on the leader. Any other node refuses it and names the leader. */
export function requestRead(context: StepContext, id: number): void {
  const { state } = context;
  const { role } = state;
  if (role.kind !== "leader") {
    const refusal = { reason: "notLeader", leader: knownLeader(state) } as const;
    context.reads.push({ id, accepted: false, refusal });
    return;
  }
  if (role.reads.length >= state.options.readsMax) {
    const refusal = { reason: "busy", leader: state.self } as const;
    context.reads.push({ id, accepted: false, refusal });
    return;
  }
  // A round that is already in flight started before this read, so it cannot confirm it.
  role.reads.push({ id, round: role.round + 1 });
}

/** Starts the next round when reads wait for it and none is in flight. */
export function startRound(context: StepContext, role: Leader): void {
  if (confirmedRound(context, role) < role.round) return;
  if (role.reads.some((read) => read.round > role.round)) role.round += 1;
}

/** Completes the reads whose round a quorum has acknowledged. */
export function completeReads(context: StepContext, role: Leader): void {
  const { state } = context;
  if (!role.ready || role.reads.length === 0) return;
  const confirmed = confirmedRound(context, role);
  while (role.reads[0] !== undefined && role.reads[0].round <= confirmed) {
    const { id } = role.reads.shift() as { readonly id: number };
    assert(state.commit >= role.termStart, "I12: a read before an own-term commit");
    context.reads.push({ id, accepted: true, index: state.commit });
  }
}

/** Refuses all waiting reads when this node stops being the leader. */
export function refuseReads(context: StepContext, role: Leader, leader: Peer | null): void {
  for (const { id } of role.reads) {
    context.reads.push({ id, accepted: false, refusal: { reason: "notLeader", leader } });
  }
}

function confirmedRound(context: StepContext, role: Leader): number {
  const { self } = context.state;
  return quorumValue(currentVoters(context.state), (voter) =>
    isSame(voter, self) ? role.round : (role.followers.get(peerKey(voter))?.roundAcked ?? 0),
  );
}
