import {
  type BrokerProbe,
  type Clock,
  type Failure,
  failure,
  isFailure,
  type LogSink,
  type NodeId,
  type Rng,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { EventSink } from "@sordini/model";
import {
  type Command,
  type CommandOrigin,
  type CommandReply,
  type DiskReport,
  emptyImage,
  type Image,
  type InitialCredential,
  metadataVersionOf,
  type PlanContext,
  type Redirect,
  serverConfigValue,
} from "@sordini/metadata";
import { currentVoters } from "@sordini/raft";
import { Balancer } from "./balancer/balancer.ts";
import { ClusterMonitor } from "./balancer/cluster-monitor.ts";
import { DryRuns } from "./balancer/dry-runs.ts";
import type { SubmitCommand } from "./balancer/move-window.ts";
import type { ControllerConfig } from "./config.ts";
import { InitialUsers } from "./initial-users.ts";
import { logElectionWaitMsMax } from "./limits.ts";
import { LogElections } from "./log-elections.ts";
import type { MetadataState } from "./metadata-state.ts";
import { submitInParts } from "./plan/parts.ts";
import { Planner } from "./plan/planner.ts";
import { redirectTo, throttled } from "./plan/replies.ts";
import { type PeerLevels, unsupportedLevelMessage } from "./quorum/peer-levels.ts";
import type { VoterClocks } from "./quorum/voter-clocks.ts";
import { voterAddresses } from "./quorum/voter-endpoints.ts";
import type { RaftNode } from "./raft-node/raft-node.ts";
import { BrokerSessions } from "./sessions/broker-sessions.ts";

export interface ActiveControllerOptions {
  readonly nodeId: NodeId;
  readonly node: RaftNode;
  readonly metadata: MetadataState;
  readonly peerLevels: PeerLevels;
  readonly voterClocks: VoterClocks;
  readonly probe: BrokerProbe;
  /** Called when all brokers on other nodes are silent, although this process is not stalled. */
  readonly onIsolated: () => void;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly events: EventSink;
  readonly config: ControllerConfig;
  readonly planDefaults: Omit<PlanContext, "rng">;
  readonly initialUsers?: readonly InitialCredential[];
  readonly initialTransactionVersion?: number | undefined;
}

/**
 * The part of a controller that exists only during one term as the Raft leader. It plans commands,
 * manages the broker sessions, runs the balancer, and moves leadership back to preferred replicas.
 */
export class ActiveController {
  readonly sessions: BrokerSessions;
  readonly initialUsers: InitialUsers;
  readonly dryRuns: DryRuns;
  readonly logElections: LogElections;
  readonly #options: ActiveControllerOptions;
  readonly #monitor: ClusterMonitor;
  readonly #balancer: Balancer;
  readonly #planner: Planner;
  #rebalanceTimer: Timer | null = null;
  /** The image at the last rebalance. Until it changes, another rebalance is pointless. */
  #balancedImage: Image | null = null;

  constructor(options: ActiveControllerOptions) {
    const { nodeId, node, metadata, clock, timers, log, config, probe } = options;
    this.#options = options;
    const image = () => metadata.image;
    const monitor = new ClusterMonitor({ image, defaults: options.planDefaults, clock });
    const submit = (async (command) => this.submit(command, {})) as SubmitCommand;
    this.#monitor = monitor;
    this.#balancer = new Balancer({ monitor, submit, clock, timers, log });
    this.dryRuns = new DryRuns(monitor, timers);
    this.logElections = new LogElections({
      image,
      staticConfigs: options.planDefaults.staticConfigs,
      waitMs: Math.min(2 * config.sessionTimeoutMs, logElectionWaitMsMax),
      submit: (command) => this.#planner.submit(command),
      clock,
      timers,
    });
    const { reportedLogs } = this.logElections;
    this.#planner = new Planner({
      nodeId,
      context: { ...options.planDefaults, rng: options.rng, disks: monitor.disks, reportedLogs },
      proposer: node,
      committed: () => metadata.image,
      timers,
      events: options.events,
    });
    this.initialUsers = new InitialUsers({
      credentials: options.initialUsers ?? [],
      image: () => metadata.image,
      submit: (command) => this.#planner.submit(command),
      timers,
      log,
    });
    this.sessions = new BrokerSessions({
      nodeId,
      clock,
      timers,
      log,
      config,
      probe,
      voterClocks: options.voterClocks,
      onIsolated: options.onIsolated,
      committed: () => ({ log: node.entries, applied: metadata.applied, image: metadata.image }),
      idAt: (index) => (node.core.log.termOf(index) === null ? null : node.core.log.idAt(index)),
      voters: () => voterAddresses(node.core),
      submit: (command) => this.#planner.submit(command),
    });
  }

  /**
   * Finalizes the newest metadata.version if the cluster is new. A node of an older release must
   * then be upgraded before it can join. It also sets the transaction.version chosen by formatting.
   */
  initializeNewCluster(): void {
    const { image, supportedLevel: level } = this.#options.metadata;
    const chosen = this.#options.initialTransactionVersion;
    if (image !== emptyImage) return;
    if (level === metadataVersionOf(image) && chosen === undefined) return;
    const command = {
      kind: "updateFeatures",
      metadataVersion: level,
      ...(chosen !== undefined && { transactionVersion: { level: chosen, allowsDowngrade: true } }),
      validateOnly: false,
    } as const;
    void this.#planner.submit(command).then((reply) => {
      if (!isFailure(reply)) return;
      this.#options.log.warn("Failed to finalize metadata.version", { reason: reply.message });
    });
  }

  /** Starts the periodic election of preferred leaders, if it is enabled. */
  scheduleRebalance(): void {
    const { config, timers, metadata } = this.#options;
    if (!config.rebalanceLeaders) return;
    this.#rebalanceTimer = timers.after(config.rebalanceIntervalMs, () => {
      this.scheduleRebalance();
      if (this.#planner.isFull || metadata.image === this.#balancedImage) return;
      this.#balancedImage = metadata.image;
      void this.#submitInParts({ kind: "electLeaders", election: "preferred", partitions: null });
    });
  }

  /** Notifies the balancer of new metadata. Call it when the term starts and after each commit. */
  updateBalancer(): void {
    this.#monitor.onCommitted();
    this.#balancer.onCommitted();
  }

  /** Stores a broker's disk usage, as described at `Controller.reportDiskUsage`. */
  reportDiskUsage(report: DiskReport): Failure | null {
    const refused = this.#monitor.onDiskReport(report);
    if (refused === null) this.#balancer.onDiskReport(report);
    return refused;
  }

  /** Ends the term, and redirects all brokers to the new leader if it is known. */
  stop(leaderId: NodeId | null): void {
    this.#rebalanceTimer?.cancel();
    this.#balancer.stop();
    this.logElections.stop();
    this.#planner.stop();
    const message = `Controller ${this.#options.nodeId} is no longer the active controller`;
    this.sessions.stop(redirectTo(leaderId, message));
  }

  /** Plans and commits a command, as described at `Controller.submit`. */
  submit(command: Command, origin: CommandOrigin): Redirect | Promise<CommandReply | Redirect> {
    const { nodeId } = this.#options;
    if (this.#planner.isFull) return throttled(nodeId);
    if (command.kind === "electLeaders" && command.election === "unclean") {
      return this.logElections.awaitLiveReports().then(() => this.#submitInParts(command, origin));
    }
    if (command.kind === "updateFeatures") {
      return this.#submitIfSupported(command, command.metadataVersion ?? 0);
    }
    return this.#submitInParts(command, origin);
  }

  /** Submits a command that finalizes this `metadata.version`, if the controllers support it. */
  #submitIfSupported(command: Command, level: number): Redirect | Promise<CommandReply | Redirect> {
    const problem = this.#checkFinalizable(level);
    if (problem === null) return this.#planner.submit(command);
    return { ...failure("INVALID_UPDATE_VERSION", problem), controllerId: this.#options.nodeId };
  }

  /** Checks that all controllers support `level`. The planner checks the brokers afterwards. */
  #checkFinalizable(level: number): string | null {
    const { nodeId, node, metadata, peerLevels } = this.#options;
    const { image, supportedLevel } = metadata;
    if (level <= metadataVersionOf(image)) return null;
    if (level > supportedLevel) {
      return unsupportedLevelMessage({ nodeId, supportedLevel }, level);
    }
    const others = currentVoters(node.core).filter((voter) => voter.nodeId !== nodeId);
    return peerLevels.checkVoters(level, others);
  }

  #submitInParts(command: Command, origin: CommandOrigin = {}): Promise<CommandReply | Redirect> {
    const { metadata, planDefaults } = this.#options;
    return submitInParts(command, {
      defaultPartitions: serverConfigValue(metadata.image, "num.partitions", planDefaults),
      image: metadata.image,
      submit: (part) => this.#planner.submit(part, origin),
    });
  }
}
