// This file starts Apache Kafka and Sordini behind one interface, so that they are measured alike.

import { startApacheKafka } from "@sordini/compat/apache-kafka";
import { kafkaClassPath } from "@sordini/compat/java";
import { type Cluster, createCluster, type TlsContents } from "@sordini/testing";
import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import { nodeExitError } from "../bench-cluster.ts";
import { kafkaSecuredLike } from "./tls.ts";
import type { System } from "./workloads.ts";

/** Three nodes that are both broker and controller. Disposing of them also deletes their data. */
export interface MeasuredCluster extends AsyncDisposable {
  readonly nodes: readonly [MeasuredNode, ...MeasuredNode[]];
  /** The client's credentials, if the cluster requires mutual TLS. */
  readonly tls: TlsContents | undefined;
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
  /** The server's entry point in the version of Sordini that `--before` names. */
  readonly beforeProgram: string | undefined;
  /** A command prefix for starting each node. */
  readonly launcher?: readonly string[];
}

const nodeCount = 3;

/** With the default of 15 s, `compaction` would mostly measure the cleaner's sleep. */
const commonSettings = { "log.cleaner.backoff.ms": "500" };

/** Only Sordini throttles reassignments by default. This rate is never reached. */
const sordiniSettings = { "sordini.reassignment.throttled.rate": "100000000000" };

/**
 * By default, Kafka keeps a deleted topic on disk for a minute, so these settings shorten the
 * delay. It is not 0, because an idle broker would then check for deleted logs every millisecond.
 */
const kafkaSettings = { "log.segment.delete.delay.ms": "500", "log.initial.task.delay.ms": "500" };

/** Starts a new cluster and resolves once all of its nodes are serving. */
export async function startSystem(
  system: System,
  { usesTls, beforeProgram, launcher = [] }: ClusterOptions,
): Promise<MeasuredCluster> {
  await using stack = new AsyncDisposableStack();
  // For Kafka, this Sordini cluster only supplies certificates, and its nodes are never started.
  const secure = usesTls && ({ authentication: "mtls" } as const);
  const settings = { ...commonSettings, ...sordiniSettings };
  const cluster = stack.use(
    await createCluster({ brokers: nodeCount, secure, settings, launcher }),
  );
  const nodes =
    system === "kafka"
      ? await startKafka(usesTls ? cluster : null, launcher, stack)
      : await startSordini(cluster, system === "before" ? beforeProgram : undefined);
  const kept = stack.move();
  return {
    nodes: nodes as [MeasuredNode, ...MeasuredNode[]],
    tls: cluster.clientOptions.tls,
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

async function startKafka(
  securedLike: Cluster | null,
  launcher: readonly string[],
  stack: AsyncDisposableStack,
): Promise<readonly MeasuredNode[]> {
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount,
    launcher,
    settings: { ...commonSettings, ...kafkaSettings },
    ...(securedLike === null ? {} : kafkaSecuredLike(securedLike)),
  });
  stack.use(kafka);
  // A node that is still running could create files while its directory is being deleted.
  for (const node of kafka.nodes) stack.defer(() => node.kill());
  return kafka.nodes.map((node) => ({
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
}

async function startSordini(
  cluster: Cluster,
  program: string | undefined,
): Promise<readonly MeasuredNode[]> {
  await Promise.all(cluster.nodes.map((node) => node.start({ program })));
  return cluster.nodes.map((node) => {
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
}
