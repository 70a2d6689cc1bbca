import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { type Address, KafkaConnection } from "../kafka-connection.ts";
import { until } from "../waiting.ts";

const host = "127.0.0.1";
const nodeCount = 3;

/** As `kafka-server-start.sh` has them. */
const serverFlags = [
  ...["-Xms1G", "-Xmx1G", "-server", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20"],
  ...["-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent"],
];

export interface ApacheKafka extends Disposable {
  readonly address: Address;
  readonly pids: readonly number[];
}

/**
 * Three nodes of Apache Kafka, each broker and controller, with its default settings. Resolves once
 * all serve; rejects with the last words of one that ends before. They and their data are gone
 * once this is disposed of, or this process exits.
 */
export async function startApacheKafka(classPath: string): Promise<ApacheKafka> {
  using leftovers = new DisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "apache-kafka-"));
  leftovers.defer(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  const ports = await freePorts(2 * nodeCount);
  const clusterId = randomBytes(16).toString("base64url").replace(/^-/, "_"); // or it is a flag
  const java = ["-cp", classPath, "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"];
  const pids: number[] = [];
  const endings: Promise<never>[] = [];
  for (let nodeId = 1; nodeId <= nodeCount; nodeId++) {
    const config = join(folder, `${nodeId}.properties`);
    const log = join(folder, `${nodeId}.log`);
    writeFileSync(config, propertiesOf({ nodeId, ports, folder }));
    const format = ["kafka.tools.StorageTool", "format", "-t", clusterId, "-c", config];
    await promisify(execFile)("java", [...java, ...format]);
    const flags = [...serverFlags, ...java, `-Dorg.slf4j.simpleLogger.logFile=${log}`];
    const node = spawn("java", [...flags, "kafka.Kafka", config], { stdio: "ignore" });
    leftovers.defer(() => void node.kill("SIGKILL"));
    pids.push(node.pid as number);
    endings.push(once(node, "exit").then(() => Promise.reject(endedError(nodeId, log))));
  }
  const address = { host, port: ports[0] as number };
  await Promise.race([...endings, until("Apache Kafka serves", () => isWhole(address))]);
  const kept = leftovers.move();
  process.once("exit", () => kept.dispose());
  return { address, pids, [Symbol.dispose]: () => kept.dispose() };
}

/** `ports`: those of the brokers, then those of the controllers. */
function propertiesOf(node: { nodeId: number; ports: readonly number[]; folder: string }): string {
  const { nodeId, ports, folder } = node;
  const controllers = ports.slice(nodeCount).map((port) => `${host}:${port}`);
  return `process.roles=broker,controller
node.id=${nodeId}
controller.quorum.voters=${controllers.map((place, index) => `${index + 1}@${place}`).join(",")}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://${host}:${ports[nodeId - 1]},CONTROLLER://${controllers[nodeId - 1]}
log.dirs=${join(folder, `data-${nodeId}`)}
group.initial.rebalance.delay.ms=0
log.segment.delete.delay.ms=0
`;
}

function endedError(nodeId: number, log: string): Error {
  const words = readFileSync(log, { encoding: "utf8", flag: "a+" }).slice(-2000);
  return new Error(`node ${nodeId} of Apache Kafka has ended:\n${words}`);
}

async function isWhole(address: Address): Promise<boolean> {
  using connection = new KafkaConnection(address);
  const answer = connection.ask(apis.metadata, 12, { topics: [] });
  // A node that starts refuses connections.
  return await answer.then(
    ({ brokers }) => brokers.length === nodeCount,
    () => false,
  );
}
