import type {
  BrokerEpoch,
  Epoch,
  EpochHistory,
  ErrorName,
  Failure,
  Millis,
  MinInsyncSetting,
  NodeId,
  Offset,
} from "@sordini/base";

// The states, inputs and outputs of one replica of one partition.
//
// The broker owns one Replica per partition and calls the transition functions of this package.
// They mutate the state in place, because several of them run thousands of times per second and
// must not allocate. Only `applyAssignment` and `takeOffline` replace the state with that of
// another role.
//
// This package never sees records. A log is represented by its offsets and its epoch history.

/** The view of a log that this package needs. It is read during a call and never retained. */
export interface LogView {
  readonly logStart: Offset;
  readonly logEnd: Offset;
  /** Records below this offset survive a crash. The high watermark is computed from it. */
  readonly durableEnd: Offset;
  readonly epochs: EpochHistory;
}

/** One partition as the metadata log describes it. */
export interface PartitionAssignment {
  /** Null if no member of the ISR is alive. */
  readonly leader: NodeId | null;
  readonly leaderEpoch: Epoch;
  /** Increases with every change of the partition, including ISR changes (KIP-497). */
  readonly partitionEpoch: number;
  readonly replicas: readonly NodeId[];
  readonly isr: readonly NodeId[];
  /** The eligible leader replicas (KIP-966). Absent if there are none. */
  readonly elr?: readonly NodeId[] | undefined;
  /** The members of `replicas` that a running reassignment adds. Absent if there is none. */
  readonly adding?: readonly NodeId[];
  /** The number of replicas before a running reassignment. It defaults to that of `replicas`. */
  readonly replicationFactor?: number;
  /** Absent if every leader has taken over from an in-sync process. */
  readonly losses?: PossibleLosses;
}

/** What the metadata records about committed records that a partition's leader may lack. */
export interface PossibleLosses {
  /** The leader may lack the last committed records from before this epoch. */
  readonly recoveryEpoch: Epoch;
  /** The epochs that are exempt from `recoveryEpoch`. `to` is exclusive. */
  readonly intactEpochs?: { readonly from: Epoch; readonly to: Epoch } | undefined;
  /** The leader may have empty batches in place of records from before this epoch. */
  readonly salvageEpoch: Epoch;
}

/** A broker's registration, which decides whether it may join an ISR (I18; KIP-841, KIP-903). */
export interface BrokerStatus {
  readonly brokerEpoch: BrokerEpoch;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** A degraded broker joins only an ISR that is smaller than `neededIsrSize`. */
  readonly degraded?: boolean;
}

export type BrokerTable = ReadonlyMap<NodeId, BrokerStatus>;

export interface ReplicationConfig {
  /** The topic's `min.insync.replicas`. The effective value is capped at the number of replicas. */
  readonly minInSyncReplicas: MinInsyncSetting;
  /** `replica.lag.time.max.ms`. */
  readonly replicaLagMsMax: Millis;
}

export type Replica = Leader | Follower | Offline;

/** The partition has no leader, or this replica must wait for a new leader epoch. */
export interface Offline {
  readonly role: "offline";
  /** -1 before the first assignment. */
  readonly leaderEpoch: Epoch;
  readonly partitionEpoch: number;
  /** Carried from role to role, so that only a truncation can lower it (I15). */
  readonly highWatermark: Offset;
}

export interface Leader {
  readonly role: "leader";
  readonly nodeId: NodeId;
  /** This broker's epoch, which is sent with ISR proposals. */
  readonly brokerEpoch: BrokerEpoch;
  /** Stamped on every batch that this leader appends. */
  readonly leaderEpoch: Epoch;
  /** The log end at the election. Clients see the high watermark once it reaches this (KIP-207). */
  readonly epochStart: Offset;
  /** What earlier leaders have committed, if they have told this one. See succession.ts. */
  inheritedHighWatermark: Offset | null;
  config: ReplicationConfig;
  partitionEpoch: number;
  replicas: readonly NodeId[];
  /** The members of `replicas` that a running reassignment adds. */
  adding: readonly NodeId[];
  /** The replicas outside the ISR that the controller may elect. Any entry blocks commits. */
  elr: readonly NodeId[];
  /**
   * The number of replicas before any running reassignment. Counting the new ones would put the
   * partition below its minimum ISR for as long as they are being copied.
   */
  replicationFactor: number;
  /** The committed ISR from the metadata log, sorted. It always contains this node. */
  isr: readonly NodeId[];
  /** The ISR proposal in flight. There is at most one. */
  proposal: IsrProposal | null;
  /**
   * The replicas added by proposals whose response was lost, sorted. The controller may still
   * commit those proposals, so these replicas stay in the maximal ISR until the partition epoch
   * changes (I19).
   */
  uncertainMembers: readonly NodeId[];
  /** The end of the backoff after a failed proposal. */
  proposeNotBeforeMs: Millis;
  /** The other replicas. There are so few that an array is faster than a map. */
  followers: readonly FollowerProgress[];
  logStart: Offset;
  logEnd: Offset;
  durableEnd: Offset;
  /** Every record below this offset is durable on the maximal ISR. It never decreases (I15). */
  highWatermark: Offset;
  /** The high watermark stays where it is while this is above 0. See `holdHighWatermark`. */
  holdCount: number;
  tombstoneBounds: TombstoneBounds;
}

/** How far one replica of a compacted partition has cleaned. */
export interface CleaningProgress {
  /** Below this offset, the replica has durably removed every record that a tombstone deletes. */
  readonly cleanedEnd: Offset;
  /** The end of the last batch with a tombstone that is retained for other replicas, or 0. */
  readonly heldTombstoneEnd: Offset;
  /** The `cleanedByAll` offset that the replica will still know after a power failure. */
  readonly storedCleanedByAll: Offset;
}

/** The leader's tombstone offsets for all replicas. None decreases within a leader epoch. */
export interface TombstoneBounds {
  /** Every replica has once cleaned up to this offset, in this leader epoch or an earlier one. */
  readonly cleanedByAll: Offset;
  /** Every replica has also stored that offset up to here, so tombstones below it may expire. */
  readonly removalEnd: Offset;
  /** Some replica retains tombstones up to this offset, so every replica should clean that far. */
  readonly cleaningTarget: Offset;
}

/** The leader's state for one follower. Nothing carries over between leader epochs (I17, B28). */
export interface FollowerProgress {
  readonly nodeId: NodeId;
  /** The broker epoch of the follower's last attach, or -1 before the first one. */
  brokerEpoch: BrokerEpoch;
  /** The broker's registration in the metadata log, or null if it has none. */
  registered: BrokerStatus | null;
  /** True while the follower's stream is open and the leader pushes to it from `cursor`. */
  attached: boolean;
  /** Chosen by the follower for each attach, and unique per leader epoch and broker epoch. */
  attachId: number;
  /** The next offset to push. */
  cursor: Offset;
  /** The values that the last push carried. */
  highWatermarkSent: Offset;
  logStartSent: Offset;
  tombstoneBoundsSent: TombstoneBounds;
  /** The last reported compaction progress. It survives a lost stream, but not a new attach. */
  cleaning: CleaningProgress;
  /** The follower's durable log start offset, or 0 until it has reported one in this epoch. */
  logStart: Offset;
  logEnd: Offset;
  /** The reported durable end. It is -1 while unknown, which blocks the high watermark. */
  durableEnd: Offset;
  lastEpoch: Epoch;
  /** When the follower last durably had the leader's whole log (Kafka's lastCaughtUpTime). */
  caughtUpAtMs: Millis;
  /** The leader's log end at `markAtMs`. See `measureLag`. */
  markOffset: Offset;
  markAtMs: Millis;
  inIsr: boolean;
  /** True for a committed, proposed or uncertain member. The high watermark waits for it (I17). */
  inMaximalIsr: boolean;
  /** True for a non-member that the high watermark waits for, so that it can join the ISR. */
  isAwaited: boolean;
}

export interface Follower {
  readonly role: "follower";
  /** The committed records that the leader may lack. This changes only with the leader epoch. */
  readonly losses: PossibleLosses;
  /** True if the replica was in sync when it began to follow in this leader epoch. */
  readonly wasInSync: boolean;
  /** True if it was an eligible leader replica (KIP-966) at that time. */
  readonly wasEligible: boolean;
  readonly nodeId: NodeId;
  readonly leader: NodeId;
  readonly leaderEpoch: Epoch;
  partitionEpoch: number;
  phase: FollowerPhase;
  /** Increases with each attach in this leader epoch, to identify stale responses (B30). */
  attachId: number;
  /** Set on attach and sent with every position. */
  brokerEpoch: BrokerEpoch;
  logEnd: Offset;
  durableEnd: Offset;
  /** The epoch of the last record at the time of the attach. See `readEnds` for an empty log. */
  lastEpoch: Epoch;
  /** The leader's high watermark, capped at `logEnd`. Updated only while replicating (I20, B31). */
  highWatermark: Offset;
  /** The bounds that the leader last sent in this epoch. */
  tombstoneBounds: TombstoneBounds;
}

/**
 * A follower goes from detached through attaching to replicating. If its log has diverged, it goes
 * from attaching through truncating back to detached, and repeats this until its log is a prefix of
 * the leader's. A lost stream returns it to detached.
 */
export type FollowerPhase = "detached" | "attaching" | "truncating" | "replicating";

// Messages between follower and leader. The broker adds the topic and partition.

/** Sent by a follower to attach, and then each time its durable end advances. */
export interface Position {
  readonly leaderEpoch: Epoch;
  readonly brokerEpoch: BrokerEpoch;
  readonly attachId: number;
  readonly logEnd: Offset;
  readonly durableEnd: Offset;
  /**
   * The epoch of the follower's last record, or -1 if its log is empty. An epoch in which it was
   * the leader but wrote nothing does not count (B29).
   */
  readonly lastEpoch: Epoch;
}

/** The leader's response to an attach. It echoes the request's `leaderEpoch` and `attachId`. */
export interface AttachResponse {
  readonly leaderEpoch: Epoch;
  readonly attachId: number;
  readonly result: AttachResult;
}

export type AttachResult =
  /** The follower's log is a prefix of the leader's. Pushes start at the follower's log end. */
  | { readonly kind: "attached" }
  /**
   * The logs diverge. `epoch` is the leader's largest epoch that does not exceed the follower's
   * last epoch, and `end` is its end offset on the leader (KIP-279).
   */
  | { readonly kind: "diverging"; readonly epoch: Epoch; readonly end: Offset }
  /** The follower must discard its log and start again at `at`, the leader's log start. */
  | { readonly kind: "restart"; readonly at: Offset }
  | { readonly kind: "refused"; readonly failure: Failure };

/** Describes batches that the leader sends. It has none if `baseOffset` equals `nextOffset`. */
export interface Push {
  readonly leaderEpoch: Epoch;
  readonly attachId: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly highWatermark: Offset;
  readonly logStart: Offset;
  readonly tombstoneBounds: TombstoneBounds;
}

// Messages between leader and active controller.

/**
 * An AlterPartition request: a compare-and-set on the partition epoch (KIP-497). The controller
 * must commit a new partition epoch even if the ISR is unchanged, because the leader uses that to
 * invalidate earlier proposals whose response was lost.
 */
export interface IsrProposal {
  readonly leaderEpoch: Epoch;
  readonly partitionEpoch: number;
  /** Sorted by node id. It includes the proposer, unless that is leaving because of corruption. */
  readonly isr: readonly IsrMember[];
  /** True if the leader is about to serve a salvaged log, which the controller must record. */
  readonly isSalvaged?: boolean;
}

/** `brokerEpoch` is -1 for a current member that has not attached in this epoch (KIP-903). */
export interface IsrMember {
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
}

/**
 * How a proposal failed. "lost" means that no usable response arrived in time. A successful
 * proposal has no outcome: it arrives as an assignment from the metadata log.
 */
export interface ProposalOutcome {
  readonly proposal: IsrProposal;
  readonly error: ErrorName | "lost";
}

// Outputs.

/** What the broker must do after a transition of a leader's state. */
export interface LeaderOutput {
  /** If true, wake the waiting fetch and produce requests, and notify the followers. */
  readonly highWatermarkMoved: boolean;
  /** Send this to the active controller and report the outcome. */
  readonly propose: IsrProposal | null;
}

/** The inputs of `applyAssignment` other than the assignment. */
export interface RoleContext {
  /** The `cleanedByAll` offset that the replica knows from its disk and its earlier roles. */
  readonly cleanedByAll?: Offset;
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly log: LogView;
  readonly config: ReplicationConfig;
  readonly brokers: BrokerTable;
  /** The time on the monotonic clock. */
  readonly now: Millis;
}

/** The result of `applyAssignment`. */
export interface RoleChange {
  /** The new state. It is the same object if a leader or follower keeps its leader epoch. */
  readonly replica: Replica;
  readonly kind: "unchanged" | "isrChanged" | "becameLeader" | "becameFollower" | "becameOffline";
  /** If not null, the broker must pass it to `log.beginEpoch` before any append (I21, B29). */
  readonly beginEpoch: Epoch | null;
  /** True if leadership was lost. Waiting produce requests get NOT_LEADER_OR_FOLLOWER (I22). */
  readonly failWaiting: boolean;
  /** Has an effect only if the replica is now the leader. */
  readonly output: LeaderOutput;
}

/** What the follower's broker must do after an attach response. */
export type FollowerAction =
  /** The response belongs to another leader epoch or an earlier attach (B30). */
  | { readonly kind: "ignore" }
  | { readonly kind: "replicate" }
  /** Call `log.truncateTo(to)` and `truncated`, then attach again. */
  | { readonly kind: "truncate"; readonly to: Offset }
  /** Call `log.truncateFullyAndStartAt(at)` and `truncated`, then attach again. */
  | { readonly kind: "restart"; readonly at: Offset }
  /** Attach again after a backoff, or when the metadata has a new leader epoch. */
  | { readonly kind: "retry"; readonly failure: Failure };

/**
 * What the follower's broker must do with a push.
 * - "append": append the batches immediately.
 * - "offsetsOnly": the push has no batches.
 * - "ignore": the push belongs to another leader epoch or an earlier attach.
 * - "reattach": the push does not start at the log end, so the follower must attach again.
 *
 * After the first two, the broker may raise the log start offset to the smaller of `push.logStart`
 * and the follower's high watermark.
 */
export type PushAction = "append" | "offsetsOnly" | "ignore" | "reattach";

/** The `acks` of a produce request. -1 means `all`. */
export type Acks = -1 | 0 | 1;
