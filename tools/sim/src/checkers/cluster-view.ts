import type { NodeId, Offset, TopicId } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import type { CommittedEntry } from "@sordini/metadata";
import type { Index, Message, Peer, Term, Voter } from "@sordini/raft";
import type { LogDirectory } from "@sordini/storage";

// The read-only view that checkers have of a simulated cluster: the running production code, and
// what its disks would hold after a power loss. Checkers never call anything that changes a node.

/** A node whose process is running. */
export interface NodeView {
  readonly nodeId: NodeId;
  /** The number of times that this node's process has started. */
  readonly incarnation: number;
  /** Null if the node does not have the role, or has not opened its disk yet. */
  readonly controller: Controller | null;
  readonly broker: Broker | null;
  /** The broker's log directory, once it is open. */
  readonly logDirectory: LogDirectory | null;
}

/** The synced Raft state of one controller, which a restart after a power loss would find. */
export interface DurableRaft {
  /** The node id and directory id of the disk. */
  readonly peer: Peer;
  readonly term: Term;
  readonly vote: Peer | null;
  /** The log starts after this index. Earlier entries are in a snapshot. */
  readonly base: Index;
  readonly last: Index;
  /** Returns the term of an entry, or undefined if the log does not have it. */
  termOf(index: Index): Term | undefined;
}

/** The whole simulated cluster. */
export interface ClusterView {
  readonly nowMs: number;
  /** Returns the nodes whose process is running. */
  nodes(): Iterable<NodeView>;
  /** Returns the synced state of every controller, whether or not it is running. */
  durableRafts(): Iterable<DurableRaft>;
}

/** A Raft message as it leaves a controller. */
export interface RaftSend {
  readonly from: Peer;
  readonly to: Voter;
  readonly message: Message;
}

/** Entries of the metadata log as a broker receives them from a controller. */
export interface MetadataPush {
  readonly to: NodeId;
  readonly entries: readonly CommittedEntry[];
}

/** A broker returned this end offset to a client, or returned records up to it. */
export interface Shown {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly end: Offset;
}

/** A broker is acknowledging the batch at this offset, which was sent with `acks=1`. */
export interface AcksOneResponse {
  readonly nodeId: NodeId;
  readonly topicId: TopicId;
  readonly partition: number;
  readonly baseOffset: Offset;
}

/**
 * Checks invariants of the cluster's state, and throws `InvariantViolation` as soon as one is
 * violated. After each event it only receives the nodes that ran, which keeps a check cheap.
 */
export interface StateChecker {
  readonly name: string;
  afterEvent?(node: NodeView): void;
  /** Called in the middle of the event in which a broker stops, while it still has its roles. */
  onBrokerStopping?(node: NodeView): void;
  onRaftSend?(send: RaftSend): void;
  /** Called when a controller's directory was restored from an earlier copy. */
  onRaftRolledBack?(peer: Peer): void;
  onMetadataPush?(push: MetadataPush): void;
  onShown?(shown: Shown): void;
  /** Called in the middle of the event in which the broker responds. */
  onAcksOne?(response: AcksOneResponse, broker: Broker): void;
  /** Called when a process has crashed or stopped. Its memory is gone, but its disk remains. */
  onNodeEnded?(nodeId: NodeId): void;
  /** Called when a fault has modified the node's log files or replaced its disk. */
  onDiskCorrupted?(nodeId: NodeId, how: DiskCorruption): void;
}

export interface DiskCorruption {
  /** True if the corruption may go unnoticed at the next start and surface at a later one. */
  readonly isLatent: boolean;
  /** True if the disk may have lost records in a way that its broker cannot detect. */
  readonly isSilent?: boolean;
}

/** Reports a violated invariant. `invariant` is its number, I1 to I65 or L1 to L14. */
export class InvariantViolation extends Error {
  override readonly name = "InvariantViolation";
  readonly invariant: string;

  constructor(invariant: string, text: string) {
    super(`${invariant}: ${text}`);
    this.invariant = invariant;
  }
}
