import type { Millis, NodeId } from "@sordini/base";
import type { LeadershipId } from "./leadership.ts";
import type { Index, LogId, Peer, Snapshot, Term } from "./types.ts";

// The state of the four roles. The behaviour of each role is in the file with its name.

/** Replicates the leader's log, or waits for a leader to be elected. */
export interface Follower {
  readonly kind: "follower";
  leader: Peer | null;
  /** The leadership that `verified`, `acked`, `round` and `receiving` refer to. */
  leadershipId?: LeadershipId | undefined;
  /** When to campaign, unless a message from a leader arrives first. */
  electionAt: Millis;
  /** When the leader's last message arrived. While it is recent, votes are refused (B18). */
  leaderContactAt: Millis;
  /** The log is known to match the leader's up to this index. Acks never exceed it (I8). */
  verified: Index;
  /** The highest match sent to this leader. */
  acked: Index;
  /** The leader's latest read round, to echo in acknowledgements that wait for a sync. */
  round: number;
  receiving: Receiving | null;
}

/** A snapshot that is being received. */
export interface Receiving {
  readonly snapshot: LogId;
  /** The position of the next expected byte, or -1 once the driver is loading the snapshot. */
  position: number;
}

/** Runs a pre-vote, which does not increment the term (thesis, 9.6). */
export interface Prospective {
  readonly kind: "prospective";
  readonly votes: Votes;
  /** When to retry the pre-vote. */
  electionAt: Millis;
  /** This node's timed-out election in the current term, which late votes can still win. */
  readonly candidacy: Candidate | null;
}

/** Requests votes in its own term (5.2). */
export interface Candidate {
  readonly kind: "candidate";
  readonly startedAt: Millis;
  /** Until then, the other voters may still be syncing their votes. */
  votesDueAt: Millis;
  readonly votes: Votes;
  /** When to become prospective again if the election has no winner. */
  electionAt: Millis;
}

/** What a restarted node has learned about the other voters (restart.ts). */
export interface Survey {
  /** The latest pre-vote request of each voter. */
  readonly campaigns: Map<NodeId, { readonly term: Term; readonly last: LogId }>;
  /** When the wait began. It is null until this node has heard from another voter. */
  startedAt: Millis | null;
}

/** The peers that granted their vote, by node id. */
export type Votes = Map<NodeId, Peer>;

/** Appends, replicates and commits entries (5.3, 5.4). */
export interface Leader {
  readonly kind: "leader";
  /** The first index of this term. Earlier entries are never committed by counting (5.4.2, B1). */
  readonly termStart: Index;
  readonly electedAt: Millis;
  /** How long the election took. The first responses to this leader may be that much later too. */
  readonly electionMs: Millis;
  /** The other voters and the observers, by `peerKey`. */
  readonly followers: Map<string, Progress>;
  /** The latest read round that was started. */
  round: number;
  readonly reads: PendingRead[];
  transfer: Transfer | null;
  /** True once an entry of this term is committed, so the commit index is current (I12). */
  ready: boolean;
  /** A write of this node that the others have committed without it, and how long they took. */
  overtaken: { readonly sequence: number; readonly quorumMs: Millis } | null;
}

/** A read that waits until a quorum has acknowledged `round`. */
export interface PendingRead {
  readonly id: number;
  readonly round: number;
}

export interface Transfer {
  readonly to: Peer;
  readonly deadline: Millis;
  timeoutNowSent: boolean;
}

/** What a leader knows about one follower. */
export interface Progress {
  readonly peer: Peer;
  /** The highest index that the follower has synced. Only its own rejection lowers it (B22). */
  match: Index;
  /** The next index to send. It is always above `match`. */
  next: Index;
  mode: ProgressMode;
  /** The commit index last sent to the follower. */
  commitSent: Index;
  /** When the last append was sent. */
  sentAt: Millis;
  /** When the follower last responded in this term, or else when replication to it started. */
  contactAt: Millis;
  hasResponded: boolean;
  /** The index at which the follower has reported a different committed entry, or 0. */
  divergedAt: Index;
  /** The latest time at which the follower is known to have had the whole log, or -Infinity. */
  caughtUpAt: Millis;
  /** The current catch-up round. `index` was the leader's last index at the time `setAt`. */
  goal: { readonly index: Index; readonly setAt: Millis };
  /** The latest read rounds that were sent to the follower and that it has acknowledged. */
  roundSent: number;
  roundAcked: number;
}

export type ProgressMode =
  /** The match point is unknown, so the leader sends one append at a time. */
  | { readonly kind: "probe"; waiting: boolean }
  /** Appends are pipelined. `inFlight` holds the last index of each unacknowledged append. */
  | { readonly kind: "replicate"; readonly inFlight: Index[] }
  /** The follower needs entries that have been compacted. */
  | SnapshotMode;

export interface SnapshotMode {
  readonly kind: "snapshot";
  readonly snapshot: Snapshot;
  /** The next byte to send; -1 while the follower is loading. */
  position: number;
  /** True while a chunk is in flight or the follower is loading. */
  waiting: boolean;
  /** When to resend the chunk if there is no response. */
  retryAt: Millis;
}

/** A role change that a handler requests. step.ts performs it, which may cause another one. */
export type Transition =
  | {
      readonly to: "follower";
      readonly term: Term;
      readonly leader: Peer | null;
      readonly reason: string;
    }
  | { readonly to: "prospective"; readonly reason: string }
  | { readonly to: "candidate"; readonly transfer: boolean; readonly reason: string }
  | { readonly to: "leader"; readonly electors: readonly Peer[] };

export type Role = Follower | Prospective | Candidate | Leader;
