import type { ControllerAddress, Endpoint, Failure, Millis, NodeId, Offset } from "@sordini/base";
import type {
  CommandReply,
  CommittedEntry,
  DiskReport,
  LogReport,
  ForwardedCommand,
  HeartbeatReply,
  LeaderCommand,
  PlanBalanceReply,
  QuorumDescription,
  QuorumVoters,
  Redirect,
  Registration,
  SessionAccepted,
  SessionHeartbeat,
} from "@sordini/metadata";
import type { Caller } from "../admission/caller.ts";
import type { EncodedCall } from "./peer-calls.ts";
import type { ReceiverEvents, ReceiverStream, ReplicationHello } from "./replication-stream.ts";
import type { CallerEvents, CallerStream, PeerHello } from "./peer-stream.ts";

/** The broker's connections to other nodes: gRPC in production, a fake network in the simulator. */
export interface Peers {
  /** Opens a follower's stream to a leader broker. No event is delivered before this returns. */
  openReplication(
    target: PeerEndpoint,
    hello: ReplicationHello,
    events: ReceiverEvents,
  ): ReceiverStream;
  /**
   * Opens the stream for ordered calls, such as markers, to another broker. No event is
   * delivered before this returns.
   */
  openPeerStream(target: PeerEndpoint, hello: PeerHello, events: CallerEvents): CallerStream;
  /** Opens the broker's session with a controller, which may not be the active one. */
  openSession(
    controller: ControllerAddress,
    registration: Registration,
    events: SessionEvents,
  ): ControllerSessionStream;
  /**
   * Sends a command to one controller. Never rejects. NOT_CONTROLLER, which may name the active
   * controller, and BROKER_NOT_AVAILABLE mean that the command did not run. After
   * REQUEST_TIMED_OUT or NETWORK_EXCEPTION its outcome is unknown.
   */
  forward(
    controller: ControllerAddress,
    request: ControllerRequest,
    timeoutMs: Millis,
  ): Promise<CommandReply | QuorumVoters | PlanBalanceReply | Redirect>;
  /** Sends the broker's disk usage. Never rejects, and resolves to null if it was accepted. */
  reportDiskUsage(
    controller: ControllerAddress,
    report: DiskReport,
    timeoutMs: Millis,
  ): Promise<Redirect | null>;
  /** Sends the logs of partitions without a leader. It resolves like `reportDiskUsage`. */
  reportLogs(
    controller: ControllerAddress,
    report: LogReport,
    timeoutMs: Millis,
  ): Promise<Redirect | null>;
  describeQuorum(
    controller: ControllerAddress,
    timeoutMs: Millis,
  ): Promise<QuorumDescription | Redirect>;
  /** Sends a direct call of broker `brokerId` to a node's `PeerCallTable`. Never rejects. */
  call(
    node: NodeAddress,
    call: EncodedCall & { readonly brokerId: NodeId },
    timeoutMs: Millis,
  ): Promise<Uint8Array | Failure>;
  /** Resolves to whether a broker responds on a connection that carries no data. Never rejects. */
  ping(broker: NodeAddress, timeoutMs: Millis): Promise<boolean>;
}

/** The address of another node. */
export interface PeerEndpoint extends Endpoint {
  /** A broker's listener at this address. It selects this node's TLS and SASL settings. */
  readonly listener?: string | undefined;
}

/** The listener on which a node serves other nodes in one of its roles. */
export interface NodeAddress extends PeerEndpoint {
  readonly nodeId: NodeId;
  readonly role: "broker" | "controller";
}

export interface ControllerRequest {
  readonly command: ForwardedCommand | LeaderCommand;
  /** The client that sent the command, or null if the broker sends it on its own behalf. */
  readonly caller: Caller | null;
}

export type { Endpoint };

export interface ControllerSessionStream {
  heartbeat(heartbeat: SessionHeartbeat): void;
  close(): void;
}

export interface SessionEvents {
  onRejected(redirect: Redirect): void;
  onAccepted(accepted: SessionAccepted): void;
  /**
   * The parts of a snapshot arrive in order, and `more` is false on the last. `records` is encoded.
   */
  onSnapshot(part: {
    readonly leadershipId?: number | undefined;
    readonly nextOffset: Offset;
    readonly records: Uint8Array;
    readonly more: boolean;
  }): void;
  onEntries(entries: readonly CommittedEntry[], highWatermark: Offset): void;
  onHeartbeatReply(reply: HeartbeatReply): void;
  onClosed(reason: string): void;
}

/** The connections that the listeners of this process have accepted, including a controller's. */
export interface ConnectionTable {
  readonly count: number;
  /** Returns the open connections, and the plaintext ones that have closed recently. */
  describe(): readonly ConnectionDescription[];
}

export interface ConnectionDescription {
  /** The client's `host:port`. */
  readonly address: string;
  readonly listener: string;
  readonly protocol: "kafka" | "grpc";
  readonly clientId: string;
  /** Null if the client has not logged in. */
  readonly principal: string | null;
  readonly isEncrypted: boolean;
  readonly isOpen: boolean;
  /** When the connection was last in use, by the wall clock. */
  readonly lastSeenMs: Millis;
}
