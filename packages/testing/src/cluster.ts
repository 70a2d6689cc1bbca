import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type DirectoryLock, lockDirectory } from "@sordini/server/directory-lock";
import { type ClientSettings, plaintextSettings } from "./client-settings.ts";
import type { ListenerProxy, ProxiedListener } from "./proxy.ts";
import { ExitCleanup } from "./exit-cleanup.ts";
import { chooseLayouts, listenersText, type NodeLayout } from "./layout.ts";
import { NodeProcess } from "./node-process.ts";
import type { SecureCluster } from "./secure-cluster.ts";
import type { ClusterSecurity, SecureOptions } from "./security.ts";

/** Options for `startCluster` and `createCluster`. */
export interface ClusterOptions {
  /** The number of nodes. Each node is both a broker and a controller. Default: 3. */
  readonly brokers?: number;
  /**
   * The directory for configuration, data and logs. It is kept when the cluster closes, and a later
   * cluster resumes from it. Default: a temporary directory.
   */
  readonly dataDirectory?: string;
  /**
   * The client port of node 1. The other nodes use the following ports. Default: free ports chosen
   * by the operating system.
   */
  readonly port?: number;
  /**
   * Enables TLS on every listener, mutual TLS between the nodes, and ACLs. The cluster gets its own
   * CA, and a super user whose settings are in `cluster.clientOptions`. Default: false.
   */
  readonly secure?: boolean | SecureOptions;
  /** Server settings (`server.properties` keys) for every node. They override the defaults. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Returns settings for one node. They override `settings`. */
  readonly nodeSettings?: (nodeId: number) => Readonly<Record<string, string>>;
  /**
   * Called with each line that a node logs, which is JSON or plain text. If this option is not set,
   * an unknown setting is reported as a warning of the current process.
   */
  readonly onLogLine?: (nodeId: number, line: string) => void;
  /** A command prefix for starting a node, such as `["nice"]`. The command must `exec` the node. */
  readonly launcher?: readonly string[];
  /** Creates a proxy in front of a listener, to inject faults. Called once for each listener. */
  readonly proxy?: (listener: ProxiedListener) => ListenerProxy;
}

/**
 * Starts a cluster of real processes on 127.0.0.1 and resolves once every node is serving. Rejects
 * with the node's last log lines if a node exits during startup.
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
      await Promise.all(cluster.nodes.map((node) => node.start()));
      return cluster;
    } catch (error) {
      await cluster.close();
      const isPortTaken = error instanceof Error && error.message.includes("EADDRINUSE");
      if (!canRetry || !isPortTaken || attempt === startAttemptsMax) throw error;
    }
  }
}

const startAttemptsMax = 3;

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

async function configure(directory: string, options: ClusterOptions, cleanup: ExitCleanup) {
  const { brokers: count = 3, secure = false, onLogLine = warnOfUnknownKey } = options;
  const layouts = await chooseLayouts({
    count,
    firstPort: options.port,
    hasProxy: options.proxy !== undefined,
    isSecure: secure !== false,
  });
  let security: SecureCluster | null = null;
  if (secure !== false) {
    const { secureCluster } = await import("./secure-cluster.ts");
    security = await secureCluster({
      ...(secure === true ? {} : secure),
      directory: join(directory, "security"),
      nodes: layouts,
      isRunning: (nodeId) => nodes.some((node) => node.nodeId === nodeId && node.isRunning),
    });
  }
  const shared = sharedSettings(directory, layouts);
  const nodes = layouts.map((layout) => {
    const { nodeId } = layout;
    const nodeDirectory = join(directory, `node-${nodeId}`);
    mkdirSync(nodeDirectory, { recursive: true });
    const configFile = join(nodeDirectory, "server.properties");
    const settings: Record<string, string> = {
      "node.id": String(nodeId),
      listeners: listenersText(layout, "port"),
      "advertised.listeners": listenersText(layout, "advertisedPort"),
      // Brokers must also replicate through the proxied listener.
      ...(options.proxy === undefined ? {} : { "inter.broker.listener.name": "PLAINTEXT" }),
      "log.dirs": join(nodeDirectory, "data"),
      ...shared,
      ...security?.serverSettings(nodeId),
      ...options.settings,
      ...options.nodeSettings?.(nodeId),
    };
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
    // A secure cluster's settings contain a password, and only a new file gets the given mode.
    if (security !== null) rmSync(configFile, { force: true });
    writeFileSync(configFile, `${lines.join("\n")}\n`, { mode: security === null ? 0o666 : 0o600 });
    return new NodeProcess({
      nodeId,
      configFile,
      proxies: createProxies(layout, options),
      launcher: options.launcher ?? [],
      onSpawn: (child) => cleanup.add(child),
      logFile: join(nodeDirectory, "server.log"),
      dataDirectory: settings["log.dirs"] as string,
      onLogLine: (line) => onLogLine(nodeId, line),
    });
  });
  return { bootstrap: layouts.map(({ address }) => address).join(","), nodes, security };
}

/** Returns the default settings that are the same on all nodes. */
function sharedSettings(directory: string, layouts: readonly NodeLayout[]): Record<string, string> {
  const clusterId = chooseClusterId(directory);
  const replicationFactor = String(Math.min(3, layouts.length));
  return {
    "process.roles": "broker,controller",
    "controller.quorum.voters": layouts.map(({ voter }) => voter).join(","),
    ...(clusterId === null ? {} : { "sordini.cluster.id": clusterId }),
    "default.replication.factor": replicationFactor,
    "offsets.topic.replication.factor": replicationFactor,
    "transaction.state.log.replication.factor": replicationFactor,
    // Tests should not wait for more members before the first rebalance.
    "group.initial.rebalance.delay.ms": "0",
  };
}

/** Reports a mistyped setting, which would otherwise go unnoticed in the log of a test cluster. */
function warnOfUnknownKey(nodeId: number, line: string): void {
  const [notice] = /unknown setting [^"]+/.exec(line) ?? [];
  if (notice !== undefined) process.emitWarning(`node ${nodeId}: ${notice}`, "SordiniWarning");
}

const knownOptions: Readonly<Record<keyof ClusterOptions, true>> = {
  brokers: true,
  dataDirectory: true,
  port: true,
  secure: true,
  settings: true,
  nodeSettings: true,
  onLogLine: true,
  launcher: true,
  proxy: true,
};

/** Validates at run time, because in plain JavaScript `{ broker: 1 }` would start three nodes. */
function validateOptions(options: ClusterOptions): void {
  const unknown = Object.keys(options).find((name) => !(name in knownOptions));
  if (unknown !== undefined) {
    const known = Object.keys(knownOptions).join(", ");
    throw new TypeError(`Unknown cluster option "${unknown}". Valid options: ${known}`);
  }
  const { brokers = 3 } = options;
  if (!Number.isSafeInteger(brokers) || brokers < 1) {
    throw new RangeError(`brokers must be an integer of at least 1, got ${String(brokers)}`);
  }
  const { secure = false } = options;
  if (typeof secure !== "boolean" && !isSecureOptions(secure)) {
    throw new TypeError('secure must be a boolean or { authentication: "sasl" | "mtls" }');
  }
}

function isSecureOptions(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const { authentication = "sasl", ...unknown } = value as SecureOptions;
  return ["sasl", "mtls"].includes(authentication) && Object.keys(unknown).length === 0;
}

function lockOrThrow(directory: string): DirectoryLock {
  const lock = lockDirectory(directory);
  if ("heldBy" in lock) throw new DirectoryInUseError(`${directory} is in use by ${lock.heldBy}`);
  return lock;
}

/**
 * Returns a random id for a new cluster, so that its nodes reject the data of any other cluster. An
 * existing cluster keeps its configured id; null means that its nodes generated their own.
 */
function chooseClusterId(directory: string): string | null {
  const earlier = join(directory, "node-1", "server.properties");
  if (!existsSync(earlier)) return randomClusterId();
  const configured = /^sordini\.cluster\.id=(.*)$/m.exec(readFileSync(earlier, "utf8"));
  return configured?.[1] ?? null;
}

/** Returns 128 random bits in Kafka's format. A leading "-" would look like a command option. */
function randomClusterId(): string {
  const id = randomBytes(16).toString("base64url");
  return id.startsWith("-") ? randomClusterId() : id;
}

function createProxies(
  { nodeId, listeners }: NodeLayout,
  { proxy }: ClusterOptions,
): ListenerProxy[] {
  if (proxy === undefined) return [];
  return listeners.map(({ port, advertisedPort }) =>
    proxy({ nodeId, port: advertisedPort, targetPort: port }),
  );
}

interface ClusterParts {
  readonly directory: string;
  readonly bootstrap: string;
  readonly nodes: readonly NodeProcess[];
  readonly security: ClusterSecurity | null;
  /** Unlocks the directory, and deletes it if it is temporary. */
  readonly release: () => void;
}

/** A local cluster of server processes, which can be killed and restarted individually. */
export class Cluster implements ClientSettings, AsyncDisposable {
  /** The directory that holds the configuration, data and logs of all nodes. */
  readonly directory: string;
  /** The brokers' addresses, separated by commas, for `new Client({ bootstrap })`. */
  readonly bootstrap: string;
  /** The nodes, in order of node id. */
  readonly nodes: readonly NodeProcess[];
  /** For `new Client(...)` of `@sordini/client`. In a secure cluster, it is the super user's. */
  readonly clientOptions: ClientSettings["clientOptions"];
  /** The same settings for `new Kafka(...)` of kafkajs. */
  readonly kafkajsOptions: ClientSettings["kafkajsOptions"];
  /** The same settings for Kafka's Java client and tools. */
  readonly javaProperties: ClientSettings["javaProperties"];
  /** The same settings for librdkafka and kcat. */
  readonly librdkafkaProperties: ClientSettings["librdkafkaProperties"];
  readonly #security: ClusterSecurity | null;
  readonly #release: () => void;

  /** @internal */
  constructor({ directory, bootstrap, nodes, security, release }: ClusterParts) {
    const settings = security?.admin ?? plaintextSettings(bootstrap);
    this.directory = directory;
    this.bootstrap = bootstrap;
    this.nodes = nodes;
    this.clientOptions = settings.clientOptions;
    this.kafkajsOptions = settings.kafkajsOptions;
    this.javaProperties = settings.javaProperties;
    this.librdkafkaProperties = settings.librdkafkaProperties;
    this.#security = security;
    this.#release = release;
  }

  /** The users and certificates. Throws unless the cluster was created with `secure`. */
  get security(): ClusterSecurity {
    if (this.#security !== null) return this.#security;
    throw new Error("This cluster is not secure. Start it with { secure: true }.");
  }

  /** Returns the node with this id. Ids start at 1. Throws if there is no such node. */
  node(nodeId: number): NodeProcess {
    const found = this.nodes.find((node) => node.nodeId === nodeId);
    if (found === undefined) throw new Error(`Node ${nodeId} not found in this cluster`);
    return found;
  }

  /** Shuts down all nodes gracefully and in parallel. Their data is kept for a later start. */
  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  /** Kills all nodes, and deletes the directory unless it was given as `dataDirectory`. */
  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    this.#release();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
