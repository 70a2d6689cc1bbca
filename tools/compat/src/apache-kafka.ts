import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { freePorts } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { type Address, KafkaConnection } from "./kafka-connection.ts";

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
  /** Returns more listeners for a node, each as `NAME://HOST:PORT`. */
  readonly extraListeners?: (nodeId: number) => readonly string[];
}

export interface ApacheKafka extends Disposable {
  readonly address: Address;
  readonly pids: readonly number[];
}

/**
 * Starts Apache Kafka nodes that are both broker and controller, and resolves once all are
 * registered. Rejects with the end of a node's log if that node exits first. The nodes and their
 * data are removed when the result is disposed of or this process exits.
 */
export async function startApacheKafka(options: ApacheKafkaOptions): Promise<ApacheKafka> {
  const { classPath, nodeCount } = options;
  using cleanup = new DisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "apache-kafka-"));
  cleanup.defer(() => rmSync(directory, { recursive: true, force: true, maxRetries: 3 }));
  const ports = await freePorts(2 * nodeCount);
  // An id that starts with a dash would be parsed as a flag.
  const clusterId = randomBytes(16).toString("base64url").replace(/^-/, "_");
  const java = ["-cp", classPath, "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"];
  const pids: number[] = [];
  const exits: Error[] = [];
  for (let nodeId = 1; nodeId <= nodeCount; nodeId++) {
    const config = join(directory, `${nodeId}.properties`);
    const log = join(directory, `${nodeId}.log`);
    const settings = { ...options.settings, ...options.nodeSettings?.(nodeId) };
    writeFileSync(config, propertiesOf({ nodeId, ports, directory }, { ...options, settings }));
    const format = ["kafka.tools.StorageTool", "format", "-t", clusterId, "-c", config];
    if (nodeCount === 1) format.push("--standalone");
    await promisify(execFile)("java", [...java, ...format]);
    const flags = [...serverFlags, ...java, `-Dorg.slf4j.simpleLogger.logFile=${log}`];
    const node = spawn("java", [...flags, "kafka.Kafka", config], { stdio: "ignore" });
    const onExit = () => exits.push(exitError(nodeId, log));
    node.once("exit", onExit);
    cleanup.defer(() => void node.off("exit", onExit).kill("SIGKILL"));
    pids.push(node.pid as number);
  }
  const address = { host, port: ports[0] as number, tls: options.clientTls };
  const deadlineMs = performance.now() + startMsMax;
  while ((await countBrokers(address)) < nodeCount) {
    if (exits[0] !== undefined) throw exits[0];
    if (performance.now() > deadlineMs) throw new Error("Apache Kafka did not start in time");
    await sleep(pollMs);
  }
  const kept = cleanup.move();
  process.once("exit", () => kept.dispose());
  return { address, pids, [Symbol.dispose]: () => kept.dispose() };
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
    "log.dirs": join(directory, `data-${nodeId}`),
    "group.initial.rebalance.delay.ms": 0,
    ...settings,
  };
  return Object.entries(properties)
    .map(([key, value]) => `${key}=${value}\n`)
    .join("");
}

function exitError(nodeId: number, log: string): Error {
  const tail = readFileSync(log, { encoding: "utf8", flag: "a+" }).slice(-2000);
  return new Error(`Apache Kafka node ${nodeId} exited:\n${tail}`);
}

/** Returns 0 while the node is starting and refuses connections. */
async function countBrokers(address: Address): Promise<number> {
  using connection = new KafkaConnection(address);
  return await connection.request(apis.metadata, 12, { topics: [] }).then(
    ({ brokers }) => brokers.length,
    () => 0,
  );
}
