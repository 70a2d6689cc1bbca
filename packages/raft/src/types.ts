import type { DirectoryId, Endpoint, EpochStart, Millis, NodeId, Rng } from "@sordini/base";
import type { OfLeadership } from "./leadership.ts";
import type { RaftOptions } from "./limits.ts";

// The inputs and outputs of `step`. The driver is the code that calls `step` and performs the I/O.
// The core knows the log only as entry ids and voter sets, and never reads payloads or
// snapshot bytes. Section numbers refer to the extended Raft paper (Ongaro and Ousterhout), and
// "thesis" to Ongaro's dissertation.

/** Raft's term. Outside this package it is called an epoch. */
export type Term = number;
/** The position of an entry in the Raft log. The first entry has index 1. */
export type Index = number;

/** The identity of a running node: its node id and its directory id (KIP-853, I14). */
export interface Peer {
  readonly nodeId: NodeId;
  readonly directoryId: DirectoryId;
}

/**
 * A member of a voter set, or the addressee of a message. A null `directoryId` matches any
 * directory of that node. Only the bootstrap voter set can contain one, and an election then needs
 * the vote of every member (see voters.ts).
 */
export interface Voter {
  readonly nodeId: NodeId;
  readonly directoryId: DirectoryId | null;
  /**
   * Where the voter listens (KIP-853). It is not part of the voter's identity, and the core only
   * passes it on. It is absent until a leader has recorded it.
   */
  readonly endpoint?: Endpoint;
}

/** Identifies an entry. Two logs that share an entry are identical up to that entry (I3). */
export interface LogId extends OfLeadership {
  readonly index: Index;
  readonly term: Term;
}

/** The content of an entry. A `records` entry holds one atomic batch, opaque to the core. */
export type EntryBody =
  | { readonly kind: "noop" }
  | { readonly kind: "records"; readonly payload: Uint8Array }
  | { readonly kind: "voters"; readonly voters: readonly Voter[] };

/** An entry as it is stored and sent. */
export interface Entry extends LogId {
  readonly body: EntryBody;
}

/** Indexes `from` to `to`, both included. */
export interface IndexRange {
  readonly from: Index;
  readonly to: Index;
}

/** Raft's persistent state. It is synced before any message that depends on it is sent. */
export interface HardState {
  readonly term: Term;
  readonly vote: Peer | null;
}

/** A snapshot's last entry and the voter set there. It covers only committed data (I9). */
export interface Snapshot extends LogId {
  readonly voters: readonly Voter[];
}

// ---------------------------------------------------------------------------------------- messages

/** Asks whether the receiver would vote for the sender in `term` (thesis, 9.6). */
export interface PreVoteMessage {
  readonly kind: "preVote";
  /** The term that the sender would campaign in, its own plus one. */
  readonly term: Term;
  readonly last: LogId;
}

export interface PreVoteReply {
  readonly kind: "preVoteReply";
  /** The requested term if granted, otherwise the receiver's own term. */
  readonly term: Term;
  readonly granted: boolean;
}

/** RequestVote (figure 2). */
export interface VoteMessage {
  readonly kind: "vote";
  readonly term: Term;
  readonly last: LogId;
  /**
   * True in a leadership transfer. Voters then grant their vote even if the leader is alive
   * (thesis, 3.10).
   */
  readonly transfer: boolean;
}

export interface VoteReply {
  readonly kind: "voteReply";
  readonly term: Term;
  readonly granted: boolean;
}

/** The fields of an append other than its entries. An append without entries is a heartbeat. */
export interface AppendHeader extends OfLeadership {
  readonly kind: "append";
  readonly term: Term;
  readonly prev: LogId;
  /** The leader's commit index. */
  readonly commit: Index;
  /** The leader's latest read round, which the follower echoes (ReadIndex, I12). */
  readonly round: number;
}

/** AppendEntries (figure 2). */
export interface AppendMessage extends AppendHeader {
  /** The consecutive entries after `prev`. */
  readonly entries: readonly Entry[];
}

/** The follower's log matches the leader's up to `match` and is synced that far (I8). */
export interface AppendAccepted extends OfLeadership {
  readonly kind: "appendAccepted";
  readonly term: Term;
  readonly round: number;
  readonly match: Index;
}

/** The follower does not have the entry `prev`, or has a higher term. */
export interface AppendRejected {
  readonly kind: "appendRejected";
  readonly term: Term;
  readonly round: number;
  /** `prev.index` of the refused append. */
  readonly prevIndex: Index;
  /** The follower's last entry that may match, given `prev` (see `LogView.lastNotAbove`). */
  readonly hint: LogId;
}

/** The fields of a snapshot chunk other than its bytes. */
export interface SnapshotChunkHeader extends OfLeadership {
  readonly kind: "snapshotChunk";
  readonly term: Term;
  readonly snapshot: Snapshot;
  /** Byte position of the chunk in the snapshot. */
  readonly position: number;
}

/** InstallSnapshot (figure 13). */
export interface SnapshotChunkMessage extends SnapshotChunkHeader {
  readonly bytes: Uint8Array;
  /** This is the last chunk. */
  readonly done: boolean;
}

export interface SnapshotChunkReply {
  readonly kind: "snapshotChunkReply";
  readonly term: Term;
  readonly snapshot: LogId;
  /** The byte position that the follower expects next, or -1 if it is loading the snapshot. */
  readonly position: number;
}

/** Tells the receiver to campaign immediately, without a pre-vote (thesis, 3.10). */
export interface TimeoutNowMessage {
  readonly kind: "timeoutNow";
  readonly term: Term;
}

/** A non-voter asks the leader to replicate the log to it. */
export interface ObserveMessage {
  readonly kind: "observe";
  readonly term: Term;
}

/** A follower's response to an observe request, naming the leader. The term is only a hint. */
export interface ObserveReply {
  readonly kind: "observeReply";
  readonly term: Term;
  readonly leaderId: NodeId;
  readonly leaderEndpoint: Endpoint;
}

/** A message as it is sent between nodes. */
export type Message =
  | PreVoteMessage
  | PreVoteReply
  | VoteMessage
  | VoteReply
  | AppendMessage
  | AppendAccepted
  | AppendRejected
  | SnapshotChunkMessage
  | SnapshotChunkReply
  | DivergedMessage
  | TimeoutNowMessage
  | ObserveMessage
  | ObserveReply;

// ------------------------------------------------------------------------------------------ inputs

export type Input =
  /** The driver sends a tick at `wakeAt`. */
  | { readonly kind: "tick" }
  /** `to` is the addressee. A message for another directory is refused (I14). */
  | {
      readonly kind: "message";
      readonly from: Peer;
      readonly to: Voter;
      readonly message: Message;
    }
  /** Appends one `records` entry per payload. The result is in `output.proposed`. */
  | { readonly kind: "propose"; readonly payloads: readonly Uint8Array[] }
  /** All writes from `output.persist` up to and including `sequence` are synced. */
  | { readonly kind: "persisted"; readonly sequence: number }
  /**
   * A local snapshot at `index` is synced and verified, so the log can be compacted up to there.
   * `index` must have been delivered as committed. To retain entries for slow followers, the driver
   * can report a snapshot only when the next one is written. It must keep the last reported
   * snapshot, because that is the one that the core sends to followers.
   */
  | { readonly kind: "snapshotWritten"; readonly index: Index }
  /**
   * A received snapshot is synced, verified and loaded into the state machine, unless the state
   * machine was already past it. If the node crashes before the resulting `restartAfter` is synced,
   * it can safely restart either from the old log, or from this snapshot and the entries that
   * follow it.
   */
  | { readonly kind: "snapshotLoaded"; readonly snapshot: Snapshot }
  /** A received snapshot was unreadable, so it must be requested again from the start. */
  | { readonly kind: "snapshotFailed"; readonly snapshot: LogId }
  /**
   * A node that started with `canVote: false` has recovered every entry that it may have
   * acknowledged, and its vote is intact, so it may vote again (I13). The driver decides this,
   * because it knows what was lost.
   */
  | { readonly kind: "repaired" }
  /**
   * A connection to or from that node broke or was refused, so its process has probably exited.
   * This is only a hint that makes its followers campaign sooner. A wrong hint is harmless: the
   * leader's next message cancels it, and voters that still hear from the leader reject the
   * pre-vote (I11).
   */
  | { readonly kind: "peerLost"; readonly nodeId: NodeId }
  /** Requests the index to apply before a linearizable read. See `output.reads` (I12). */
  | { readonly kind: "readIndex"; readonly id: number }
  /** Transfers leadership to that voter. Success appears as a role change. */
  | { readonly kind: "transferLeadership"; readonly to: NodeId }
  /** Steps down, for example before a shutdown, and tells the most up-to-date voter to campaign. */
  | { readonly kind: "resign"; readonly reason?: string | undefined }
  /** The result of these two inputs is in `output.changed`. */
  | VoterChange
  | EndpointUpdate;

/** Records new endpoints for voters. The members of the set stay the same (KIP-853). */
export interface EndpointUpdate {
  readonly kind: "updateEndpoints";
  /** The voters that have moved. Those that are not members are ignored. */
  readonly voters: readonly Voter[];
}

/** Adds or removes the voter with exactly this node id and directory id (I10, I14). */
export interface VoterChange {
  readonly kind: "addVoter" | "removeVoter";
  readonly peer: Peer;
  /** The endpoint to record for a voter that is added. */
  readonly endpoint?: Endpoint | undefined;
  /**
   * Only voters that have responded since this time count towards the new set's quorum. Otherwise a
   * voter that has just crashed would appear caught up for one more election timeout.
   */
  readonly requestedAt?: Millis;
}

// ----------------------------------------------------------------------------------------- outputs

/**
 * One disk write. The driver executes writes in order of `sequence`, and the parts of a write in
 * the order of these fields. Several writes may share one sync. When all writes up to n are synced,
 * the driver passes `persisted` with sequence n.
 */
export interface Persist {
  readonly sequence: number;
  readonly hardState: HardState | null;
  /** Drops the whole log. It restarts after this snapshot, which is already synced. */
  readonly restartAfter: LogId | null;
  /** Drops this entry and all that follow. */
  readonly truncateFrom: Index | null;
  /** Consecutive entries to append at the end of the log. */
  readonly entries: readonly Entry[];
}

/** Tells the leader that it lacks an entry that the follower knows to be committed (I5). */
export interface DivergedMessage {
  readonly kind: "diverged";
  readonly term: Term;
  readonly index: Index;
}

/** An append whose entries the driver reads from its log, whether or not they are synced. */
export interface AppendSend extends AppendHeader {
  /** Null for a heartbeat. The driver may split the range into several consecutive appends. */
  readonly range: IndexRange | null;
}

/** A message as `step` outputs it. The driver adds the entries or snapshot bytes. */
export type Outgoing =
  Exclude<Message, AppendMessage | SnapshotChunkMessage> | AppendSend | SnapshotChunkHeader;

export interface Send {
  readonly to: Voter;
  /**
   * The message may be sent once the write with this sequence number is synced, or immediately if
   * it is 0. Only an unsynced hard state delays messages (I1, I2). A leader's appends are sent in
   * parallel with its own sync, and a follower acknowledges only entries that are already synced.
   */
  readonly after: number;
  readonly message: Outgoing;
}

/**
 * A chunk of the leader's snapshot. Chunks are delivered in order and without gaps. Position 0
 * starts a new transfer and discards earlier chunks, unless their snapshot is already being loaded.
 */
export interface ReceivedChunk {
  readonly snapshot: Snapshot;
  readonly position: number;
  readonly bytes: Uint8Array;
  /** If true, the driver loads the snapshot and passes `snapshotLoaded` or `snapshotFailed`. */
  readonly done: boolean;
}

/** The reason why a proposal or a read was refused, with the leader if it is known. */
export interface Refusal {
  readonly reason: "notLeader" | "transferring" | "busy";
  readonly leader: Peer | null;
}

export type ProposalResult =
  | { readonly accepted: true; readonly term: Term; readonly range: IndexRange }
  | { readonly accepted: false; readonly refusal: Refusal };

/** The reason why a voter change was refused. */
export interface ChangeRefusal {
  readonly reason:
    | Refusal["reason"]
    /** This leader has not yet committed an entry of its own term (B2). */
    | "notReady"
    /** An earlier change is not committed yet (I10). */
    | "changing"
    /** The set already has a voter with that node id, under any directory id. */
    | "alreadyVoter"
    /** No voter of that node id and directory is in the set. */
    | "notVoter"
    /** The node is not replicating from this leader with that directory id. */
    | "notObserving"
    /** The node is replicating but has not caught up yet. */
    | "lagging"
    /** No quorum of the new set is caught up, so the change might never commit. */
    | "losesQuorum"
    /** The change would leave no voters. */
    | "lastVoter"
    /** The set already has `votersMax` members. */
    | "tooMany";
  readonly leader: Peer | null;
}

/**
 * `index` is the entry with the new set, which takes effect immediately but is final only once it
 * is committed.
 */
export type VoterChangeResult =
  | { readonly accepted: true; readonly term: Term; readonly index: Index }
  | { readonly accepted: false; readonly refusal: ChangeRefusal };

/** `index` was the commit index at some time after the request. Apply up to it, then read. */
export type ReadIndexResult =
  | { readonly id: number; readonly accepted: true; readonly index: Index }
  | { readonly id: number; readonly accepted: false; readonly refusal: Refusal };

export type RoleName = "follower" | "prospective" | "candidate" | "leader";

/** Events for logging and metrics. The driver also acts on `role` and `leaderReady`. */
export type RaftEvent =
  | {
      readonly kind: "role";
      readonly role: RoleName;
      readonly term: Term;
      readonly leader: Peer | null;
      /** A short description of the cause. */
      readonly reason: string;
    }
  /** The leader has committed an entry of its own term, so its commit index is current. */
  | { readonly kind: "leaderReady"; readonly term: Term; readonly index: Index }
  | { readonly kind: "voters"; readonly index: Index; readonly voters: readonly Voter[] }
  | { readonly kind: "truncated"; readonly from: Index; readonly term: Term }
  /** A message was ignored because it is invalid or untrusted. */
  | {
      readonly kind: "refused";
      readonly from: Peer;
      readonly reason: string;
      /** The index of a committed entry that the leader has tried to replace. */
      readonly conflictAt?: Index;
    }
  | { readonly kind: "transferFailed"; readonly to: NodeId; readonly reason: string }
  /** A follower has lost entries that it had acknowledged (B22). */
  | { readonly kind: "followerRegressed"; readonly peer: Voter; readonly match: Index };

export interface Output {
  readonly persist: Persist | null;
  readonly sends: readonly Send[];
  /**
   * The next page of committed entries. Pages are contiguous and never overlap (B15). If more
   * entries are waiting, `wakeAt` is `now`.
   */
  readonly committed: IndexRange | null;
  /** The result of this step's `propose` input. */
  readonly proposed: ProposalResult | null;
  /** The result of this step's `addVoter`, `removeVoter` or `updateEndpoints` input. */
  readonly changed: VoterChangeResult | null;
  readonly reads: readonly ReadIndexResult[];
  readonly received: ReceivedChunk | null;
  /** The log up to and including this index may be deleted, because a snapshot covers it (I9). */
  readonly compactTo: Index | null;
  readonly events: readonly RaftEvent[];
  /** The latest time for the next tick, or Infinity if none is needed. */
  readonly wakeAt: Millis;
}

// ------------------------------------------------------------------------------------------- start

/** The state that a node read from its disk at startup. */
export interface Recovered {
  readonly hardState: HardState;
  /**
   * The newest snapshot reported by `snapshotWritten` or `snapshotLoaded`; null before the first.
   */
  readonly snapshot: Snapshot | null;
  /** The first index and the leadership of each term among the entries after the snapshot. */
  readonly terms: readonly (EpochStart & OfLeadership)[];
  /** The index of the last entry. Without entries it is the snapshot's index, or 0. */
  readonly lastIndex: Index;
  /** The `voters` entries after the snapshot, in order. */
  readonly voters: readonly VotersAt[];
}

/** A voter set and the index of the entry or snapshot that introduced it. */
export interface VotersAt {
  readonly index: Index;
  readonly voters: readonly Voter[];
}

export interface RaftStart {
  readonly self: Peer;
  /**
   * The configured controllers. They are the voter set until the log holds one, and must be the
   * same on every node of a new cluster. Unknown directory ids are null. A node that is not in the
   * list never starts a cluster. The list is empty if the voters are known only from the log.
   */
  readonly bootstrapVoters: readonly Voter[];
  readonly recovered: Recovered;
  /**
   * False if the log or the vote failed verification. The node then follows without voting (I13).
   */
  readonly canVote: boolean;
  /** For election jitter and leadership ids. It must differ after each start. */
  readonly random: Rng;
  readonly options: RaftOptions;
  readonly now: Millis;
}
