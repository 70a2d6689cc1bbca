import {
  bounded,
  type Clock,
  type ControllerAddress,
  type DirectoryId,
  type Endpoint,
  failure,
  isFailure,
  isSameEndpoint,
  type LogSink,
  type Millis,
  type NodeId,
  type Offset,
  type Rng,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  type Command,
  type CommandReply,
  decodeBatch,
  decodeRecords,
  emptyImage,
  type Image,
  metadataVersionOf,
  serverConfigValue,
  NewerRecordError,
  newestMetadataVersion,
  type PlanContext,
  type QuorumChange,
  type QuorumDescription,
  type QuorumVoters,
  type Redirect,
  type Registration,
  replayAll,
  supportedLevelOf,
  voterEndpointsLevel,
} from "@sordini/metadata";
import {
  currentVoters,
  type Entry,
  isChanging,
  isSame,
  type Peer,
  type RaftOptions,
  type Term,
} from "@sordini/raft";
import type { BrokerProbe } from "./sessions/absent-brokers.ts";
import type { SessionHandle, SessionSink } from "./sessions/broker-session.ts";
import { BrokerSessions } from "./sessions/broker-sessions.ts";
import type { ControllerConfig } from "./config.ts";
import { applyEntry } from "./contradiction.ts";
import { encodeInSteps } from "./image-snapshot.ts";
import { submitInParts } from "./plan/parts.ts";
import { AddressBook } from "./quorum/address-book.ts";
import { PeerLevels } from "./quorum/peer-levels.ts";
import { redirectTo, throttled } from "./plan/replies.ts";
import { Planner } from "./plan/planner.ts";
import { describeQuorum } from "./quorum/quorum.ts";
import { QuorumMonitor } from "./quorum/quorum-monitor.ts";
import { RaftNode, type StateMachine } from "./raft-node/raft-node.ts";
import type { OpenedRaftStore } from "./raft-store/open.ts";
import { validateRegistration } from "./sessions/registration-checks.ts";
import type { CommittedLog } from "./sessions/session-feed.ts";
import { changeVoters } from "./quorum/voter-changes.ts";
import { movedVoters, voterAddresses } from "./quorum/voter-endpoints.ts";
import { noopHandle, WaitingSessions } from "./sessions/waiting-sessions.ts";

/** Carries messages between controllers. It may lose and delay them, but never changes them. */
export interface RaftTransport {
  send(to: ControllerAddress, message: Uint8Array): void;
}

export interface ControllerOptions {
  readonly nodeId: NodeId;
  /** Where this controller listens. The transport advertises the same endpoint. */
  readonly endpoint: Endpoint | undefined;
  /** `controller.quorum.voters`: the voters of a new cluster, and later where to look for them. */
  readonly configuredVoters: readonly ControllerAddress[];
  /** From `openRaftStore`; the controller closes it. */
  readonly opened: OpenedRaftStore;
  readonly transport: RaftTransport;
  readonly probe: BrokerProbe;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly raft: RaftOptions;
  readonly config: ControllerConfig;
  readonly planDefaults: Omit<PlanContext, "rng">;
  /** The highest level of metadata.version that this node reads. Default: the newest. */
  readonly supportedLevel?: number;
  /** The controller has stopped because it cannot go on safely; the process must end. */
  readonly onFailed: (error: unknown) => void;
}

/** What exists only while this controller is the active one. */
interface Leadership {
  readonly term: Term;
  readonly planner: Planner;
  readonly sessions: BrokerSessions;
}

/**
 * One controller: a Raft node whose log is the metadata. Every controller replays it; the active
 * one also plans changes and keeps the brokers' sessions. Needs no broker in its process.
 */
export class Controller {
  readonly #options: ControllerOptions;
  readonly #node: RaftNode;
  readonly #watch: QuorumMonitor;
  readonly #addresses: AddressBook;
  readonly #waiting = new WaitingSessions();
  readonly #supportedLevel: number;
  readonly #peerLevels = new PeerLevels();
  #image: Image = emptyImage;
  #applied: Offset = 0;
  #leadership: Leadership | null = null;
  #rebalance: Timer | null = null;
  #balancedImage: Image | null = null;

  constructor(options: ControllerOptions) {
    this.#options = options;
    const { config, supportedLevel = newestMetadataVersion } = options;
    this.#supportedLevel = supportedLevel;
    const { configuredVoters: configured, transport, clock, log } = options;
    const voters = () => currentVoters(this.#node.core);
    const silenceMs = options.raft.electionTimeoutMs.min;
    this.#addresses = new AddressBook({ configured, voters, silenceMs, clock, log });
    this.#node = new RaftNode({
      ...options,
      bootstrapVoters: configured.map(({ nodeId }) => ({ nodeId, directoryId: null })),
      send: (to, message) => {
        for (const { host, port } of this.#addresses.endpointsOf(to)) {
          transport.send({ nodeId: to.nodeId, host, port }, message);
        }
      },
      machine: this.#machine(),
      snapshotInterval: {
        entries: config.snapshotIntervalEntries,
        bytes: config.snapshotIntervalBytes,
      },
      onFailed: (error) => {
        this.#watch.stop();
        this.#follow(null);
        this.#redirectWaitingSessions();
        options.onFailed(error);
      },
    });
    this.#watch = new QuorumMonitor({
      ...options,
      quorum: () => ({
        self: this.#node.self,
        leaderId: this.#node.leader?.nodeId ?? null,
        voters: voters(),
      }),
    });
  }

  start(): void {
    this.#watch.start();
    this.#node.start();
  }

  /** Hands leadership on where it can and stops. */
  async stop(): Promise<void> {
    this.#watch.stop();
    await this.#node.stop();
    this.#follow(null);
    this.#redirectWaitingSessions();
  }

  /** The committed metadata, as far as this node knows it. */
  get image(): Image {
    return this.#image;
  }

  get isActive(): boolean {
    return this.#leadership !== null;
  }

  /** This node as the other controllers know it. */
  get self(): Peer {
    return this.#node.self;
  }

  /** Where this controller listens; undefined if it advertises no endpoint. */
  get endpoint(): Endpoint | undefined {
    return this.#options.endpoint;
  }

  /** The Raft node under this controller: to look at, for descriptions and checkers. */
  get raft(): RaftNode {
    return this.#node;
  }

  /**
   * Handles a message from another controller. `advertised` is where the sender says that it
   * listens; older versions do not say. Throws MalformedError: then close the connection.
   */
  receive(from: Peer, message: Uint8Array, advertised?: Endpoint): void {
    if (advertised !== undefined && !this.#addresses.noteAdvertised(from, advertised)) return;
    this.#node.receive(from, message);
    this.#watch.heard(from);
    this.#recordEndpoints();
  }

  /** A connection to that address broke or was refused. */
  connectionFailed(address: ControllerAddress): void {
    const { leader } = this.#node;
    // While several endpoints are tried, some must fail, which says nothing about the leader.
    const tried = leader === null ? [] : this.#addresses.endpointsOf(leader);
    this.#addresses.noteConnectionFailed(address);
    if (tried.every((endpoint) => isSameEndpoint(endpoint, address))) this.peerLost(address.nodeId);
  }

  /**
   * A connection to or from that controller broke; a hint, which may be wrong. The directory is
   * null where only we say who it was.
   */
  peerLost(nodeId: NodeId, directoryId: DirectoryId | null = null): void {
    this.#node.peerLost(nodeId, directoryId);
  }

  /** A controller has connected, and says which level of metadata.version it reads. */
  peerFound(nodeId: NodeId, supportedLevel: number): void {
    this.#peerLevels.heard(nodeId, supportedLevelOf({ supportedLevel }));
  }

  /**
   * Plans, commits, then answers. NOT_CONTROLLER names the active controller where it is known; the
   * command was not taken. After REQUEST_TIMED_OUT, as after a lost connection, it may or may not
   * have taken effect, or may do so yet: this controller stopped leading meanwhile.
   */
  async submit(command: Command): Promise<CommandReply | Redirect> {
    const { nodeId } = this.#options;
    if (isOfSession(command)) {
      const message = `${command.kind} is a matter of the broker's session`;
      return { ...failure("INVALID_REQUEST", message), controllerId: nodeId };
    }
    if (this.#leadership === null) return this.#notActive();
    if (this.#leadership.planner.isFull) return throttled(nodeId);
    const { planner } = this.#leadership;
    if (command.kind !== "finalizeMetadataVersion") return this.#submitTo(planner, command);
    const level = command.level === 0 ? this.#supportedLevel : command.level;
    const why = this.#checkFinalizable(level);
    if (why === null) return planner.submit({ ...command, level });
    return { ...failure("INVALID_UPDATE_VERSION", why), controllerId: nodeId };
  }

  /** The controllers' part: which brokers are behind, the metadata tell. */
  #checkFinalizable(level: number): string | null {
    if (level <= metadataVersionOf(this.#image)) return null;
    if (level > this.#supportedLevel) {
      const { nodeId } = this.#options;
      const most = this.#supportedLevel;
      return `controller ${nodeId} reads metadata.version up to ${most}, not ${level}: upgrade it`;
    }
    const others = currentVoters(this.#node.core).filter(
      (voter) => voter.nodeId !== this.#options.nodeId,
    );
    return this.#peerLevels.checkVoters(level, others);
  }

  #submitTo(planner: Planner, command: Command): Promise<CommandReply | Redirect> {
    const image = this.#image;
    const partitions = serverConfigValue(image, "num.partitions", this.#options.planDefaults);
    const submit = (part: Command) => planner.submit(part);
    return submitInParts(command, { defaultPartitions: partitions, image, submit });
  }

  /**
   * Opens a broker's session. `sink` may be called before this returns. While nobody is known to
   * lead, the broker waits here rather than ask around in vain.
   */
  openSession(registration: Registration, sink: SessionSink): SessionHandle {
    const refused = this.#checkSession(registration);
    if (refused === null && this.#leadership !== null) {
      return this.#leadership.sessions.open(registration, sink);
    }
    const leaderId = this.#node.leader?.nodeId ?? this.#options.nodeId;
    if (refused === null && leaderId === this.#options.nodeId && !this.#waiting.isFull) {
      return this.#waiting.add(registration, sink);
    }
    sink.rejected(refused ?? this.#redirectSession());
    return noopHandle;
  }

  /** Only the active controller knows, and it asks the quorum whether it still is. */
  async describeQuorum(): Promise<QuorumDescription | Redirect> {
    if (this.#leadership === null) return this.#notActive();
    const read = await this.#node.readIndex();
    const described = describeQuorum(this.#node, (peer) => this.#endpointOf(peer));
    return read.outcome === "ready" && described !== null ? described : this.#notActive();
  }

  /**
   * A node with exactly that directory becomes a voter, or stops being one (I10, I14). The node
   * that joins must run and follow; the leader itself may be removed, and then hands over. Answers
   * once the change is committed, and before `timeoutMs` is over; errors as in voter-changes.ts.
   */
  async changeVoters(
    change: QuorumChange,
    timeoutMs: Millis = Number.POSITIVE_INFINITY,
  ): Promise<QuorumVoters | Redirect> {
    if (this.#leadership === null) return this.#notActive();
    const { nodeId, clock, timers } = this.#options;
    const quorum = { nodeId, node: this.#node, addresses: this.#addresses };
    const canRecordEndpoints = metadataVersionOf(this.#image) >= voterEndpointsLevel;
    return changeVoters({ ...quorum, canRecordEndpoints, clock, timers, timeoutMs }, change);
  }

  addVoter(peer: Peer): Promise<QuorumVoters | Redirect> {
    return this.changeVoters({ kind: "addVoter", peer });
  }

  removeVoter(peer: Peer): Promise<QuorumVoters | Redirect> {
    return this.changeVoters({ kind: "removeVoter", peer });
  }

  #checkSession(registration: Registration): Redirect | null {
    const { opened, nodeId } = this.#options;
    const { clusterId } = registration;
    if (clusterId === opened.store.clusterId) {
      const unsound = validateRegistration(registration);
      if (unsound === null) return null;
      return { ...failure("INVALID_REQUEST", unsound), controllerId: nodeId };
    }
    const message = `this is cluster ${opened.store.clusterId}, not ${bounded(clusterId)}`;
    return { ...failure("INCONSISTENT_CLUSTER_ID", message), controllerId: nodeId };
  }

  #notActive(): Redirect {
    const { nodeId } = this.#options;
    const leaderId = this.#node.leader?.nodeId ?? null;
    if (leaderId === nodeId) return redirectTo(nodeId, `controller ${nodeId} is taking over`);
    const who = leaderId === null ? "none is known at present" : `controller ${leaderId} is`;
    return redirectTo(leaderId, `controller ${nodeId} is not the active one: ${who}`);
  }

  /** A broker's settings may not list the active controller, so the response has its endpoint. */
  #redirectSession(): Redirect {
    const { leader } = this.#node;
    const controllerEndpoint = leader === null ? undefined : this.#endpointOf(leader);
    const redirect = this.#notActive();
    return controllerEndpoint === undefined ? redirect : { ...redirect, controllerEndpoint };
  }

  #endpointOf(peer: Peer): Endpoint | undefined {
    if (isSame(peer, this.self)) return this.#options.endpoint;
    return this.#addresses.endpointsOf(peer)[0];
  }

  /** Appends the endpoints of voters that have moved. After a refusal, the next message retries. */
  #recordEndpoints(): void {
    const { core } = this.#node;
    if (this.#leadership === null || isChanging(core)) return;
    if (metadataVersionOf(this.#image) < voterEndpointsLevel) return;
    const voters = movedVoters(core, { own: this.#options.endpoint, addresses: this.#addresses });
    if (voters.length === 0) return;
    this.#node.changeVoters({ kind: "updateEndpoints", voters }, () => undefined);
  }

  // ------------------------------------------------------------------------------ the applied log

  #machine(): StateMachine {
    return {
      apply: (entries) => this.#apply(entries),
      restore: (payload, { index }) => this.#restore(payload, index),
      snapshot: () => encodeInSteps(this.#image),
      onLeading: (term) => this.#lead(term),
      onFollowing: (leader) => this.#follow(leader),
    };
  }

  #apply(entries: readonly Entry[]): void {
    for (const { index, body } of entries) {
      this.#applied = index;
      if (body.kind !== "records") continue;
      const { records, unreadable } = decodeBatch(body.payload);
      for (const what of unreadable) {
        this.#options.log.error("passes over a record that no node can read", { index, what });
      }
      this.#image = applyEntry(this.#image, { index, records });
      this.#checkLevel();
    }
    this.#leadership?.sessions.pump();
    this.#recordEndpoints();
  }

  #restore(payload: Uint8Array, index: Offset): void {
    this.#image = replayAll(emptyImage, decodeRecords(payload));
    this.#checkLevel();
    this.#applied = index;
  }

  /** Sooner or later there will be records that this node does not know: it says so at once. */
  #checkLevel(): void {
    const finalized = metadataVersionOf(this.#image);
    if (finalized <= this.#supportedLevel) return;
    throw new NewerRecordError(
      `the cluster has finalized metadata.version ${finalized}, and this controller reads up to ` +
        `${this.#supportedLevel}: run a newer Sordini here`,
    );
  }

  // ------------------------------------------------------------------------------------ leadership

  #lead(term: Term): void {
    const { nodeId, clock, timers, log, config, probe, planDefaults, rng } = this.#options;
    const planner = new Planner({
      nodeId,
      context: { ...planDefaults, rng },
      proposer: this.#node,
      committed: () => this.#image,
      timers,
    });
    const sessions = new BrokerSessions({
      nodeId,
      clock,
      timers,
      log,
      config,
      probe,
      committed: () => this.#committed(),
      voters: () => voterAddresses(this.#node.core),
      submit: (command) => planner.submit(command),
    });
    this.#leadership = { term, planner, sessions };
    log.info("this is the active controller", { nodeId, epoch: term });
    if (this.#image === emptyImage) this.#finalizeNewestLevel(planner);
    this.#recordEndpoints();
    sessions.start();
    this.#waiting.releaseAll((registration, sink) => sessions.open(registration, sink));
    if (config.rebalanceLeaders) this.#rebalanceAfter(config.rebalanceIntervalMs);
  }

  /** A new cluster has nobody to wait for: a controller that is older is told to be upgraded. */
  #finalizeNewestLevel(planner: Planner): void {
    const level = this.#supportedLevel;
    if (level === metadataVersionOf(this.#image)) return;
    void planner.submit({ kind: "finalizeMetadataVersion", level }).then((reply) => {
      if (!isFailure(reply)) return;
      this.#options.log.warn("metadata.version was not finalized", { reason: reply.message });
    });
  }

  #follow(leader: Peer | null): void {
    this.#rebalance?.cancel();
    this.#rebalance = null;
    if (leader !== null) this.#redirectWaitingSessions();
    if (this.#leadership === null) return;
    const { planner, sessions } = this.#leadership;
    this.#leadership = null;
    planner.stop();
    this.#options.log.info("this is no longer the active controller");
    const message = `controller ${this.#options.nodeId} has stopped leading`;
    sessions.stop(redirectTo(leader?.nodeId ?? null, message));
  }

  #redirectWaitingSessions(): void {
    this.#waiting.releaseAll((_, sink) => {
      sink.rejected(this.#redirectSession());
      return noopHandle;
    });
  }

  #committed(): CommittedLog {
    return { log: this.#node.entries, applied: this.#applied, image: this.#image };
  }

  /** Gives leaderships back to preferred leaders that are alive and in sync. */
  #rebalanceAfter(delayMs: Millis): void {
    this.#rebalance = this.#options.timers.after(delayMs, () => {
      this.#rebalanceAfter(this.#options.config.rebalanceIntervalMs);
      const { planner } = this.#leadership ?? {};
      if (planner === undefined || planner.isFull || this.#image === this.#balancedImage) return;
      this.#balancedImage = this.#image;
      const command = { kind: "electLeaders", election: "preferred", partitions: null } as const;
      void this.#submitTo(planner, command);
    });
  }
}

function isOfSession({ kind }: Command): boolean {
  return (
    kind === "registerBroker" ||
    kind === "unfenceBroker" ||
    kind === "fenceBroker" ||
    kind === "shutDownBroker"
  );
}
