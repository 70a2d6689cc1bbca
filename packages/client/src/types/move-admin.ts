// The types for the methods of `Admin` that move replicas between brokers.

import type { BalancePlan, LeadershipChange, ReplicaChange } from "@sordini/model/calls";
import type { ChangeOptions } from "./change-options.ts";
import type { TopicPartition } from "./topic.ts";

export type {
  BalancePlan,
  BrokerLoad,
  LeadershipChange,
  PlannedBroker,
  PlannedMove,
  ReplicaChange,
} from "@sordini/model/calls";

/** Selects the brokers of a drain. */
export interface DrainScope {
  /** Includes all brokers on the hosts of the named ones. Default: false. */
  readonly wholeHost?: boolean | undefined;
}

/** Where a partition's replicas should be, for `movePartitions`. */
export interface NewMove extends TopicPartition {
  /** Broker ids. The first one is the preferred leader. */
  readonly replicas: readonly number[];
}

/** Options for `movePartitions`. */
export interface MoveOptions extends ChangeOptions {
  /** Allows a move to change the number of replicas. Default: false. */
  readonly allowReplicationFactorChange?: boolean;
}

/** A move that is in progress. A result of `listMoves`. */
export interface PartitionMove extends ReplicaChange, CopyProgress {
  /** The broker that the new replicas copy from, or null if the partition has no leader. */
  readonly leader: number | null;
  /** The brokers that get a new replica. */
  readonly adding: readonly number[];
  /** The brokers that delete their replica when the move ends. */
  readonly removing: readonly number[];
  /** What stops or slows the move. Empty while it runs at full speed. */
  readonly waits: readonly MoveWait[];
}

/** The progress of copying, summed over the new replicas. */
export interface CopyProgress {
  /** The bytes that have yet to be copied, or null if a leader has not reported them. */
  readonly bytesLeft: number | null;
  /** The bytes that the new replicas will hold, or null if a leader has not reported them. */
  readonly bytesTotal: number | null;
  /** The recent copy rate. */
  readonly bytesPerSecond: number;
  /** An estimate at the recent rate, or null if there is none. */
  readonly timeLeftMs: number | null;
}

/** One reason why a move is not going faster. */
export interface MoveWait {
  readonly reason: MoveWaitReason;
  /** A sentence for a log or terminal, which names the broker concerned. */
  readonly message: string;
}

/**
 * "throttle" and "queued" are normal, and only slow a move. With "throttleBelowInflow", producers
 * write faster than the throttle allows copying. "inSyncReplicas" means that the copies are
 * complete, but too few of the replicas that stay are in sync. Later versions may add reasons.
 */
export type MoveWaitReason =
  | "throttle"
  | "queued"
  | "throttleBelowInflow"
  | "brokerDown"
  | "notConnected"
  | "diskFull"
  | "directoryOffline"
  | "inSyncReplicas"
  | "noLeader"
  | "leaderUnreachable";

/** The state of the work that a call waits for. Its bytes include moves that have not started. */
export interface MoveProgress extends CopyProgress {
  /** The moves that are running. */
  readonly moves: readonly PartitionMove[];
  /** The number of moves that the controller has yet to start. */
  readonly plannedCount: number;
  /** What stops or slows the work, as distinct sentences. */
  readonly waits: readonly string[];
  /** The brokers that are down, if all remaining work waits only for them. Otherwise empty. */
  readonly blockedBy: readonly number[];
}

/** Options for the calls that wait. They have no time limit other than `signal`. */
export interface MoveWaitOptions {
  /** Called about twice a second while there is work left, and less often in a large cluster. */
  readonly onProgress?: ((progress: MoveProgress) => void) | undefined;
  /** Ends the wait, which then rejects with the signal's reason. The work continues. */
  readonly signal?: AbortSignal | undefined;
}

/** Selects moves. */
export interface MoveFilter {
  /** A topic name means all of its partitions. Default: all moves. */
  readonly partitions?: readonly (string | TopicPartition)[] | undefined;
}

/** Options for `decommissionBroker`. */
export interface DecommissionOptions extends ChangeOptions, MoveWaitOptions {
  /** With false, the call takes only the steps that are possible now. Default: true. */
  readonly wait?: boolean;
}

/** The result of `decommissionBroker`. */
export interface Decommission {
  /** The moves that were left when the call began. */
  readonly plan: BalancePlan;
  /** The steps that are left for any broker, in order. Empty once all are unregistered. */
  readonly stepsLeft: readonly DecommissionStep[];
}

/** A step of a decommission. In "stop", it waits for you to stop the broker's process. */
export type DecommissionStep = "drain" | "removeVoter" | "stop" | "unregister";

/**
 * The methods of `Admin` that move replicas. The cluster does the work, so it continues without
 * this client. A method that starts work resolves once the controller has accepted it, and a
 * `waitFor` method follows it to its end. With `validateOnly`, a method returns what it would do.
 *
 * Changes need Alter on the cluster, and the other methods need Describe on the cluster. Every
 * method rejects like any `Admin` call, and with `BROKER_ID_NOT_REGISTERED` for an unknown
 * `nodeId`. A wait has no time limit, and rejects with the reason of its `signal`.
 */
export interface MoveAdmin {
  /**
   * Starts moving partitions to other brokers. They stay available throughout. A partition that is
   * already moving gets the new target. Rejects with `INVALID_REPLICA_ASSIGNMENT` for an unknown or
   * unsuitable broker, and with `INVALID_REPLICATION_FACTOR` for a different number of replicas.
   * @beta
   * @example await admin.movePartitions([{ topic: "orders", partition: 0, replicas: [2, 3, 4] }]);
   */
  movePartitions(moves: readonly NewMove[], options?: MoveOptions): Promise<ReplicaChange[]>;
  /**
   * Returns moving partitions to their original replicas. A topic name means those of its
   * partitions that are moving. Rejects with `NO_REASSIGNMENT_IN_PROGRESS` for a named partition
   * that is not moving. @beta
   */
  cancelMoves(
    partitions: readonly (string | TopicPartition)[],
    options?: ChangeOptions,
  ): Promise<ReplicaChange[]>;
  /**
   * Starts the moves that give each partition of a topic this many replicas. The controller chooses
   * the brokers, and spreads the replicas over hosts and racks. Rejects with
   * `INVALID_REPLICATION_FACTOR` if there are too few brokers, or if the number is below
   * `min.insync.replicas`. @beta
   */
  alterReplicationFactor(
    topic: string,
    replicationFactor: number,
    options?: ChangeOptions,
  ): Promise<ReplicaChange[]>;
  /**
   * Lists the running moves with their progress, sorted by partition. A leader that is missing or
   * unreachable does not fail the call, but appears in the `waits` of its moves. @beta
   */
  listMoves(filter?: MoveFilter): Promise<PartitionMove[]>;
  /** Resolves once none of the partitions is moving, even if their moves were cancelled. @beta */
  waitForMoves(options?: MoveFilter & MoveWaitOptions): Promise<void>;

  /**
   * Starts a balancing run, which evens out the brokers' replicas, leaders and disk use, and
   * returns its plan. The controller plans again as moves end, so later moves may differ. @beta
   */
  startBalancing(options?: ChangeOptions): Promise<BalancePlan>;
  /** Stops a balancing run. Moves that have started continue, unless you cancel them. @beta */
  stopBalancing(options?: ChangeOptions): Promise<{ readonly wasRunning: boolean }>;
  /** Resolves once the balancing run has ended or was stopped, and no partition is moving. @beta */
  waitForBalancing(options?: MoveWaitOptions): Promise<void>;

  /**
   * Starts moving all replicas off one or several brokers, which may be down, and returns the plan.
   * They get no new replicas until `cancelDrain` is called. Rejects with
   * `INVALID_REPLICATION_FACTOR` if too few brokers would remain for a chosen factor or minimum. It
   * lowers an automatic factor. @beta
   */
  drainBroker(
    nodeId: number | readonly number[],
    options?: DrainScope & ChangeOptions,
  ): Promise<BalancePlan>;
  /**
   * Lets draining brokers hold replicas again. The moves that have started continue, and replicas
   * return only when the cluster is balanced. Rejects with `INVALID_REQUEST` if a broker is in
   * maintenance. With `wholeHost`, such a broker just stays in maintenance. @beta
   */
  cancelDrain(
    nodeId: number | readonly number[],
    options?: DrainScope & ChangeOptions,
  ): Promise<void>;
  /**
   * Resolves once the brokers are empty. Rejects with `INVALID_REQUEST` unless they are draining.
   * @beta
   */
  waitForDrain(
    nodeId: number | readonly number[],
    options?: DrainScope & MoveWaitOptions,
  ): Promise<void>;

  /**
   * Hands a broker's leadership to other replicas, for example before a restart. The broker keeps
   * its data and stays in sync. Rejects with `INVALID_REQUEST` if it is draining. @beta
   */
  startMaintenance(nodeId: number, options?: ChangeOptions): Promise<LeadershipChange>;
  /** Returns leadership to a broker. Rejects with `INVALID_REQUEST` if it is draining. @beta */
  endMaintenance(nodeId: number, options?: ChangeOptions): Promise<LeadershipChange>;
  /**
   * Resolves once a broker leads no partition that has another replica. Rejects with
   * `INVALID_REQUEST` unless it is in maintenance. @beta
   */
  waitForMaintenance(nodeId: number, options?: MoveWaitOptions): Promise<void>;

  /**
   * Removes one or several brokers for good. It drains them together, removes the voters among them
   * from the controller quorum, waits until all their processes have been stopped, and unregisters
   * them. Only the drain continues without this client. Calling the method again resumes at the
   * first unfinished step.
   *
   * Rejects with `INVALID_REQUEST`, before it changes anything, if the quorum would no longer
   * survive the loss of a controller. @beta
   */
  decommissionBroker(
    nodeId: number | readonly number[],
    options?: DecommissionOptions,
  ): Promise<Decommission>;
}
