import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type FolderLock, lockFolder } from "@sordini/server/folder-lock";
import type { Door, DoorPlace } from "./door.ts";
import { Leftovers } from "./leftovers.ts";
import { NodeProcess } from "./node-process.ts";
import { freePorts } from "./ports.ts";

export interface ClusterOptions {
  /** Nodes, each broker and controller at once. Default 3. */
  readonly brokers?: number;
  /**
   * Kept when the cluster closes, and continued when it holds an earlier cluster's data. Default: a
   * temporary folder.
   */
  readonly dataDirectory?: string;
  /**
   * Listen for clients on this port and the following ones. Default: ports chosen by the kernel.
   */
  readonly port?: number;
  /** Server settings for every node, over the defaults for tests. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Settings of single nodes, over `settings`. */
  readonly nodeSettings?: (nodeId: number) => Readonly<Record<string, string>>;
  /**
   * Called with each line that a node logs: JSON, or words for people. Without it, a setting that
   * no node knows becomes a warning of this process.
   */
  readonly onLogLine?: (nodeId: number, line: string) => void;
  /** Words before the command that starts a node, as in `["nice"]`; it has to become the node. */
  readonly launcher?: readonly string[];
  /** Puts something between a listener and everybody else; called once for each listener. */
  readonly door?: (place: DoorPlace) => Door;
}

/**
 * Starts a cluster of real processes on 127.0.0.1 and resolves once every node serves.
 * ```ts
 * await using cluster = await startCluster({ brokers: 3 });
 * ```
 * A cluster that is not closed keeps no program alive, and goes with it however it ends.
 * Throws when a node ends before it serves, with its last log lines.
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = await createCluster(options);
  for (const node of cluster.nodes) node.unref();
  try {
    await Promise.all(cluster.nodes.map((node) => node.start()));
  } catch (error) {
    await cluster.close();
    throw error;
  }
  return cluster;
}

/** Another process runs a cluster in this folder; the message says which. */
export class FolderInUseError extends Error {
  override readonly name = "FolderInUseError";
}

/**
 * A cluster whose nodes are configured but not started. Throws FolderInUseError, and has changed
 * nothing, when another process has its folder.
 */
export async function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  refuseNonsense(options);
  const folder = options.dataDirectory ?? mkdtempSync(join(tmpdir(), "sordini-cluster-"));
  mkdirSync(folder, { recursive: true });
  const lock = lockOrThrow(folder);
  const leftovers = new Leftovers(options.dataDirectory === undefined ? folder : null);
  const release = (): void => {
    lock.release();
    leftovers.remove();
  };
  try {
    return new Cluster({ folder, release, ...(await configure(folder, options, leftovers)) });
  } catch (error) {
    release();
    throw error;
  }
}

async function configure(folder: string, options: ClusterOptions, leftovers: Leftovers) {
  const { brokers: count = 3, onLogLine = warnOfUnknownKey } = options;
  const places = await choosePlaces(count, options);
  const clusterId = chooseClusterId(folder);
  const voters = places.map(({ nodeId, outside }) => `${nodeId}@127.0.0.1:${outside.CONTROLLER}`);
  const nodes = places.map((place) => {
    const nodeFolder = join(folder, `node-${place.nodeId}`);
    mkdirSync(nodeFolder, { recursive: true });
    const configFile = join(nodeFolder, "server.properties");
    const settings: Record<string, string> = {
      "process.roles": "broker,controller",
      "node.id": String(place.nodeId),
      "controller.quorum.voters": voters.join(","),
      listeners: listenersText(place.inside),
      "advertised.listeners": listenersText(place.outside),
      // What goes through a door for others, the brokers among them, is one listener.
      ...(options.door === undefined ? {} : { "inter.broker.listener.name": "PLAINTEXT" }),
      "log.dirs": join(nodeFolder, "data"),
      ...(clusterId === null ? {} : { "sordini.cluster.id": clusterId }),
      "default.replication.factor": String(Math.min(3, count)),
      "offsets.topic.replication.factor": String(Math.min(3, count)),
      // Nobody who tries something out wants to wait for more members.
      "group.initial.rebalance.delay.ms": "0",
      ...options.settings,
      ...options.nodeSettings?.(place.nodeId),
    };
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
    writeFileSync(configFile, `${lines.join("\n")}\n`);
    return new NodeProcess({
      ...{ nodeId: place.nodeId, configFile, doors: doorsOf(place, options) },
      launcher: options.launcher ?? [],
      onSpawn: (child) => leftovers.add(child),
      logFile: join(nodeFolder, "server.log"),
      dataDirectory: settings["log.dirs"] as string,
      onLogLine: (line) => onLogLine(place.nodeId, line),
    });
  });
  const bootstrap = places.map(({ outside }) => `127.0.0.1:${outside.PLAINTEXT}`).join(",");
  return { bootstrap, nodes };
}

/** Nobody reads the log of a test's cluster, which would quietly run without a mistyped setting. */
function warnOfUnknownKey(nodeId: number, line: string): void {
  const [notice] = /unknown key [^"]+/.exec(line) ?? [];
  if (notice !== undefined) process.emitWarning(`node ${nodeId}: ${notice}`, "SordiniWarning");
}

const knownOptions: Readonly<Record<keyof ClusterOptions, true>> = {
  ...{ brokers: true, dataDirectory: true, port: true, settings: true, nodeSettings: true },
  ...{ onLogLine: true, launcher: true, door: true },
};

/** Tests are often plain JavaScript, where `{ broker: 1 }` would quietly start three. */
function refuseNonsense(options: ClusterOptions): void {
  const unknown = Object.keys(options).find((name) => !(name in knownOptions));
  if (unknown !== undefined) {
    const known = Object.keys(knownOptions).join(", ");
    throw new TypeError(`${unknown} is no option of a cluster; there are ${known}`);
  }
  const { brokers = 3 } = options;
  if (!Number.isSafeInteger(brokers) || brokers < 1) {
    throw new RangeError(`brokers is ${String(brokers)}; it may be a whole number from 1 on`);
  }
}

function lockOrThrow(folder: string): FolderLock {
  const lock = lockFolder(folder);
  if ("heldBy" in lock) throw new FolderInUseError(`${folder} is in use by ${lock.heldBy}`);
  return lock;
}

/**
 * Each new cluster has an id of its own, so that a node never takes another one's folder for its
 * own. One that is there already keeps what its nodes were told, or took for themselves: null.
 */
function chooseClusterId(folder: string): string | null {
  const earlier = join(folder, "node-1", "server.properties");
  if (!existsSync(earlier)) return randomClusterId();
  const told = /^sordini\.cluster\.id=(.*)$/m.exec(readFileSync(earlier, "utf8"));
  return told?.[1] ?? null;
}

/** 128 random bits as Kafka prints them; never "-" first, which would look like an option. */
function randomClusterId(): string {
  const id = randomBytes(16).toString("base64url");
  return id.startsWith("-") ? randomClusterId() : id;
}

const listenerNames = ["PLAINTEXT", "CONTROLLER"] as const;
/** A port for each listener. */
type Ports = Readonly<Record<(typeof listenerNames)[number], number>>;

interface NodePlace {
  readonly nodeId: number;
  /** Where the process listens. */
  readonly inside: Ports;
  /** Where others find it: the same, unless there is a door. */
  readonly outside: Ports;
}

async function choosePlaces(count: number, options: ClusterOptions): Promise<NodePlace[]> {
  const ports = await freePorts(count * 4);
  return Array.from({ length: count }, (_, index) => {
    const [client, controller, clientDoor, controllerDoor] = ports.slice(index * 4) as [
      number,
      number,
      number,
      number,
    ];
    const inside = {
      PLAINTEXT: options.port === undefined ? client : options.port + index,
      CONTROLLER: controller,
    };
    const doors = { PLAINTEXT: clientDoor, CONTROLLER: controllerDoor };
    return { nodeId: index + 1, inside, outside: options.door === undefined ? inside : doors };
  });
}

function doorsOf({ nodeId, inside, outside }: NodePlace, { door }: ClusterOptions): Door[] {
  if (door === undefined) return [];
  return listenerNames.map((name) => door({ nodeId, port: outside[name], behind: inside[name] }));
}

function listenersText(ports: Ports): string {
  return listenerNames.map((name) => `${name}://127.0.0.1:${ports[name]}`).join(",");
}

interface ClusterParts {
  readonly folder: string;
  readonly bootstrap: string;
  readonly nodes: readonly NodeProcess[];
  /** Unlocks the folder, and removes a temporary one. */
  readonly release: () => void;
}

/** Real server processes; `nodes` can be killed and started one by one. */
export class Cluster implements AsyncDisposable {
  /** Where the nodes keep configuration, data and logs. */
  readonly folder: string;
  /** For `new Client({ bootstrap })`. */
  readonly bootstrap: string;
  readonly nodes: readonly NodeProcess[];
  readonly #release: () => void;

  constructor({ folder, bootstrap, nodes, release }: ClusterParts) {
    this.folder = folder;
    this.bootstrap = bootstrap;
    this.nodes = nodes;
    this.#release = release;
  }

  node(nodeId: number): NodeProcess {
    const found = this.nodes.find((node) => node.nodeId === nodeId);
    if (found === undefined) throw new Error(`there is no node ${nodeId} in this cluster`);
    return found;
  }

  /** Stops every node cleanly, all at the same time: the data is kept for a later start. */
  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
  }

  /** Ends every process at once; removes the folder unless it was given. */
  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    this.#release();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
