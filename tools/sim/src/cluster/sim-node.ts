import {
  type BrokerProbe,
  type ControllerAddress,
  crc32c,
  failure,
  type Failure,
  isFailure,
  type LogSink,
  type Millis,
  type NodeId,
  randomUuid,
  type Uuid,
} from "@sordini/base";
import { EventLog } from "@sordini/model";
import {
  Broker,
  type BrokerSetup,
  logConfigOf,
  type PipelineOptions,
  NodeQuarantine,
} from "@sordini/broker";
import {
  Controller,
  DirectoryRaftFiles,
  openRaftStore,
  type OpenedRaftStore,
  quarantinedMetadataIn,
} from "@sordini/controller";
import {
  type CommittedEntry,
  emptyImage,
  type InitialCredential,
  topicConfig,
  newestMetadataVersion,
} from "@sordini/metadata";
import { objectStorage } from "@sordini/object-storage/feature";
import { createAppMonitor } from "@sordini/broker/apps";
import { createQueues } from "@sordini/queues";
import {
  type LogDirectory,
  type LogDirectoryEvents,
  type LogId,
  openLogDirectory,
  type StoragePorts,
} from "@sordini/storage";
import { Chance } from "@sordini/toolkit/chance";
import type { AcksOneResponse, NodeView } from "../checkers/cluster-view.ts";
import { compareImages } from "../checkers/coordinator-images.ts";
import { observeAcksOne } from "./observe-acks-one.ts";
import type { Listeners } from "../network/listeners.ts";
import type { KafkaEndpoint } from "../network/kafka-socket.ts";
import type { CloseMode } from "../network/connection.ts";
import type { Network } from "../network/network.ts";
import { NodePeers } from "../network/node-peers.ts";
import { RaftLinks } from "../network/raft-links.ts";
import { SimProcess } from "../world/sim-process.ts";
import type { World } from "../world/world.ts";
import type { AppendedBatches } from "../checkers/appended-batches.ts";
import type { Counts } from "./counts.ts";
import { hasManyPartitions } from "./many-partitions.ts";
import { hostIdOf, rackOf, type Shape } from "./shape.ts";
import { staticConfigsOf } from "./static-configs.ts";
import { simSchemaRegistry } from "./sim-schema-registry.ts";
import { SimInspector } from "./sim-inspector.ts";
import { openKafkaListener } from "./sim-kafka-listener.ts";
import { SimDisk } from "./sim-disk.ts";
import type { SimObjectStore } from "./sim-object-store.ts";
import { remoteLimitsOf } from "./store-shape.ts";
import { TouchedLogs } from "./touched-logs.ts";

/** The environment that all nodes share. */
export interface NodeHost {
  readonly world: World;
  readonly network: Network;
  readonly listeners: Listeners;
  readonly shape: Shape;
  readonly clusterId: Uuid;
  readonly counts: Counts;
  readonly appended: AppendedBatches;
  readonly objectStore: SimObjectStore | null;
  readonly pipeline: PipelineOptions;
  readonly security: NodeSecurity | null;
  readonly retentionCheckMs: Millis;
  readonly applyEntries: BrokerSetup["applyEntries"];
  readonly log: (node: SimNode) => LogSink;
  /** Called after the node has run, so that it is checked. */
  readonly onRan: (node: SimNode) => void;
  /** Called while a broker stops, after its features have stopped and before its roles end. */
  readonly onStopping: (node: SimNode) => void;
  readonly onAcksOne: (response: AcksOneResponse, broker: Broker) => void;
  readonly onRaftSend: (node: SimNode, message: Uint8Array) => void;
  readonly onMetadata: (node: SimNode, entries: readonly CommittedEntry[]) => void;
  /** Called when the node's process exits by itself. */
  readonly onDied: (node: SimNode, error: unknown) => void;
}

/** What the nodes of a run with security have in addition. */
export interface NodeSecurity {
  readonly initialUsers: readonly InitialCredential[];
  createBroker(process: SimProcess, options: BrokerSetup): Promise<Broker>;
}

export interface NodeRoles {
  readonly controller: boolean;
  readonly broker: boolean;
}

/** The name of the brokers' only listener. A node's port is its id. */
export const listenerName = "SIM";
const replicationPort = (node: NodeId): number => node;
export const metadataDirectory = "/metadata";
export const logDirectory = "/logs";

/** One machine, with its disk and at most one process that runs the production code. */
export class SimNode implements NodeView {
  readonly nodeId: NodeId;
  readonly roles: NodeRoles;
  readonly disk: SimDisk;
  incarnation = 0;
  /** The error of the wall clock at the next start, or null if it has never been set wrong. */
  clockErrorMs: Millis | null = null;
  /** The number of times that the node's controller listener has moved to another address. */
  moves = 0;
  /** The highest metadata.version of the release that the next process runs. */
  supportedLevel = newestMetadataVersion;
  /** `controller.quorum.voters`, as the next process will read it. */
  configuredVoters: readonly ControllerAddress[] = [];
  controller: Controller | null = null;
  broker: Broker | null = null;
  process: SimProcess | null = null;
  logDirectory: LogDirectory | null = null;
  quarantine: NodeQuarantine | null = null;
  /** An operator runs `sordini log repair` on this log before the next start. */
  logToSalvage: LogId | null = null;
  /** Counts the logs accessed per tick. It is only set in runs with many partitions. */
  readonly touchedLogs: TouchedLogs | null;
  /** When the broker's current session with a controller began, or Infinity while it has none. */
  sessionSinceMs = Number.POSITIVE_INFINITY;
  #kafka: KafkaEndpoint | undefined;
  readonly #host: NodeHost;

  constructor(host: NodeHost, nodeId: NodeId, roles: NodeRoles & { readonly chance: Chance }) {
    this.#host = host;
    this.nodeId = nodeId;
    this.roles = roles;
    this.disk = new SimDisk(roles.chance, host.shape.syncMs, host.shape.ioMs);
    const isInTick = () => host.world.isInTick;
    this.touchedLogs = hasManyPartitions(host.shape) ? new TouchedLogs(isInTick) : null;
  }

  /** True if the log directory has failed. It stays unused until a restart (I26). */
  isOffline = false;
  /** True during a controlled shutdown. */
  isStopping = false;

  get isRunning(): boolean {
    return this.process !== null;
  }

  /** The address at which the node's controller listens, or will listen after the next start. */
  get controllerAddress(): ControllerAddress {
    return { nodeId: this.nodeId, host: `controller-${this.nodeId}-${this.moves}`, port: 9093 };
  }

  /** Starts the node's process, which opens its disk asynchronously in virtual time. */
  start(): void {
    if (this.process !== null) return;
    const { world, onRan, onDied } = this.#host;
    this.incarnation += 1;
    this.isOffline = false;
    this.isStopping = false;
    const process = new SimProcess({
      nodeId: this.nodeId,
      world,
      onRan: () => onRan(this),
      onThrown: (_, error) => onDied(this, error),
    });
    process.clock = { rate: 1, wallOffsetMs: this.clockErrorMs ?? 0 };
    this.process = process;
    this.disk.attach(process);
    world.note(`n${this.nodeId} starts`);
    process.soon(() => {
      void this.#open(process).catch((error: unknown) => this.#died(process, error));
    });
  }

  /** Returns the broker's Kafka listener. As in a real server, the first client creates it. */
  kafkaEndpoint(): KafkaEndpoint | undefined {
    const { process, broker } = this;
    if (process === null || broker === null) return undefined;
    if (this.#kafka?.process !== process) {
      const options = { listener: listenerName, process, broker, log: this.#host.log(this) };
      this.#kafka = { process, server: openKafkaListener(options) };
    }
    return this.#kafka;
  }

  /** Simulates SIGKILL. */
  kill(): void {
    this.#end("reset");
    this.disk.kill();
  }

  /** Simulates a power loss. */
  losePower(closeMode: CloseMode): void {
    this.#end(closeMode);
    this.disk.losePower();
  }

  /** Simulates SIGTERM, which causes a controlled shutdown. */
  stop(onStopped: () => void): void {
    const { process, broker, controller } = this;
    if (process === null) return;
    this.isStopping = true;
    process.run(() => {
      const ended = async (): Promise<void> => {
        await broker?.shutdown(2_000);
        await controller?.stop();
      };
      void ended().then(
        () => {
          if (this.process !== process) return;
          this.kill();
          onStopped();
        },
        (error: unknown) => this.#died(process, error),
      );
    });
  }

  #end(closeMode: CloseMode): void {
    const { process } = this;
    if (process === null) return;
    this.process = null;
    this.controller = null;
    this.broker = null;
    this.sessionSinceMs = Number.POSITIVE_INFINITY;
    this.logDirectory = null;
    this.quarantine = null;
    process.kill();
    this.#host.network.ended(process, closeMode);
  }

  #died(process: SimProcess, error: unknown): void {
    if (this.process === process) this.#host.onDied(this, error);
  }

  async #open(process: SimProcess): Promise<void> {
    const { nodeId } = this;
    const log = this.#host.log(this);
    const events = new EventLog({ nodeId, clock: process, timers: process, log });
    const quarantine = new NodeQuarantine({ timers: process, log });
    this.quarantine = quarantine;
    if (this.roles.controller) {
      quarantine.add(quarantinedMetadataIn(this.disk.files, metadataDirectory));
      const opened = await openRaftStore({
        location: this.disk.store,
        files: new DirectoryRaftFiles(this.disk.files, metadataDirectory),
        crc32c,
        rng: this.#rng("raft store"),
        clusterId: this.#host.clusterId,
      });
      if (isFailure<OpenedRaftStore>(opened)) throw new Error(opened.message);
      this.controller = this.#createController(process, opened, events);
      this.controller.start();
    }
    if (this.roles.broker) {
      const { security } = this.#host;
      const options = { ...this.#brokerOptions(process, events), quarantine };
      const broker = security ? await security.createBroker(process, options) : new Broker(options);
      observeAcksOne(broker, this.nodeId, this.#host.onAcksOne);
      const failed = await broker.start();
      if (failed !== null) throw new Error(failed.message);
      this.broker = broker;
    }
  }

  #createController(process: SimProcess, opened: OpenedRaftStore, events: EventLog): Controller {
    const { network, listeners, shape, log, onRaftSend } = this.#host;
    const { host, port } = this.controllerAddress;
    const endpoint = { host, port };
    const controller: Controller = new Controller({
      nodeId: this.nodeId,
      endpoint,
      configuredVoters: this.configuredVoters,
      opened,
      supportedLevel: this.supportedLevel,
      transport: new RaftLinks({
        supportedLevel: this.supportedLevel,
        process,
        network,
        listeners,
        self: () => controller.self,
        onSend: (message) => onRaftSend(this, message),
        endpoint,
        onConnectionFailed: (address) => controller.connectionFailed(address),
        queuedMessagesMax: 1_000,
        lossProbability: shape.raftLoss,
      }),
      probe: this.#probe(process),
      clock: process,
      timers: process,
      rng: this.#rng("controller"),
      log: log(this),
      events,
      raft: shape.raft,
      config: shape.controller,
      planDefaults: { staticConfigs: staticConfigsOf(shape) },
      initialUsers: this.#host.security?.initialUsers ?? [],
      onFailed: (error) => this.#died(process, error),
    });
    return controller;
  }

  #brokerOptions(process: SimProcess, eventLog: EventLog): Omit<BrokerSetup, "quarantine"> {
    const { shape, clusterId, network, listeners, log, onMetadata, objectStore } = this.#host;
    const inspector = new SimInspector(process, new Chance(this.#rng("inspector")));
    const ports = { clock: process, timers: process, crc32c, log: log(this), inspector };
    const staticConfigs = staticConfigsOf(shape);
    return {
      supportedLevel: this.supportedLevel,
      config: {
        clusterId,
        nodeId: this.nodeId,
        version: "simulated",
        incarnationId: randomUuid(this.#rng("incarnation")),
        rack: rackOf(shape, this.nodeId),
        hostId: hostIdOf(shape, this.nodeId),
        selectsByRack: shape.racks > 0,
        endpoints: [
          {
            listener: listenerName,
            host: `node-${this.nodeId}`,
            port: replicationPort(this.nodeId),
          },
        ],
        replicationListener: listenerName,
        controllers: this.configuredVoters,
        staticConfigs,
        replicaLagMsMax: shape.replicaLagMs,
        retentionCheckMs: this.#host.retentionCheckMs,
        produceInFlightBytesMax: shape.produceInFlightBytes,
      },
      directories: [(events, clock) => this.#openLogs(events, { ...ports, clock })],
      peers: new NodePeers({
        process,
        network,
        listeners,
        onMetadata: (entries) => onMetadata(this, entries),
        onSession: (isOpen) => {
          this.sessionSinceMs = isOpen ? this.#host.world.nowMs : Number.POSITIVE_INFINITY;
        },
        pushesInFlightMax: shape.pushesInFlightMax,
        delayedCallFraction: shape.delayedCallFraction,
        onDelayed: () => this.#host.counts.add("markers and verifications delayed"),
      }),
      probe: this.#probe(process),
      rng: this.#rng("broker"),
      events: eventLog,
      ...this.#host.pipeline,
      matchTopics,
      features: [
        createQueues,
        createAppMonitor,
        objectStorage({ store: objectStore?.connect(process), limits: remoteLimitsOf(shape) }),
        () => ({ stop: () => this.#host.onStopping(this) }),
      ],
      applyEntries: this.#host.applyEntries,
      compareImages,
      openSchemaRegistry: simSchemaRegistry(process, new Chance(this.#rng("schema checker"))),
      onSpaceFreed: (reason) => this.#died(process, new DiskSpaceFreedError(reason)),
      onReplaced: (reason) => this.#died(process, new ReplacedError(reason)),
      ...ports,
    };
  }

  async #openLogs(
    events: LogDirectoryEvents,
    ports: Omit<StoragePorts, "files">,
  ): Promise<LogDirectory | Failure> {
    const { shape, clusterId } = this.#host;
    const { files } = this.disk;
    const { process, nodeId, touchedLogs } = this;
    const staticConfigs = staticConfigsOf(shape);
    const opened = await openLogDirectory({
      ports: { ...ports, files },
      rng: this.#rng("log directory"),
      directory: logDirectory,
      clusterId,
      nodeId,
      events: touchedLogs?.events(events) ?? events,
      config: logConfigOf(topicConfig(emptyImage, "none", { staticConfigs })),
      limits: { ...shape.storage, segmentBytesMax: shape.segmentBytes },
    });
    if (isFailure<LogDirectory>(opened)) return opened;
    const { logToSalvage } = this;
    this.logToSalvage = null;
    // If a second fault has hit the journal, the log's end is unknown. The operator then heeds the
    // command's warning, and lets the broker copy the log from another replica.
    if (logToSalvage !== null && opened.inventoryLoss === null) {
      const repaired = await opened.repair(logToSalvage);
      if (!isFailure(repaired)) this.#host.counts.add("logs salvaged");
      // The real command is a process of its own, so no broker inherits a half-closed directory.
      else if (!opened.online) return repaired;
    }
    if (this.process === process) this.logDirectory = opened;
    this.#host.appended.watch(opened);
    return touchedLogs?.directory(opened) ?? opened;
  }

  /** Returns a probe that checks whether another broker refuses connections. */
  #probe(process: SimProcess): BrokerProbe {
    const { network } = this.#host;
    return {
      isRefused: ({ port }) =>
        new Promise((resolve) => {
          const connection = network.connect({
            from: process,
            to: port,
            listenerRole: "broker",
            what: "probe",
            onBroken: (side, reason) => {
              if (side === "client") resolve(reason === "connection refused");
            },
          });
          process.after(1_000, () => {
            resolve(false);
            connection.close("client");
          });
        }),
    };
  }

  /** Returns a random stream that differs for each start of the node. */
  #rng(purpose: string) {
    return this.#host.world.stream(`node ${this.nodeId}.${this.incarnation} ${purpose}`);
  }
}

/** The process exits because another process has registered with its node id. */
export class ReplacedError extends Error {
  override readonly name = "ReplacedError";
}

/** The process exits to restart, as a server does when a full log directory has space again. */
export class DiskSpaceFreedError extends Error {
  override readonly name = "DiskSpaceFreedError";
}

/** Matches topics as the server does, but with JavaScript's regular expression engine. */
function matchTopics(pattern: string, names: readonly string[]): readonly string[] | Failure {
  try {
    const whole = new RegExp(`^(?:${pattern})$`, "u");
    return names.filter((name) => whole.test(name));
  } catch (error) {
    return failure("INVALID_REGULAR_EXPRESSION", (error as Error).message);
  }
}
