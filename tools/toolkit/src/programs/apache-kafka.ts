import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";
import { until } from "../until.ts";

const host = "127.0.0.1";
const startMsMax = 600_000;
const pollMs = 10;

/** The JVM flags of `kafka-server-start.sh`. */
const serverFlags = [
  "-Xms1G",
  "-Xmx1G",
  "-server",
  "-XX:+UseG1GC",
  "-XX:MaxGCPauseMillis=20",
  "-XX:InitiatingHeapOccupancyPercent=35",
  "-XX:+ExplicitGCInvokesConcurrent",
];

export interface ApacheKafkaOptions {
  /** The result of `kafkaClassPath()`. */
  readonly classPath: string;
  readonly nodeCount: number;
  /** Returns the settings of one node, which override `settings`. */
  readonly nodeSettings?: (nodeId: number) => Readonly<Record<string, string>>;
  /** How to connect, if the settings secure the listener for clients with TLS. */
  readonly clientTls?: Address["tls"];
  /** Server settings that override Kafka's defaults on every node. */
  readonly settings?: Readonly<Record<string, string>>;
  /** A command prefix for starting a node. The command must `exec` the node. */
  readonly launcher?: readonly string[];
  readonly javaFlags?: readonly string[];
  /** Further flags of `kafka-storage.sh format`. */
  readonly formatFlags?: readonly string[];
  /** Returns more listeners for a node, each as `NAME://HOST:PORT`. */
  readonly extraListeners?: (nodeId: number) => readonly string[];
  /** Called while the nodes start, with the brokers' and then the controllers' ports. */
  readonly onSpawned?: (
    nodes: readonly ApacheKafkaNode[],
    ports: readonly number[],
  ) => Promise<void>;
}

export interface ApacheKafka extends Disposable {
  /** The address of the first node. */
  readonly address: Address;
  /** The process ids with which the nodes first started. */
  readonly pids: readonly number[];
  readonly nodes: readonly ApacheKafkaNode[];
}

/**
 * Starts Apache Kafka nodes that are both broker and controller, and resolves once all are
 * registered. Rejects with the end of a node's log if that node exits first. The nodes and their
 * data are removed when the result is disposed of or this process exits.
 */
export async function startApacheKafka(options: ApacheKafkaOptions): Promise<ApacheKafka> {
  const { classPath, nodeCount, launcher = [], javaFlags = [] } = options;
  const cleanup = new DisposableStack();
  const dispose = (): void => cleanup.dispose();
  process.once("exit", dispose);
  cleanup.defer(() => void process.off("exit", dispose));
  try {
    const directory = mkdtempSync(join(tmpdir(), "apache-kafka-"));
    cleanup.defer(() => rmSync(directory, { recursive: true, force: true, maxRetries: 3 }));
    const ports = await freePorts(2 * nodeCount);
    // An id that starts with a dash would be parsed as a flag.
    const clusterId = randomBytes(16).toString("base64url").replace(/^-/, "_");
    const java = [...javaFlags, "-cp", classPath, "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"];
    const nodes: ApacheKafkaNode[] = [];
    for (let nodeId = 1; nodeId <= nodeCount; nodeId++) {
      const config = join(directory, `${nodeId}.properties`);
      const settings = { ...options.settings, ...options.nodeSettings?.(nodeId) };
      writeFileSync(config, propertiesOf({ nodeId, ports, directory }, { ...options, settings }));
      const format = ["kafka.tools.StorageTool", "format", "-t", clusterId, "-c", config];
      format.push(...(options.formatFlags ?? []));
      if (nodeCount === 1) format.push("--standalone");
      const address = { host, port: ports[nodeId - 1] as number, tls: options.clientTls };
      const node = cleanup.use(
        new ApacheKafkaNode({ nodeId, address, directory, config, java, format, launcher }),
      );
      nodes.push(node);
    }
    await Promise.all(nodes.map((node) => node.formatIfEmpty()));
    for (const node of nodes) node.spawn();
    await options.onSpawned?.(nodes, ports);
    const { address } = nodes[0] as ApacheKafkaNode;
    await untilStarted(nodes, async () => (await listBrokers(address)).length === nodeCount);
    const pids = nodes.map(({ pid }) => pid as number);
    return { address, pids, nodes, [Symbol.dispose]: dispose };
  } catch (error) {
    dispose();
    throw error;
  }
}

interface NodeOptions {
  readonly nodeId: number;
  readonly address: Address;
  /** The directory of the whole cluster. */
  readonly directory: string;
  readonly config: string;
  /** The arguments of `java` that precede the main class. */
  readonly java: readonly string[];
  /** The main class and the arguments that format the data directory. */
  readonly format: readonly string[];
  readonly launcher: readonly string[];
}

/** One Apache Kafka process, which can be killed and restarted with the same data. */
export class ApacheKafkaNode implements Disposable {
  readonly nodeId: number;
  readonly address: Address;
  readonly dataDirectory: string;
  readonly #log: string;
  readonly #command: readonly string[];
  readonly #formatArguments: readonly string[];
  #child: ChildProcess | null = null;

  constructor({ nodeId, address, directory, config, java, format, launcher }: NodeOptions) {
    this.nodeId = nodeId;
    this.address = address;
    this.dataDirectory = dataDirectoryOf(directory, nodeId);
    this.#log = join(directory, `${nodeId}.log`);
    const logFile = `-Dorg.slf4j.simpleLogger.logFile=${this.#log}`;
    this.#formatArguments = [...java, ...format];
    this.#command = [...launcher, "java", ...serverFlags, ...java, logFile, "kafka.Kafka", config];
  }

  /** The process id, or undefined if the node is not running. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Formats a new or emptied data directory, without which Kafka does not start. */
  async formatIfEmpty(): Promise<void> {
    if (existsSync(join(this.dataDirectory, "meta.properties"))) return;
    await promisify(execFile)("java", this.#formatArguments);
  }

  /** Starts the process without waiting for it. */
  spawn(): void {
    const [command = "java", ...args] = this.#command;
    this.#child = spawn(command, args, { stdio: "ignore" });
    this.#child.once("exit", () => (this.#child = null));
  }

  /** Starts the node and resolves once it is serving. Rejects with its log if it exits first. */
  async start(): Promise<void> {
    await this.formatIfEmpty();
    this.spawn();
    await untilStarted([this], async () => (await listBrokers(this.address)).includes(this.nodeId));
  }

  /** Sends SIGKILL and resolves once the process has exited. */
  async kill(): Promise<void> {
    if (this.#child === null) return;
    this.#child.kill("SIGKILL");
    await once(this.#child, "exit");
  }

  /** Requests a controlled shutdown and resolves once the process has exited. */
  async stop(): Promise<void> {
    if (this.#child === null) return;
    this.#child.kill("SIGTERM");
    await once(this.#child, "exit");
  }

  /** Throws an error with the end of the node's log, unless the node is running. */
  checkRunning(): void {
    if (this.#child !== null) return;
    const tail = readFileSync(this.#log, { encoding: "utf8", flag: "a+" }).slice(-2000);
    throw new Error(`Apache Kafka node ${this.nodeId} exited:\n${tail}`);
  }

  [Symbol.dispose](): void {
    this.#child?.kill("SIGKILL");
  }
}

function untilStarted(
  nodes: readonly ApacheKafkaNode[],
  isStarted: () => Promise<boolean>,
): Promise<void> {
  return until({ what: "Apache Kafka has started", maxMs: startMsMax, pollMs }, async () => {
    if (await isStarted()) return true;
    for (const node of nodes) node.checkRunning();
    return false;
  });
}

/** `ports` lists the brokers' ports, followed by the controllers' ports. */
function propertiesOf(
  { nodeId, ports, directory }: { nodeId: number; ports: readonly number[]; directory: string },
  { nodeCount, settings = {}, extraListeners }: ApacheKafkaOptions,
): string {
  const controllers = ports.slice(nodeCount).map((port) => `${host}:${port}`);
  const voters = controllers.map((endpoint, index) => `${index + 1}@${endpoint}`);
  // A single node has a dynamic quorum (KIP-853), which is what Sordini always has.
  const quorum =
    nodeCount === 1
      ? { "controller.quorum.bootstrap.servers": controllers.join(",") }
      : { "controller.quorum.voters": voters.join(",") };
  const properties = {
    "process.roles": "broker,controller",
    "node.id": nodeId,
    ...quorum,
    "controller.listener.names": "CONTROLLER",
    listeners: [
      `PLAINTEXT://${host}:${ports[nodeId - 1]}`,
      `CONTROLLER://${controllers[nodeId - 1]}`,
      ...(extraListeners?.(nodeId) ?? []),
    ].join(","),
    "log.dirs": dataDirectoryOf(directory, nodeId),
    "group.initial.rebalance.delay.ms": 0,
    ...settings,
  };
  return Object.entries(properties)
    .map(([key, value]) => `${key}=${value}\n`)
    .join("");
}

function dataDirectoryOf(directory: string, nodeId: number): string {
  return join(directory, `data-${nodeId}`);
}

/** Returns the ids of the brokers, or none while the node is starting and refuses connections. */
async function listBrokers(address: Address): Promise<readonly number[]> {
  using connection = new ExactConnection(address);
  return await connection.request(apis.metadata, 12, { topics: [] }).then(
    ({ brokers }) => brokers.map(({ nodeId }) => nodeId),
    () => [],
  );
}
