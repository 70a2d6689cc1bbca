import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { formatProperties } from "@sordini/server-config/properties";
import type { ExitCleanup } from "./exit-cleanup.ts";
import type { FaultInjector } from "./faults/fault-injector.ts";
import { chooseLayouts, listenersText, type NodeLayout } from "./layout.ts";
import { NodeProcess } from "./node-process.ts";
import type { BrokerOptions, ClusterOptions } from "./options.ts";
import type { ListenerProxy } from "./proxy.ts";
import type { SecureCluster } from "./secure-cluster.ts";

type Settings = Readonly<Record<string, string>>;

export interface NodeFactoryOptions {
  readonly directory: string;
  readonly options: ClusterOptions;
  readonly cleanup: ExitCleanup;
  /** The layouts of the cluster's first nodes, which are its controllers. */
  readonly controllers: readonly NodeLayout[];
  readonly security: SecureCluster | null;
  readonly faults: FaultInjector | null;
}

/** Writes the configuration of a cluster's nodes, and creates them without starting them. */
export class NodeFactory {
  readonly objectStoreUrl: string | null;
  readonly #parts: NodeFactoryOptions;
  readonly #shared: Settings;

  constructor(parts: NodeFactoryOptions) {
    this.#parts = parts;
    this.objectStoreUrl = prepareObjectStore(parts);
    this.#shared = sharedSettings(parts.directory, parts.controllers);
  }

  /** Creates a node that is only a broker, on ports that are free now. */
  async createBroker(nodeId: number, { rack, settings }: BrokerOptions): Promise<NodeProcess> {
    const [layout] = await layoutsFor([nodeId], this.#parts.options, { isController: false });
    const rackSetting = rack === undefined ? {} : { "broker.rack": rack };
    return this.create(layout as NodeLayout, { ...rackSetting, ...settings });
  }

  /** Creates a node. `overrides` takes precedence over all of the cluster's settings. */
  async create(layout: NodeLayout, overrides: Settings = {}): Promise<NodeProcess> {
    const { directory, options, cleanup, security, faults } = this.#parts;
    const { onLogLine = warnOfUnknownKey } = options;
    const { nodeId } = layout;
    const nodeDirectory = join(directory, `node-${nodeId}`);
    const settings: Settings = {
      "node.id": String(nodeId),
      "process.roles": layout.voter === null ? "broker" : "broker,controller",
      listeners: listenersText(layout, "port"),
      "advertised.listeners": listenersText(layout, "advertisedPort"),
      // Brokers must also replicate through the proxied listener.
      ...(options.proxy === undefined ? {} : { "inter.broker.listener.name": "PLAINTEXT" }),
      "log.dirs": join(nodeDirectory, "data"),
      ...(layout.httpUrl === null ? {} : { "sordini.http.listeners": layout.httpUrl }),
      ...this.#shared,
      ...(this.objectStoreUrl === null ? {} : { "sordini.object.store.url": this.objectStoreUrl }),
      ...(await security?.secureNode(layout)),
      ...options.settings,
      ...options.nodeSettings?.(nodeId),
      ...overrides,
    };
    mkdirSync(nodeDirectory, { recursive: true });
    const configFile = join(nodeDirectory, "server.properties");
    // A secure cluster's settings contain a password, and only a new file gets the given mode.
    if (security !== null) rmSync(configFile, { force: true });
    writeFileSync(configFile, formatProperties(settings), {
      mode: security === null ? 0o666 : 0o600,
    });
    const proxies = createProxies(layout, options);
    const agent = await faults?.addNode(nodeId, join(nodeDirectory, "faults"));
    return new NodeProcess({
      nodeId,
      address: layout.address,
      httpUrl: layout.httpUrl,
      configFile,
      proxies,
      entryFileOf: (program) => agent?.wrap(program) ?? program,
      launcher: options.launcher ?? [],
      onSpawn: (child) => cleanup.add(child),
      logFile: join(nodeDirectory, "server.log"),
      dataDirectory: settings["log.dirs"] as string,
      onLogLine: (line) => onLogLine(nodeId, line),
    });
  }
}

/** Chooses the listeners and ports of nodes in a cluster with these options. */
export function layoutsFor(
  nodeIds: readonly number[],
  { port, proxy, secure = false, http = false }: ClusterOptions,
  { isController }: { readonly isController: boolean },
): Promise<NodeLayout[]> {
  return chooseLayouts(nodeIds, {
    firstPort: port,
    http,
    hasProxy: proxy !== undefined,
    isSecure: secure !== false,
    isController,
  });
}

/** Returns the store's URL, and creates its directory if that belongs to the cluster. */
function prepareObjectStore({ directory, options }: NodeFactoryOptions): string | null {
  const { objectStore = false } = options;
  if (objectStore !== true) return objectStore === false ? null : objectStore;
  const root = join(directory, "object-store");
  mkdirSync(root, { recursive: true });
  return pathToFileURL(root).href;
}

/** Returns the default settings that are the same on all nodes. */
function sharedSettings(directory: string, layouts: readonly NodeLayout[]): Record<string, string> {
  const clusterId = chooseClusterId(directory);
  const replicationFactor = String(Math.min(3, layouts.length));
  return {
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
