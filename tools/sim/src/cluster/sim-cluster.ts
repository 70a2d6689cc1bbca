import {
  type LogSink,
  type Millis,
  type NodeId,
  type Offset,
  randomUuid,
  type Uuid,
} from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import { type Controller, decodeMessage } from "@sordini/controller";
import {
  type AclSettings,
  type Broker,
  offsetsTopic,
  type PipelineOptions,
  type ReplicaView,
} from "@sordini/broker";
import {
  type applyEntries,
  type CommittedEntry,
  emptyImage,
  type Image,
  type LogReport,
  type PartitionRef,
} from "@sordini/metadata";
import type { Term, VoterChange } from "@sordini/raft";
import { FileError, KeyValueStoreError } from "@sordini/storage";
import { Chance } from "@sordini/toolkit/chance";
import type {
  ClusterView,
  DiskCorruption,
  DurableRaft,
  Shown,
  StateChecker,
  AcksOneResponse,
} from "../checkers/cluster-view.ts";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { ListenerRole, Listeners } from "../network/listeners.ts";
import { Network } from "../network/network.ts";
import { SimProcess } from "../world/sim-process.ts";
import type { World } from "../world/world.ts";
import { isShareTopic } from "../checkers/share/history.ts";
import { isAppTopic } from "../checkers/streams/app.ts";
import { AppendedBatches } from "../checkers/appended-batches.ts";
import { Counts, rowPrefix } from "./counts.ts";
import { durableRaftOf } from "./durable-raft.ts";
import { type LeadershipListener, LeadershipWatch } from "./leadership-watch.ts";
import { countChanges } from "./metadata-changes.ts";
import type { Shape } from "./shape.ts";
import { ReplacedError, DiskSpaceFreedError, type NodeSecurity, SimNode } from "./sim-node.ts";
import { SimObjectStore } from "./sim-object-store.ts";
import { type KnownVoters, VoterWatch } from "./voter-watch.ts";

/** The topic for which clients schedule records. */
export const delayedTopic = "delayed";

export interface SimClusterOptions {
  readonly world: World;
  readonly shape: Shape;
  readonly checkers: (view: ClusterView) => readonly StateChecker[];
  /** True to include the fields of log messages in the timeline. */
  readonly trace: boolean;
  /** The authorizer, ACL settings and request observer of every broker. Default: none. */
  readonly pipeline?: SimPipeline;
  readonly security?: NodeSecurity | null;
  /** The interval between a broker's retention checks. Default: 1,000, or 300 with a store. */
  readonly retentionCheckMs?: Millis;
  /** Replaces the replay of metadata in every broker. */
  readonly applyEntries?: typeof applyEntries;
  /** Set for each further cluster in a world. Its `number` gives it its own randomness. */
  readonly sibling?: Pick<SimCluster, "clusterId" | "objectStore" | "counts"> & { number: number };
}

export interface SimPipeline extends PipelineOptions {
  readonly aclSettings?: AclSettings;
}

/** The first id of controllers that are not brokers. */
const firstControllerId = 101;
/** The first id of client processes. */
const firstClientId = 1_001;

/** Runs the production code on simulated machines, and calls the checkers after each event. */
export class SimCluster implements ClusterView, Listeners {
  readonly world: World;
  readonly shape: Shape;
  readonly network: Network;
  readonly counts: Counts;
  /** The batches of the topics whose committed records the checkers follow. */
  readonly appended = new AppendedBatches(({ topicId }) => {
    if (this.shape.hasStore) return true;
    const name = this.image.topics.get(topicId)?.name ?? "";
    return (
      [offsetsTopic, schemasTopic, delayedTopic].includes(name) ||
      isAppTopic(name) ||
      isShareTopic(name)
    );
  });
  readonly clusterId: Uuid;
  readonly objectStore: SimObjectStore | null;
  readonly machines = new Map<NodeId, SimNode>();
  /** The ids of voters and observers. */
  readonly controllerIds: readonly NodeId[];
  /** The ids of the initial brokers and of those that were added. */
  brokerIds: readonly NodeId[];
  /** The newest metadata that any controller has applied. */
  image: Image = emptyImage;
  /** How far clocks may be off without being outvoted. One wrong clock does not count (I81). */
  clockSkewMs = 0;
  #imageAt = 0;
  readonly #voterWatch: VoterWatch;
  readonly #leadership = new LeadershipWatch();
  readonly #firstVoters: readonly NodeId[];
  readonly #spares: readonly NodeId[];
  readonly #options: SimClusterOptions;
  #checkers: readonly StateChecker[];
  readonly #touched = new Set<SimNode>();
  readonly #clients: SimProcess[] = [];
  readonly #imageListeners: (() => void)[] = [];
  /** Called when a node's process exits by itself, so that the nemesis can restart it. */
  onNodeDied: (node: SimNode) => void = () => undefined;
  /** Called synchronously when a node logs that its log directory has gone offline. */
  onDirectoryOffline: (node: SimNode) => void = () => undefined;
  /** Called when the active controller has accepted a report of logs. */
  onLogReport: (report: LogReport) => void = () => undefined;
  /** True while a fault needs the compacted topic to be idle. */
  isKeyedLoadPaused = false;

  constructor(options: SimClusterOptions) {
    const { world, shape, sibling } = options;
    this.counts = sibling?.counts ?? new Counts();
    this.#voterWatch = new VoterWatch(shape, this.counts);
    this.#options = options;
    this.world = world;
    this.shape = shape;
    this.network = new Network(world, (...address) => this.#listener(...address));
    this.network.config = shape.network;
    this.clusterId = sibling?.clusterId ?? randomUuid(world.stream("cluster id"));
    this.objectStore =
      sibling?.objectStore ?? (shape.hasStore ? new SimObjectStore(world, this.counts) : null);
    this.#firstVoters = ids(shape.combined ? 1 : firstControllerId, shape.controllers);
    this.#spares = ids(firstControllerId + shape.controllers, shape.spareControllers);
    this.controllerIds = [...this.#firstVoters, ...this.#spares];
    this.brokerIds = ids(1, shape.brokers);
    for (const id of new Set([...this.brokerIds, ...this.controllerIds])) this.#addMachine(id);
    const firstVoters = this.#firstVoters.map((id) => this.node(id).controllerAddress);
    for (const node of this.machines.values()) node.configuredVoters = firstVoters;
    this.#checkers = options.checkers(this);
  }

  get nowMs(): Millis {
    return this.world.nowMs;
  }

  /** The term of the newest Raft leader. */
  get term(): Term {
    return this.#leadership.term;
  }

  node(id: NodeId): SimNode {
    const node = this.machines.get(id);
    if (node === undefined) throw new Error(`node ${id} does not exist`);
    return node;
  }

  nodes(): SimNode[] {
    return [...this.machines.values()].filter(({ isRunning }) => isRunning);
  }

  durableRafts(): DurableRaft[] {
    return this.controllerIds.flatMap((id) => durableRaftOf(this.node(id)) ?? []);
  }

  controllerAt(id: NodeId): Controller | undefined {
    return this.machines.get(id)?.controller ?? undefined;
  }

  quarantineAt(id: NodeId) {
    return this.machines.get(id)?.quarantine ?? undefined;
  }

  brokerAt(id: NodeId): Broker | undefined {
    return this.machines.get(id)?.broker ?? undefined;
  }

  /** Returns the broker's replica of the partition, if the broker runs and has one. */
  replicaAt(id: NodeId, { topicId, partition }: PartitionRef): ReplicaView | undefined {
    const replicas = [...(this.brokerAt(id)?.replicas ?? [])];
    return replicas.find(({ ref }) => ref.topicId === topicId && ref.partition === partition);
  }

  /** The first running controller that considers itself active. */
  get active(): SimNode | undefined {
    return this.nodes().find(({ controller }) => controller?.isActive === true);
  }

  get voters(): KnownVoters {
    return this.#voterWatch.newestAmong(this.machines.values());
  }

  /** Sends a voter change to the active controller, if there is one. */
  changeVoters(change: VoterChange): void {
    const { active } = this;
    if (active !== undefined) this.#voterWatch.change(active, change);
  }

  /** The metadata offset of `image`. */
  get appliedTo(): Offset {
    return this.#imageAt;
  }

  /** Registers a listener for the election and the first commit of each Raft leader. */
  onLeadership(listener: LeadershipListener): void {
    this.#leadership.listen(listener);
  }

  /** Registers a listener that runs after each event that commits metadata. */
  onImage(listener: () => void): void {
    this.#imageListeners.push(listener);
  }

  /** Creates a client process. */
  newClient(): SimProcess {
    const process = new SimProcess({
      nodeId: firstClientId + 100 * (this.#options.sibling?.number ?? 0) + this.#clients.length,
      world: this.world,
      onRan: () => undefined,
      onThrown: (_, error) => this.world.fail(error),
    });
    this.#clients.push(process);
    return process;
  }

  /** Kills the existing clients and removes the checkers, which all rely on the fault model. */
  stopClientsAndCheckers(): void {
    for (const process of this.#clients) {
      process.kill();
      this.network.ended(process, "reset");
    }
    this.#checkers = [];
    this.#imageListeners.length = 0;
  }

  /** Starts the initial voters and the brokers. */
  startFirst(): void {
    for (const [id, node] of this.machines) if (!this.#spares.includes(id)) node.start();
  }

  /** Starts the controllers that join later. The other nodes' initial settings omit them. */
  startSpares(): void {
    for (const id of this.#spares) {
      this.reconfigure(this.node(id));
      this.node(id).start();
    }
  }

  /** Starts a new broker with an empty disk and the lowest free id. */
  addBroker(): void {
    let id = 1;
    while (this.machines.has(id)) id++;
    this.brokerIds = [...this.brokerIds, id];
    this.#addMachine(id);
    this.reconfigure(this.node(id));
    this.node(id).start();
    this.counts.add("brokers added");
  }

  /** Configures the node with the current addresses of all controllers, as an operator would. */
  reconfigure(node: SimNode): void {
    node.configuredVoters = this.controllerIds.map((id) => this.node(id).controllerAddress);
  }

  /**
   * A controller that is in every node's settings and never moves, because a node needs one known
   * address to find the quorum. Once another controller has moved, the anchor also stays a voter.
   */
  get anchor(): SimNode {
    return this.node(this.controllerIds[0] as NodeId);
  }

  /** Returns true for the anchor once a controller has moved, because nodes may depend on it. */
  isNeededAnchor(nodeId: NodeId): boolean {
    const hasMoved = this.controllerIds.some((id) => this.node(id).moves > 0);
    return hasMoved && nodeId === this.anchor.nodeId;
  }

  kill(node: SimNode): void {
    if (!node.isRunning) return;
    node.kill();
    this.ended(node);
  }

  /** Notifies the checkers that a node's process has ended. */
  ended(node: SimNode): void {
    for (const checker of this.#checkers) checker.onNodeEnded?.(node.nodeId);
  }

  /** Notifies the checkers of an offset that a broker returned to a client. */
  onOffsetExposed(shown: Shown): void {
    this.#notifyCheckers((checker) => checker.onShown?.(shown));
  }

  /** Notifies the checkers that a fault has modified the node's log files or replaced its disk. */
  onDiskCorrupted({ nodeId }: SimNode, how: DiskCorruption): void {
    this.#notifyCheckers((checker) => checker.onDiskCorrupted?.(nodeId, how));
  }

  /** Notifies the checkers that the node's Raft store was restored from an earlier copy. */
  onRaftRolledBack(node: SimNode): void {
    const { peer } = durableRaftOf(node) as DurableRaft;
    this.world.note(`FAULT the metadata of n${node.nodeId} is restored`);
    this.counts.add("controller directories restored");
    this.#notifyCheckers((checker) => checker.onRaftRolledBack?.(peer));
  }

  /** Runs the checkers on the nodes that ran in the last event. */
  afterEvent(): void {
    for (const node of this.#touched) {
      this.#noteImage(node);
      this.#leadership.note(node);
      for (const checker of this.#checkers) checker.afterEvent?.(node);
    }
    this.#touched.clear();
  }

  #addMachine(id: NodeId): void {
    const host = {
      world: this.world,
      network: this.network,
      listeners: this,
      shape: this.shape,
      clusterId: this.clusterId,
      counts: this.counts,
      appended: this.appended,
      objectStore: this.objectStore,
      pipeline: this.#options.pipeline ?? {},
      security: this.#options.security ?? null,
      retentionCheckMs: this.#options.retentionCheckMs ?? (this.shape.hasStore ? 300 : 1_000),
      applyEntries: this.#options.applyEntries,
      log: (node: SimNode) => this.#log(node),
      onRan: (node: SimNode) => void this.#touched.add(node),
      onStopping: (node: SimNode) =>
        this.#notifyCheckers((checker) => checker.onBrokerStopping?.(node)),
      onAcksOne: (response: AcksOneResponse, broker: Broker) =>
        this.#notifyCheckers((checker) => checker.onAcksOne?.(response, broker)),
      onRaftSend: (node: SimNode, message: Uint8Array) => this.#onRaftSend(node, message),
      onMetadata: (node: SimNode, entries: readonly CommittedEntry[]) =>
        this.#notifyCheckers((checker) => checker.onMetadataPush?.({ to: node.nodeId, entries })),
      onDied: (node: SimNode, error: unknown) => this.#onDied(node, error),
    };
    const chance = new Chance(this.world.stream(`disk ${id}`));
    const controller = this.controllerIds.includes(id);
    const broker = this.brokerIds.includes(id);
    this.machines.set(id, new SimNode(host, id, { controller, broker, chance }));
    this.node(id).incarnation = 1_000 * (this.#options.sibling?.number ?? 0);
  }

  #listener(id: NodeId, listenerRole: ListenerRole, host?: string): SimProcess | undefined {
    const node = this.machines.get(id);
    if (host !== undefined && host !== node?.controllerAddress.host) return undefined;
    const isOpen = listenerRole === "controller" ? node?.controller : node?.broker;
    return isOpen === null || isOpen === undefined ? undefined : (node?.process ?? undefined);
  }

  #noteImage({ controller }: SimNode): void {
    if (controller === null || controller.raft.applied <= this.#imageAt) return;
    this.#imageAt = controller.raft.applied;
    countChanges(this.image, controller.image, this.counts);
    this.image = controller.image;
    for (const listener of this.#imageListeners) listener();
    this.#voterWatch.noteCommit(controller);
  }

  #onRaftSend(node: SimNode, bytes: Uint8Array): void {
    const from = node.controller?.self;
    if (from === undefined) return;
    const { to, message } = decodeMessage(bytes);
    this.#notifyCheckers((checker) => checker.onRaftSend?.({ from, to, message }));
  }

  /** Catches violations here, so that they are not mistaken for a crash of the running node. */
  #notifyCheckers(event: (checker: StateChecker) => void): void {
    try {
      for (const checker of this.#checkers) event(checker);
    } catch (error) {
      this.world.fail(error);
    }
  }

  /** A process may exit after a disk failure or when it is replaced. Any other exit is a bug. */
  #onDied(node: SimNode, error: unknown): void {
    const isDiskError = error instanceof FileError || error instanceof KeyValueStoreError;
    const isExpected =
      error instanceof ReplacedError ||
      error instanceof DiskSpaceFreedError ||
      (isDiskError && node.disk.injectedErrors > 0) ||
      (node.disk.injectedErrors > 0 && /simulator|no space left/.test(String(error)));
    if (!isExpected || error instanceof InvariantViolation) {
      this.world.fail(error);
      return;
    }
    this.world.note(`n${node.nodeId} ends: ${String(error)}`);
    this.counts.add(endOf(error));
    this.world.after(0, `n${node.nodeId} has ended`, () => {
      this.kill(node);
      this.onNodeDied(node);
    });
  }

  #log(node: SimNode): LogSink {
    const log = (fact: string, fields?: Readonly<Record<string, unknown>>): void => {
      // The sentence of a cluster event varies, so it is counted by its type.
      this.counts.add(typeof fields?.event === "string" ? fields.event : fact);
      if (fact === "A log directory is offline") {
        node.isOffline = true;
        this.onDirectoryOffline(node);
      }
      const detail = this.#options.trace ? JSON.stringify(fields ?? {}) : "";
      this.world.note(`n${node.nodeId}   ${fact}`, detail);
    };
    const debug: LogSink["debug"] = (fact, fields) => {
      if (fact === "Decided the state of a replica") log(rowPrefix + String(fields?.row), fields);
    };
    return { debug, info: log, warn: log, error: log };
  }
}

/** Returns the name under which the summary counts this exit. */
function endOf(error: unknown): string {
  if (error instanceof ReplacedError) return "replaced";
  return error instanceof DiskSpaceFreedError ? "disk space freed" : "disk failure";
}

function ids(first: NodeId, count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => first + i);
}
