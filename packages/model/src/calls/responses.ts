import type { Failure, Millis, NodeId, Offset } from "@sordini/base";
import type { Acl } from "../acls/acl.ts";
import type { EventPage, RecordedEvent } from "../events/index.ts";

export type BacklogResult =
  | Failure
  | {
      readonly logStart: Offset;
      readonly highWatermark: Offset;
      readonly ageMs: Millis | null;
      /** The offset of the next record that a consumer gets. Absent if it is not known exactly. */
      readonly recordOffset?: Offset;
      /** True if an open transaction hides that record from consumers of committed records. */
      readonly isBehindTransaction?: boolean;
      /** True if offsets are left, but only those of markers and aborted or compacted records. */
      readonly hasNoRecords?: boolean;
    };

/** Each part can fail on its own. */
export interface GroupPositions {
  readonly members: Failure | { readonly count: number; readonly topics: readonly string[] };
  readonly commits: Failure | readonly TimedCommit[];
}

export interface TimedCommit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** By the coordinator's wall clock, or 0 if it is unknown. */
  readonly committedAtMs: Millis;
  /** What a consumer with `orderBy: "key"` has noted in the commit. See `KeyProgress`. */
  readonly keys?:
    | {
        readonly frontier: Offset;
        readonly waitingKeys: number;
        readonly idleMs?: Millis | undefined;
      }
    | undefined;
}

export interface EventPages {
  readonly events: readonly RecordedEvent[];
  readonly nodes: readonly ({ readonly nodeId: NodeId } & (Omit<EventPage, "events"> | Failure))[];
}

/** The result of `checkAcl`. */
export interface AclDecision {
  readonly allowed: boolean;
  /** "allowEveryone" stands for the setting `allow.everyone.if.no.acl.found`. */
  readonly reason: "acl" | "superUser" | "allowEveryone" | "noMatchingAcl";
  /** The ACL that decided, if `reason` is "acl". */
  readonly acl: Acl | null;
  /** The deciding ACL or setting in words, as the audit log shows it. */
  readonly rule: string;
  /** The principal that was checked. */
  readonly principal: string;
  /** The address that was checked, if any. */
  readonly host: string | null;
  /** False if the broker has `sordini.acl.audit.only=true`, and so serves denied requests too. */
  readonly enforced: boolean;
}

/** A connection from a client or from another node. */
export interface ConnectionDescription {
  /** The client's `host:port`. */
  readonly address: string;
  /** The name of the listener, which can be the controller listener of a node with both roles. */
  readonly listener: string;
  readonly protocol: "kafka" | "grpc";
  /** The name that the client reports, such as `sordini-node-2`. Empty before a first request. */
  readonly clientId: string;
  /** The authenticated identity, such as `User:alice`, or null before a login. */
  readonly principal: string | null;
  /** Whether the connection uses TLS. */
  readonly encrypted: boolean;
  /** False for a plaintext client that has disconnected within the last day. */
  readonly open: boolean;
  /** When the connection was last in use, in milliseconds since the epoch. */
  readonly lastSeenMs: number;
  /**
   * The quota that has delayed the connection within the last few seconds, such as
   * `producer_byte_rate`, or null if none has.
   */
  readonly throttledBy: string | null;
}

/** A partition's replicas before and after a change. Each list starts with the preferred leader. */
export interface ReplicaChange {
  readonly topic: string;
  readonly partition: number;
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** What balancing or draining would do to the cluster as it is now. */
export interface BalancePlan {
  /** The moves, most urgent first. */
  readonly moves: readonly PlannedMove[];
  /** The moves that are not listed: there are too many, or you may not describe their topics. */
  readonly omittedCount: number;
  /** The bytes that all of the moves copy. */
  readonly bytes: number;
  /** What no move can fix, such as too few racks, as sentences. */
  readonly obstacles: readonly string[];
  /** The load of each broker before and after all of the moves. */
  readonly brokers: readonly PlannedBroker[];
}

/**
 * One move of a `BalancePlan`. If the partition is moving, `from` is the target of that move. If
 * `to` only reorders `from`, the move changes the preferred leader and copies nothing.
 */
export interface PlannedMove extends ReplicaChange {
  /** The bytes to copy, summed over the new replicas. */
  readonly bytes: number;
  /** Why the planner chose the move. */
  readonly reason: string;
}

/** The effect of a `BalancePlan` on one broker. */
export interface PlannedBroker {
  readonly nodeId: number;
  readonly before: BrokerLoad;
  readonly after: BrokerLoad;
}

/** What one broker holds. */
export interface BrokerLoad {
  readonly replicas: number;
  readonly leaders: number;
  readonly bytes: number;
}

/** What starting or ending a broker's maintenance did. */
export interface LeadershipChange {
  /** The number of partitions that got another leader. */
  readonly leadersMoved: number;
  /** The number that the broker leads now. In maintenance, these have no other eligible leader. */
  readonly leadersLeft: number;
}

/** The progress of one reassignment, as the partition's leader sees it. */
export interface MoveProgress {
  readonly topic: string;
  readonly partition: number;
  /** One entry for each replica that the reassignment adds. */
  readonly replicas: readonly ReplicaProgress[];
}

export interface ReplicaProgress {
  readonly brokerId: NodeId;
  /** An estimate of what the replica lacks. It is 0 once the replica is in the ISR. */
  readonly bytesLeft: number;
  /** The size of the leader's log. */
  readonly bytesTotal: number;
  /** The rate at which the leader has sent it records during the last few seconds. */
  readonly bytesPerSecond: number;
  /** Null if the replica is in sync or about to be. */
  readonly waitingFor: MoveWait | null;
}

/**
 * Why a new replica is not in sync yet.
 * - `brokerDown`: its broker is fenced, shutting down or not registered.
 * - `diskFull`, `directoryOffline`: a log directory of its broker is full or has failed.
 * - `notConnected`: its broker is alive, but has not started to replicate from the leader.
 * - `queued`: the leader is copying another partition to the same broker first.
 * - `throttle`: it is being copied as fast as the throttle allows.
 * - `throttleBelowInflow`: producers write faster than it is copied, so the move cannot end.
 */
export type MoveWait =
  | "brokerDown"
  | "diskFull"
  | "directoryOffline"
  | "notConnected"
  | "queued"
  | "throttle"
  | "throttleBelowInflow";
