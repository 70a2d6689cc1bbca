// This file starts Apache Kafka and Sordini behind one interface, so that they are measured alike.

import { type ApacheKafkaOptions, startApacheKafka } from "@sordini/compat/apache-kafka";
import { kafkaClassPath } from "@sordini/compat/java";
import { type Cluster, createCluster, type TlsContents } from "@sordini/testing";
import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import { nodeExitError } from "../bench-cluster.ts";
import { addTlsListeners, kafkaSecuredLike, tlsListenersFrom } from "./tls.ts";
import type { System } from "./workloads.ts";

/** Nodes that are both broker and controller. Disposing of them also deletes their data. */
export interface MeasuredCluster extends AsyncDisposable {
  readonly nodes: readonly [MeasuredNode, ...MeasuredNode[]];
  /** The value of `performance.now()` when the nodes were spawned. Kafka was formatted before. */
  readonly spawnedMs: number;
  /** The client's credentials, if the cluster requires mutual TLS. */
  readonly tls: TlsContents | undefined;
  /** How to connect to the listeners that `hasTlsListener` adds. */
  readonly tlsListener: { bootstrap: string[]; tls: TlsContents | undefined } | null;
}

export interface MeasuredNode {
  readonly nodeId: number;
  readonly address: Address;
  readonly dataDirectory: string;
  /** Returns the process id. Throws if the node is not running. */
  pid(): number;
  /** Sends SIGKILL and resolves once the process has exited. */
  kill(): Promise<void>;
  /** Starts a killed node with its data, and resolves once it is serving. */
  start(): Promise<void>;
}

export interface ClusterOptions {
  readonly usesTls: boolean;
  /** True to give each node of a plaintext cluster a second listener, with TLS. */
  readonly hasTlsListener?: boolean;
  readonly servers: Servers;
  /** Default: 3. */
  readonly nodeCount?: number;
  /** A command prefix for starting each node. */
  readonly launcher?: readonly string[];
}

/** The server's entry file in each version of Sordini. The default is this checkout's sources. */
export type Servers = Readonly<Partial<Record<System, string>>>;

interface Started {
  readonly nodes: readonly MeasuredNode[];
  readonly spawnedMs: number;
}

/** With the default of 15 s, `compaction` would mostly measure the cleaner's sleep. */
const commonSettings = { "log.cleaner.backoff.ms": "500" };

/** Only Sordini throttles reassignments by default. This rate is never reached. */
const sordiniSettings = { "sordini.reassignment.throttled.rate": "100000000000" };

/**
 * By default, Kafka keeps a deleted topic on disk for a minute, so these settings shorten the
 * delay. It is not 0, because an idle broker would then check for deleted logs every millisecond.
 */
const kafkaSettings = { "log.segment.delete.delay.ms": "500", "log.initial.task.delay.ms": "500" };

const mutualTls = { authentication: "mtls" } as const;

/** Starts a new cluster and resolves once all of its nodes are serving. */
export async function startSystem(
  system: System,
  { usesTls, hasTlsListener = false, servers, nodeCount = 3, launcher = [] }: ClusterOptions,
): Promise<MeasuredCluster> {
  await using stack = new AsyncDisposableStack();
  // For Kafka, this Sordini cluster only supplies certificates, and its nodes are never started.
  const secure = usesTls && mutualTls;
  const settings = { ...commonSettings, ...sordiniSettings };
  const cluster = stack.use(
    await createCluster({ brokers: nodeCount, secure, settings, launcher }),
  );
  const donor = hasTlsListener
    ? stack.use(await createCluster({ brokers: nodeCount, secure: mutualTls }))
    : null;
  if (donor !== null) addTlsListeners(cluster, donor);
  const security = usesTls ? kafkaSecuredLike(cluster) : donor && tlsListenersFrom(donor);
  const { nodes, spawnedMs } =
    system === "kafka"
      ? await startKafka(security, { nodeCount, launcher }, stack)
      : await startSordini(cluster, servers[system]);
  const kept = stack.move();
  return {
    nodes: nodes as [MeasuredNode, ...MeasuredNode[]],
    spawnedMs,
    tls: cluster.clientOptions.tls,
    tlsListener: donor && { bootstrap: donor.bootstrap.split(","), tls: donor.clientOptions.tls },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

async function startKafka(
  security: Partial<ApacheKafkaOptions> | null,
  { nodeCount, launcher }: { readonly nodeCount: number; readonly launcher: readonly string[] },
  stack: AsyncDisposableStack,
): Promise<Started> {
  let spawnedMs = 0;
  const offsets = { "offsets.topic.replication.factor": String(nodeCount) };
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount,
    launcher,
    settings: { ...commonSettings, ...kafkaSettings, ...offsets },
    async onSpawned() {
      spawnedMs = performance.now();
    },
    ...security,
  });
  stack.use(kafka);
  // A node that is still running could create files while its directory is being deleted.
  for (const node of kafka.nodes) stack.defer(() => node.kill());
  const nodes = kafka.nodes.map((node) => ({
    nodeId: node.nodeId,
    address: node.address,
    dataDirectory: node.dataDirectory,
    pid() {
      node.checkRunning();
      return node.pid as number;
    },
    kill: () => node.kill(),
    start: () => node.start(),
  }));
  return { nodes, spawnedMs };
}

async function startSordini(cluster: Cluster, program: string | undefined): Promise<Started> {
  const spawnedMs = performance.now();
  await Promise.all(cluster.nodes.map((node) => node.start({ program })));
  const nodes = cluster.nodes.map((node) => {
    const { hostname: host, port } = new URL(`tcp://${node.address}`);
    return {
      nodeId: node.nodeId,
      address: { host, port: Number(port), tls: cluster.clientOptions.tls },
      dataDirectory: node.dataDirectory,
      pid() {
        if (node.pid !== undefined) return node.pid;
        throw nodeExitError(cluster) ?? new Error(`Node ${node.nodeId} of Sordini was killed`);
      },
      kill: () => node.kill(),
      start: () => node.start({ program }),
    };
  });
  return { nodes, spawnedMs };
}
