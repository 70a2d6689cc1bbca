// Three real brokers with their Kafka listeners in one process. Time is virtual, and sockets and
// disks are in memory, so every run does the same work.

import { EventEmitter } from "node:events";
import { FairScheduler, type NodeId, Prng, sleep, type Timers } from "@sordini/base";
import { logConfigOf, type Peers } from "@sordini/broker";
import { TestCluster } from "@sordini/broker/test-cluster";
import { ThreadedInspector } from "@sordini/compression";
import { systemCrc32c } from "@sordini/compression/crc";
import { createRequestBudgets, KafkaServer } from "@sordini/kafka-listener";
import { emptyImage, topicConfig } from "@sordini/metadata";
import { createBudgets, InputGuard, openReplication, replicationHandlers } from "@sordini/peers";
import { replicationService } from "@sordini/peers/rpc";
import { plaintextIdentity } from "@sordini/security";
import { type File, type LogDirectoryEvents, openLogDirectory } from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";

export const brokerIds = [1, 2, 3];
/** These delays give about as many requests per message and per sync as a saturated machine has. */
const latencyMs = 0.3;
const syncMs = 0.5;

export class MemoryCluster {
  readonly cluster = new TestCluster();
  readonly #servers = new Map<NodeId, KafkaServer>();
  #connectionCount = 0;

  static async start(): Promise<MemoryCluster> {
    const started = new MemoryCluster();
    for (const id of brokerIds) await started.#startBroker(id);
    return started;
  }

  /** Opens a connection, and returns the function that sends a request frame on it. */
  connect(id: NodeId, onResponse: (frame: Uint8Array) => void): (frame: Uint8Array) => void {
    const { time } = this.cluster;
    let parts: Uint8Array[] = [];
    const deliver = (): void => {
      const received = parts;
      parts = [];
      onResponse(Buffer.concat(received));
    };
    const write = (bytes: Uint8Array, sent?: () => void): void => {
      if (parts.push(bytes) === 1) time.after(latencyMs, deliver);
      if (sent !== undefined) process.nextTick(sent);
    };
    const ignored = { cork: ignore, uncork: ignore, pause: ignore, resume: ignore, end: ignore };
    const connection = (this.#servers.get(id) as KafkaServer).serve({
      transport: { ...ignored, write, destroy: onClosed },
      address: `client:${++this.#connectionCount}`,
      identity: plaintextIdentity,
      onIdle: ignore,
    });
    return (frame) => void time.after(latencyMs, () => connection.receive(frame));
  }

  async #startBroker(nodeId: NodeId): Promise<void> {
    const { cluster } = this;
    const { time, log, network } = cluster;
    const inspector = new ThreadedInspector();
    const ports = { clock: time, timers: time, crc32c: systemCrc32c, log, inspector };
    const openDirectory = (events: LogDirectoryEvents) =>
      openLogDirectory({
        ports: { ...ports, files: new DiscardingFiles(time) },
        rng: new Prng(nodeId),
        directory: "/data",
        clusterId: cluster.clusterId,
        nodeId,
        events,
        config: logConfigOf(topicConfig(emptyImage, "none", { staticConfigs: new Map() })),
      });
    const peers = { ...network.peersOf(nodeId), openReplication: this.#openReplication };
    cluster.brokerOptions = { ...ports, peers, directories: [openDirectory] };
    const broker = await cluster.startBroker(nodeId);
    const inbound = new FairScheduler<object | string>({ timers: time });
    const server = new KafkaServer({
      ...ports,
      listener: "CLIENT",
      budgets: { ...createBudgets(), inbound, ...createRequestBudgets() },
      requestBytesMax: 100 << 20,
      idleMsMax: 600_000,
    });
    server.open(broker.api);
    this.#servers.set(nodeId, server);
  }

  /** Connects both ends of the real service through its codecs. Only grpc-js is left out. */
  readonly #openReplication: Peers["openReplication"] = (target, hello, events) => {
    const { time, log } = this.cluster;
    const method = replicationService.replicate;
    const streamTo = <M>(
      to: () => EventEmitter,
      encode: (message: M) => Buffer,
      decode: (bytes: Buffer) => unknown,
    ) => {
      const write = (message: M): boolean => {
        const encoded = encode(message);
        const bytes = Buffer.allocUnsafe(encoded.length);
        encoded.copy(bytes);
        time.after(latencyMs, () => to().emit("data", decode(bytes)));
        return true;
      };
      return Object.assign(new EventEmitter(), { write, cancel: ignore });
    };
    const follower: EventEmitter = streamTo(
      () => leader,
      method.requestSerialize,
      method.requestDeserialize,
    );
    const leader = streamTo(() => follower, method.responseSerialize, method.responseDeserialize);
    replicationHandlers(this.cluster.broker(hello.leaderId), time).replicate(leader as never);
    const channels = { openStream: () => follower } as never;
    const connections = { channels, inputGuard: new InputGuard(log) } as never;
    return openReplication(connections, target, { hello, events });
  };
}

/** Drops what is written to segments and the journal. Readers are served by the tail cache. */
class DiscardingFiles extends MemoryFiles {
  readonly #timers: Timers;

  constructor(timers: Timers) {
    super();
    this.#timers = timers;
  }

  override async open(...[path, mode]: Parameters<MemoryFiles["open"]>): Promise<File> {
    const file = await super.open(path, mode);
    if (!/\.log$|journal-\d+$/.test(path)) return file;
    return {
      write: ignore,
      sync: () => sleep(this.#timers, syncMs),
      read: (range) => file.read(range),
      writeUncached: ignore,
      writeDurably: () => sleep(this.#timers, syncMs),
      truncate: (sizeBytes) => file.truncate(sizeBytes),
      close: () => file.close(),
    };
  }
}

function onClosed(): never {
  throw new Error("A broker has closed a connection of the benchmark");
}

function ignore(): void {
  // The benchmark does not model this operation.
}
