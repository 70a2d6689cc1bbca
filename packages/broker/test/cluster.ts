import { crc32c, type Failure, isFailure, type NodeId, Prng, randomUuid } from "@sordini/base";
import { EventLog } from "@sordini/model";
import {
  emptyImage,
  partitionOf,
  type PartitionRef,
  type PartitionState,
  topicConfig,
} from "@sordini/metadata";
import { TestInspector } from "./test-inspector.ts";
import {
  type LogDirectory,
  type LogDirectoryEvents,
  openLogDirectory,
  type PartitionLog,
  type StoragePorts,
} from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import { Broker, type BrokerSetup } from "../src/broker.ts";
import { logConfigOf } from "../src/maintenance/replica-logs.ts";
import type { RequestObserver } from "../src/requests/pipeline.ts";
import { callerAt, TestClient } from "./client.ts";
import { NodeQuarantine } from "../src/health/node-quarantine.ts";
import { MemoryNetwork, replicationListener } from "./memory-network.ts";
import { ScriptedController } from "./scripted-controller.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

const controllerIds = [101, 102];
export const retentionCheckMs = 300_000;

export interface TopicOptions {
  readonly partitions?: number;
  readonly replicas?: readonly NodeId[];
  readonly configs?: Readonly<Record<string, string>>;
}

/** Real brokers on in-memory disks, with an in-memory network and virtual time. */
export class TestCluster {
  readonly time = new VirtualTime();
  readonly network = new MemoryNetwork(this.time);
  readonly controller = new ScriptedController();
  readonly log = new MemoryLog();
  readonly inspector = new TestInspector();
  readonly disks = new Map<NodeId, MemoryFiles>();
  /** The rack of each broker. If any is set, consumers are redirected by rack. */
  readonly #racks: Readonly<Record<NodeId, string>>;
  /** The brokers that stopped because another process has their id, with the reason. */
  readonly replaced: string[] = [];
  /** The brokers that have reported free space after a full disk. */
  readonly withFreeSpace: NodeId[] = [];
  /** The `max.connections` of each broker that has reported new settings. */
  readonly connectionsMax = new Map<NodeId, number>();
  /** All fencing and unfencing events, in order. */
  readonly fencing: [id: NodeId, fenced: boolean][] = [];
  /** Observes the requests of the brokers that start from now on. */
  observer: RequestObserver | undefined;
  /** Further options for the brokers that start from now on. */
  brokerOptions: Partial<BrokerSetup> = {};
  retentionCheckMs = retentionCheckMs;
  readonly #rng = new Prng(1);
  readonly clusterId = randomUuid(this.#rng);

  constructor(racks: Readonly<Record<NodeId, string>> = {}) {
    this.#racks = racks;
    for (const id of controllerIds) this.network.controllers.set(id, this.controller);
    this.network.activeController = controllerIds[0] as NodeId;
  }

  static async start(
    brokerIds: readonly NodeId[],
    racks: Readonly<Record<NodeId, string>> = {},
  ): Promise<TestCluster> {
    const cluster = new TestCluster(racks);
    for (const id of brokerIds) await cluster.startBroker(id);
    return cluster;
  }

  broker(id: NodeId): Broker {
    return this.network.brokers.get(id) as Broker;
  }

  /** Starts the broker on its existing disk, and waits until it is unfenced. */
  async startBroker(id: NodeId): Promise<Broker> {
    const broker = await this.launch(id);
    await this.time.until(() => !broker.isFenced);
    return broker;
  }

  /** Starts the broker without waiting for it to register. */
  async launch(id: NodeId): Promise<Broker> {
    const ports = this.#ports;
    const broker = new Broker({
      config: {
        clusterId: this.clusterId,
        nodeId: id,
        version: "1.0.0",
        incarnationId: randomUuid(this.#rng),
        rack: this.#racks[id] ?? null,
        selectsByRack: Object.keys(this.#racks).length > 0,
        endpoints: [replicationListener, callerAt("").listener].map((listener) => {
          return { listener, host: "broker", port: id };
        }),
        replicationListener,
        controllers: controllerIds.map((nodeId) => ({ nodeId, host: "controller", port: nodeId })),
        staticConfigs: new Map(),
        replicaLagMsMax: 1000,
        retentionCheckMs: this.retentionCheckMs,
        produceInFlightBytesMax: 1 << 20,
      },
      directories: [(events) => this.#openDirectory(id, events)],
      peers: this.network.peersOf(id),
      probe: { isRefused: async ({ port }) => !this.network.brokers.has(port) },
      features: [],
      observer: this.observer,
      onReplaced: (reason) => this.replaced.push(`${id}: ${reason}`),
      onSpaceFreed: () => this.withFreeSpace.push(id),
      onSettings: (metadata) => this.connectionsMax.set(id, metadata.setting("max.connections")),
      onFencing: (fenced) => this.fencing.push([id, fenced]),
      matchTopics: (pattern, names) =>
        names.filter((name) => new RegExp(`^(?:${pattern})$`, "u").test(name)),
      rng: this.#rng,
      quarantine: new NodeQuarantine(ports),
      events: new EventLog({ ...ports, nodeId: id }),
      ...ports,
      ...this.brokerOptions,
    });
    const opening = broker.start();
    let failed: Failure | null | undefined;
    void opening.then((result) => (failed = result));
    await this.time.until(() => failed !== undefined);
    if (failed !== undefined && failed !== null) throw new Error(failed.message);
    this.network.brokers.set(id, broker);
    return broker;
  }

  get #ports(): Omit<StoragePorts, "files"> {
    const { time, log, inspector } = this;
    return { clock: time, timers: time, crc32c, log, inspector };
  }

  #openDirectory(id: NodeId, events: LogDirectoryEvents): Promise<LogDirectory | Failure> {
    const files = this.disks.get(id) ?? new MemoryFiles();
    this.disks.set(id, files);
    return openLogDirectory({
      ports: { ...this.#ports, files },
      rng: this.#rng,
      directory: "/data",
      clusterId: this.clusterId,
      nodeId: id,
      events,
      config: logConfigOf(topicConfig(emptyImage, "none", { staticConfigs: new Map() })),
      limits: smallLimits,
    });
  }

  /** Changes the log of a broker that is down. */
  async change(
    id: NodeId,
    ref: PartitionRef,
    action: (log: PartitionLog, directory: LogDirectory) => unknown,
  ): Promise<void> {
    const events = { onProgress: () => undefined, onOffline: () => undefined };
    let isDone = false;
    const changing = this.#openDirectory(id, events).then(async (directory) => {
      if (isFailure(directory)) throw new Error(directory.message);
      await action(directory.get(ref) as PartitionLog, directory);
      await directory.close();
    });
    void changing.finally(() => (isDone = true));
    await this.time.until(() => isDone);
    await changing;
  }

  /** Simulates SIGKILL. Everything that was written stays on the disk. */
  kill(id: NodeId): void {
    this.network.kill(id);
    this.disks.set(id, (this.disks.get(id) as MemoryFiles).kill());
  }

  /** Ends a lone replica's wait for a second one, as an operator would. */
  async electAlone(ref: PartitionRef, id: NodeId): Promise<void> {
    await this.time.until(() => {
      this.controller.run({ kind: "electLeaders", election: "unclean", partitions: null });
      return this.state(ref).leader === id;
    });
  }

  /** Kills the broker and makes the controller fence it. */
  killAndFence(id: NodeId): void {
    this.kill(id);
    this.controller.fence(id);
  }

  /** Runs a controlled shutdown to completion. */
  async shutdown(id: NodeId, boundMs = 30_000): Promise<void> {
    let isDone = false;
    void this.broker(id)
      .shutdown(boundMs)
      .then(() => (isDone = true));
    await this.time.until(() => isDone, 2 * boundMs);
    this.network.brokers.delete(id);
  }

  /** Simulates a power loss. Writes that were not synced may be lost. */
  losePower(id: NodeId): void {
    this.network.kill(id);
    this.disks.set(id, (this.disks.get(id) as MemoryFiles).losePower(this.#rng));
  }

  /** Creates a topic and waits until every broker knows it. */
  async topic(name: string, options: TopicOptions = {}): Promise<PartitionRef> {
    const { partitions = 1, replicas = [1], configs = {} } = options;
    const rotated = (by: number) => replicas.map((_, i) => replicas[(i + by) % replicas.length]!);
    const reply = this.controller.run({
      kind: "createTopics",
      validateOnly: false,
      topics: [
        {
          name,
          partitions: -1,
          replicationFactor: -1,
          assignments: Array.from({ length: partitions }, (_, partition) => ({
            partition,
            replicas: partitions === 1 ? replicas : rotated(partition % replicas.length),
          })),
          configs: Object.entries(configs).map(([key, value]) => ({ key, value })),
        },
      ],
    });
    const [created] = reply.topics;
    if (created === undefined || isFailure(created)) throw new Error(JSON.stringify(created));
    const topicId = created.topicId as string;
    await this.time.advance(20);
    return { topicId, partition: 0 };
  }

  state(ref: PartitionRef): PartitionState {
    return partitionOf(this.controller.image, ref) as PartitionState;
  }

  /** Returns a client of one broker. */
  at(id: NodeId): TestClient {
    return new TestClient(this.broker(id), this.time);
  }
}

const smallLimits = {
  reserveBytes: 4 << 10,
  reopenFreeBytesMin: 16 << 10,
  journalFileCount: 3,
  journalFileBytes: 512 << 10,
  groupBytesMax: 128 << 10,
  checkpointBytes: 8 << 20,
  tailBytesMax: 4 << 20,
};
