import { assert } from "@sordini/base";
import type { Leader } from "./types.ts";

/** Asserts the invariants of a leader's state. It runs on ISR changes, not on every position. */
export function checkLeader(leader: Leader): void {
  const { isr, proposal, followers, nodeId } = leader;
  assert(leader.highWatermark <= leader.logEnd, "I15: the high watermark must be within the log");
  assert(leader.durableEnd <= leader.logEnd, "I15: the durable end must be within the log");
  assert(leader.logStart <= leader.highWatermark, "I43: only committed records may be deleted");
  assert(isr.includes(nodeId), "I16: a leader must be in its ISR");
  const memberCount = followers.filter((follower) => follower.inIsr).length;
  assert(memberCount === isr.length - 1, "I17: every ISR member must be tracked");
  for (const follower of followers) {
    assert(follower.inMaximalIsr || !follower.inIsr, "I17: the maximal ISR must contain the ISR");
  }
  if (proposal === null) return;
  assert(
    proposal.partitionEpoch === leader.partitionEpoch,
    "I19: a proposal must have the current partition epoch",
  );
  assert(
    proposal.leaderEpoch === leader.leaderEpoch,
    "I19: a proposal must have the current leader epoch",
  );
  for (const { nodeId: member, brokerEpoch } of proposal.isr) {
    const isNew = !isr.includes(member);
    assert(
      !isNew || brokerEpoch !== -1,
      "I18: a new member must have attached in this leader epoch",
    );
  }
}
