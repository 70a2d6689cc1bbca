// This file starts Apache Kafka and Sordini behind one interface, so that they are measured alike.

import { readFileSync } from "node:fs";
import { Client } from "@sordini/client";
import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import * as testing from "@sordini/testing";
import { startApacheKafka } from "@sordini/toolkit/apache-kafka";
import { kafkaClassPath, kafkaVersion } from "@sordini/toolkit/java";
import { addTlsListeners, tlsListenersFrom } from "./tls.ts";
import type { Version } from "./versions.ts";

export const kafka = { side: "Kafka", version: kafkaVersion } as const;

export type System = Version | typeof kafka;

/** Nodes that are both broker and controller. Disposing of them also deletes their data. */
export interface Cluster extends AsyncDisposable {
  readonly side: string;
  readonly nodes: readonly [Node, ...Node[]];
  readonly bootstrap: string;
  /** It connects on first use, and is closed with the cluster. */
  readonly client: Client;
  /** The value of `performance.now()` when the nodes were spawned. Kafka was formatted before. */
  readonly spawnedMs: number;
  /** How to connect to the listeners that `hasTlsListener` adds. */
  readonly tlsListener: { bootstrap: string[]; tls: testing.TlsContents | undefined } | null;
}

export interface SordiniCluster extends Cluster {
  /** The same cluster, with what only Sordini offers. */
  readonly local: testing.Cluster;
}

export interface Node {
  readonly nodeId: number;
  readonly address: Address;
  readonly dataDirectory: string;
  /** Returns the process id. Throws with the node's log if it is not running. */
  pid(): number;
  /** Sends SIGKILL and resolves once the process has exited. */
  kill(): Promise<void>;
  /** Starts a stopped node with its data, and resolves once it is serving. */
  start(): Promise<void>;
}

/** Kafka ignores all options but these three. */
export interface ClusterOptions extends testing.ClusterOptions {
  /** Default: 3. */
  readonly brokers?: number;
  readonly settings?: Readonly<Record<string, string>>;
  /** True to give each node a second listener, with TLS. */
  readonly hasTlsListener?: boolean;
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

export function isVersion(system: System): system is Version {
  return "programs" in system;
}

/** Starts a new cluster and resolves once all of its nodes are serving. */
export function startCluster(system: System, options: ClusterOptions = {}): Promise<Cluster> {
  return isVersion(system) ? startSordini({ ...options, version: system }) : startKafka(options);
}

/** Starts a version of Sordini, which by default is the sources of this checkout. */
export async function startSordini(
  options: ClusterOptions & { readonly version?: Version } = {},
): Promise<SordiniCluster> {
  const { version, hasTlsListener, brokers = 3, ...rest } = options;
  const program = (await version?.programs())?.server;
  await using stack = new AsyncDisposableStack();
  const settings = { ...commonSettings, ...sordiniSettings, ...options.settings };
  const local = stack.use(await testing.createCluster({ ...rest, brokers, settings }));
  // A profiler writes its output only after a clean stop.
  if (process.env["NODE_OPTIONS"]?.includes("-prof")) stack.defer(() => local.stop());
  const donor = hasTlsListener === true ? stack.use(await createDonor(brokers)) : null;
  if (donor !== null) addTlsListeners(local, donor);
  const spawnedMs = performance.now();
  await Promise.all(local.nodes.map((node) => node.start({ program })));
  const nodes = local.nodes.map((node): Node => {
    const { hostname: host, port } = new URL(`tcp://${node.address}`);
    return {
      nodeId: node.nodeId,
      address: { host, port: Number(port) },
      dataDirectory: node.dataDirectory,
      pid() {
        if (node.pid !== undefined) return node.pid;
        const tail = readFileSync(node.logFile, "utf8").slice(-4000);
        throw new Error(`Node ${node.nodeId} of Sordini has exited:\n${tail}`);
      },
      kill: () => node.kill(),
      start: () => node.start({ program }),
    };
  });
  const side = version?.side ?? "Sordini";
  return { ...clusterOf({ side, nodes, spawnedMs, donor }, stack.move()), local };
}

async function startKafka(options: ClusterOptions): Promise<Cluster> {
  const { brokers = 3, hasTlsListener } = options;
  await using stack = new AsyncDisposableStack();
  const donor = hasTlsListener === true ? stack.use(await createDonor(brokers)) : null;
  const offsets = { "offsets.topic.replication.factor": String(brokers) };
  let spawnedMs = 0;
  const started = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount: brokers,
    settings: { ...commonSettings, ...kafkaSettings, ...offsets, ...options.settings },
    // A row can subtract the time of the compilers only while their threads exist.
    javaFlags: ["-XX:-UseDynamicNumberOfCompilerThreads"],
    async onSpawned() {
      spawnedMs = performance.now();
    },
    ...(donor && tlsListenersFrom(donor)),
  });
  stack.use(started);
  // A node that is still running could create files while its directory is being deleted.
  for (const node of started.nodes) stack.defer(() => node.kill());
  const nodes = started.nodes.map((node) => ({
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
  return clusterOf({ side: kafka.side, nodes, spawnedMs, donor }, stack.move());
}

/** This cluster only supplies addresses and certificates, and its nodes are never started. */
function createDonor(brokers: number): Promise<testing.Cluster> {
  return testing.createCluster({ brokers, secure: { authentication: "mtls" } });
}

interface Parts extends Pick<Cluster, "side" | "spawnedMs"> {
  readonly nodes: readonly Node[];
  readonly donor: testing.Cluster | null;
}

function clusterOf({ side, nodes, spawnedMs, donor }: Parts, stack: AsyncDisposableStack): Cluster {
  const bootstrap = nodes.map(({ address }) => `${address.host}:${address.port}`).join(",");
  return {
    side,
    nodes: nodes as [Node, ...Node[]],
    bootstrap,
    client: stack.use(new Client({ bootstrap, clientId: "bench" })),
    spawnedMs,
    tlsListener: donor && { bootstrap: donor.bootstrap.split(","), tls: donor.clientOptions.tls },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
