import { mkdirSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type DirectoryLock, lockDirectory } from "@sordini/node-ports/directory-lock";
import { type ClientSettings, plaintextSettings } from "./client-settings.ts";
import { ExitCleanup } from "./exit-cleanup.ts";
import { FaultInjector } from "./faults/fault-injector.ts";
import type { ClusterFaults } from "./faults/types.ts";
import { bootstrapOf } from "./layout.ts";
import { layoutsFor, NodeFactory } from "./node-factory.ts";
import type { NodeProcess } from "./node-process.ts";
import {
  type BrokerOptions,
  type ClusterOptions,
  validateBrokerOptions,
  validateOptions,
} from "./options.ts";
import type { SecureCluster } from "./secure-cluster.ts";
import type { ClusterSecurity } from "./security.ts";

/**
 * Starts a cluster of real processes on 127.0.0.1 and resolves once every node is serving. Rejects
 * with the node's last log lines if a node exits during startup, and with a TypeError or RangeError
 * for a bad option.
 *
 * The cluster does not keep the current process alive, and is cleaned up when that process exits.
 *
 * @example await using cluster = await startCluster({ brokers: 3 });
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  // Another process can take a free port before its node listens. A new cluster then picks others.
  const canRetry = options.port === undefined && options.dataDirectory === undefined;
  for (let attempt = 1; ; attempt++) {
    const cluster = await createCluster(options);
    for (const node of cluster.nodes) node.unref();
    try {
      await cluster.start();
      return cluster;
    } catch (error) {
      await cluster.close();
      if (!canRetry || !isPortTaken(error) || attempt === startAttemptsMax) throw error;
    }
  }
}

const startAttemptsMax = 3;

function isPortTaken(error: unknown): boolean {
  return error instanceof Error && error.message.includes("EADDRINUSE");
}

/** Thrown when another process is running a cluster in `dataDirectory`. */
export class DirectoryInUseError extends Error {
  override readonly name = "DirectoryInUseError";
}

/**
 * Configures a cluster without starting its nodes. Rejects with `DirectoryInUseError`, without
 * changing anything, if another process is using the directory.
 */
export async function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  validateOptions(options);
  const directory = options.dataDirectory ?? mkdtempSync(join(tmpdir(), "sordini-cluster-"));
  mkdirSync(directory, { recursive: true });
  const lock = lockOrThrow(directory);
  const cleanup = new ExitCleanup(options.dataDirectory === undefined ? directory : null);
  const release = (): void => {
    lock.release();
    cleanup.remove();
  };
  try {
    return new Cluster({ directory, release, ...(await configure(directory, options, cleanup)) });
  } catch (error) {
    release();
    throw error;
  }
}

async function configure(directory: string, given: ClusterOptions, cleanup: ExitCleanup) {
  const nodes: NodeProcess[] = [];
  const faults = given.faults === true ? new FaultInjector(nodes) : null;
  const options = faults === null ? given : { ...given, proxy: faults.createProxy };
  const { brokers: count = 3, secure = false } = options;
  const nodeIds = Array.from({ length: count }, (_, index) => index + 1);
  const controllers = await layoutsFor(nodeIds, options, { isController: true });
  let security: SecureCluster | null = null;
  if (secure !== false) {
    const { secureCluster } = await import("./secure-cluster.ts");
    security = await secureCluster({
      ...(secure === true ? {} : secure),
      directory: join(directory, "security"),
      nodes: () => nodes,
    });
  }
  const factory = new NodeFactory({ directory, options, cleanup, controllers, security, faults });
  for (const layout of controllers) nodes.push(await factory.create(layout));
  return { nodes, factory, security, faults };
}

function lockOrThrow(directory: string): DirectoryLock {
  const lock = lockDirectory(directory);
  if ("heldBy" in lock) throw new DirectoryInUseError(`${directory} is in use by ${lock.heldBy}`);
  return lock;
}

interface ClusterParts {
  readonly directory: string;
  /** The cluster adds brokers to this array. */
  readonly nodes: NodeProcess[];
  readonly factory: NodeFactory;
  readonly security: ClusterSecurity | null;
  readonly faults: FaultInjector | null;
  /** Unlocks the directory, and deletes it if it is temporary. */
  readonly release: () => void;
}

/** A local cluster of server processes, which can be killed and restarted individually. */
export class Cluster implements ClientSettings, AsyncDisposable {
  /** The directory that holds the configuration, data and logs of all nodes. */
  readonly directory: string;
  readonly #nodes: NodeProcess[];
  readonly #factory: NodeFactory;
  readonly #security: ClusterSecurity | null;
  readonly #faults: FaultInjector | null;
  readonly #release: () => void;
  /** Resolves once the latest `addBroker` call has settled. Brokers are added one at a time. */
  #adding: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** @internal */
  constructor({ directory, nodes, factory, security, faults, release }: ClusterParts) {
    this.directory = directory;
    this.#nodes = nodes;
    this.#factory = factory;
    this.#security = security;
    this.#faults = faults;
    this.#release = release;
  }

  /** The nodes, in order of node id. */
  get nodes(): readonly NodeProcess[] {
    return [...this.#nodes];
  }

  /** The brokers' addresses, separated by commas, for `new Client({ bootstrap })`. */
  get bootstrap(): string {
    return bootstrapOf(this.#nodes);
  }

  /** The URL of the cluster's object store. Throws without the `objectStore` option. */
  get objectStoreUrl(): string {
    const url = this.#factory.objectStoreUrl;
    if (url !== null) return url;
    throw new Error("This cluster has no object store. Start it with { objectStore: true }.");
  }

  /** For `new Client(...)` of `@sordini/client`. In a secure cluster, it is the super user's. */
  get clientOptions(): ClientSettings["clientOptions"] {
    return this.#settings().clientOptions;
  }

  /** The same settings for `new Kafka(...)` of kafkajs. */
  get kafkajsOptions(): ClientSettings["kafkajsOptions"] {
    return this.#settings().kafkajsOptions;
  }

  /** The same settings for Kafka's Java client and tools. */
  get javaProperties(): ClientSettings["javaProperties"] {
    return this.#settings().javaProperties;
  }

  /** The same settings for librdkafka and kcat. */
  get librdkafkaProperties(): ClientSettings["librdkafkaProperties"] {
    return this.#settings().librdkafkaProperties;
  }

  /** The users and certificates. Throws unless the cluster was created with `secure`. */
  get security(): ClusterSecurity {
    if (this.#security !== null) return this.#security;
    throw new Error("This cluster is not secure. Start it with { secure: true }.");
  }

  /** Network, disk and power faults. Throws unless the cluster was created with `faults`. */
  get faults(): ClusterFaults {
    if (this.#faults !== null) return this.#faults;
    throw new Error("This cluster cannot inject faults. Start it with { faults: true }.");
  }

  /** Returns the node with this id. Ids start at 1. Throws if there is no such node. */
  node(nodeId: number): NodeProcess {
    const found = this.nodes.find((node) => node.nodeId === nodeId);
    if (found === undefined) throw new Error(`Node ${nodeId} not found in this cluster`);
    return found;
  }

  /**
   * Starts another broker, which is not a controller, and resolves once it is serving. It gets the
   * next node id, and holds no replicas until some are created or moved there. Rejects with its
   * last log lines if it exits during startup.
   *
   * A cluster that resumes from a `dataDirectory` starts without its added brokers. Adding them
   * again brings them back with their data.
   *
   * @example const { nodeId } = await cluster.addBroker({ rack: "c" });
   */
  async addBroker(options: BrokerOptions = {}): Promise<NodeProcess> {
    validateBrokerOptions(options);
    const added = this.#adding.then(() => this.#startBroker(options));
    this.#adding = Promise.allSettled([added]);
    return added;
  }

  /** Starts all stopped nodes in parallel. Rejects like `NodeProcess.start`, and after `close`. */
  async start(): Promise<void> {
    if (this.#isClosed) throw new Error("Cannot start the cluster, because it is closed");
    await Promise.all(this.nodes.filter((node) => !node.isRunning).map((node) => node.start()));
  }

  /** Shuts down all nodes gracefully and in parallel, and keeps their data. Never rejects. */
  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  /**
   * Kills all nodes, and deletes the directory unless it was given as `dataDirectory`. Rejects only
   * for an error of the file system.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.nodes.map((node) => node.kill()));
    await this.#adding;
    this.#faults?.close();
    this.#release();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #startBroker(options: BrokerOptions): Promise<NodeProcess> {
    for (let attempt = 1; ; attempt++) {
      this.#checkOpen();
      const node = await this.#factory.createBroker(this.#nodes.length + 1, options);
      this.#checkOpen();
      node.unref();
      // The node is listed while it starts, so that `close` kills it.
      this.#nodes.push(node);
      try {
        await node.start();
        return node;
      } catch (error) {
        this.#nodes.pop();
        if (!isPortTaken(error) || attempt === startAttemptsMax) throw error;
      }
    }
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new Error("Cannot add a broker, because the cluster is closed");
  }

  #settings(): ClientSettings {
    return this.#security?.admin ?? plaintextSettings(this.bootstrap);
  }
}
