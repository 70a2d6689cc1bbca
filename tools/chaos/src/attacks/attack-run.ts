import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { Client } from "@sordini/client";
import { type Cluster, createCluster, type NodeProcess } from "@sordini/testing";
import { ClusterView } from "../cluster/cluster-view.ts";
import { errorMessageOf } from "../support/errors.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import { percentile } from "../support/metrics.ts";
import type { Attack, Target } from "./attack.ts";
import { GoodClients, type Latencies } from "./good-clients.ts";
import { countLines, NodeWatch, takeTickStats, type TickStats, type Usage } from "./node-watch.ts";

/** The measurements for one attack, which form one row of the table. */
export interface AttackResult extends Usage {
  readonly name: string;
  readonly ticks: TickStats | null;
  /** The attacker's CPU use as a fraction of one core. It shares the machine with the node. */
  readonly attackerCpuFraction: number;
  readonly outcome: string;
  readonly before: P99;
  readonly during: P99;
  readonly brokenSessions: number;
  readonly elections: number;
  /** The rate at which the node logged during the attack. */
  readonly linesPerSecond: number;
  readonly hasDied: boolean;
  readonly acknowledged: number;
  /** The number of acknowledged records that are missing, or null if the final read failed. */
  readonly missing: number | null;
  /** The first error that the well-behaved clients saw, or a limit that the node exceeded. */
  readonly error: string | null;
}

interface P99 {
  readonly producerMs: number;
  readonly consumerMs: number;
}

const loopWatch = import.meta.resolve("./loop-watch.ts");
const goodTopic = "good";
const attackedTopic = "attacked";
const warmUpMs = 2_000;
const loginMsMax = 4_000;
const calmMs = 4_000;
const recoveryMsMax = 20_000;
/** The controllers complete a handshake without a certificate, as they do by default. */
const secured = {
  secure: true,
  http: true,
  settings: { "listener.name.controller.ssl.client.auth": "none" },
};

/**
 * Runs one attack against a new cluster. Measures well-behaved clients before and during the
 * attack, and then checks that the cluster has recovered and lost nothing.
 */
export async function runAttack(attack: Attack, attackMs: number): Promise<AttackResult> {
  const { descriptorsMax: limit, isSecure = false, growthMiBMax = Infinity } = attack;
  const limited = limit === undefined ? [] : ["prlimit", `--nofile=${limit}:${limit}`];
  const nodeOptions = `${process.env.NODE_OPTIONS ?? ""} --import=${loopWatch}`;
  const launcher = ["env", `NODE_OPTIONS=${nodeOptions}`, ...limited];
  await using cluster = await createCluster({ brokers: 3, launcher, ...(isSecure ? secured : {}) });
  using _interruption = closeOnInterrupt(cluster);
  await Promise.all(cluster.nodes.map((node) => node.start()));
  const { target, node } = await prepare(cluster, attack);
  const good = new GoodClients(cluster.clientOptions, goodTopic, attack.goodValueBytes);
  try {
    await good.start();
    await sleep(warmUpMs);
    good.take();
    await sleep(calmMs);
    const before = p99Of(good.take());
    const pid = node.pid as number;
    await takeTickStats(node);
    const loggedBefore = logged(cluster, node);
    const startMiB = new NodeWatch(pid).stop().rssMiBMax;
    const watch = new NodeWatch(pid);
    const loginError = isSecure ? sleep(attackMs / 2).then(() => checkLogin(cluster, node)) : null;
    const attackResult = await runAttacker(attack.name, {
      ...target,
      endsAtMs: Date.now() + attackMs,
    });
    const during = p99Of(good.take());
    const usage = watch.stop();
    const now = logged(cluster, node);
    const ticks = await takeTickStats(node);
    const hasDied = node.pid !== pid;
    const growthMiB = usage.rssMiBMax - startMiB;
    const growthError = growthMiB > growthMiBMax ? `the node grew by ${growthMiB} MiB` : null;
    const end = await checkRecovery(cluster, { node, good });
    return {
      name: attack.name,
      before,
      during,
      hasDied,
      ticks,
      ...attackResult,
      ...usage,
      brokenSessions: now.brokenSessions - loggedBefore.brokenSessions,
      elections: now.elections - loggedBefore.elections,
      linesPerSecond: (1_000 * (now.lines - loggedBefore.lines)) / attackMs,
      ...end,
      error: end.error ?? growthError ?? (await loginError),
    };
  } finally {
    await good.close();
  }
}

/** Returns an error message unless a new client can log in to the attacked node. */
async function checkLogin(cluster: Cluster, node: NodeProcess): Promise<string | null> {
  await using client = new Client({ ...cluster.clientOptions, bootstrap: node.address });
  const startMs = performance.now();
  const error = await errorMessageOf(async () => void (await client.admin().describeCluster()));
  const elapsedMs = Math.round(performance.now() - startMs);
  return error ?? (elapsedMs > loginMsMax ? `a new client needed ${elapsedMs} ms to log in` : null);
}

async function checkRecovery(
  cluster: Cluster,
  { node, good }: { readonly node: NodeProcess; readonly good: GoodClients },
) {
  if (!node.isRunning) await node.start();
  await using client = new Client({ ...cluster.clientOptions, clientId: "attacks-after" });
  const view = new ClusterView(client.admin(), goodTopic);
  let read = { acknowledged: 0, missing: null as number | null };
  const error = await errorMessageOf(async () => {
    await view.untilInSync(recoveryMsMax);
    read = await good.stop();
  });
  return { ...read, error: good.failures[0] ?? error };
}

async function prepare(cluster: Cluster, attack: Attack) {
  await using client = new Client({ ...cluster.clientOptions, clientId: "attacks" });
  const admin = client.admin();
  const partitions = attack.partitions ?? 6;
  const replicationFactor = attack.replicationFactor ?? 3;
  // On a busy machine, a retry may follow a successful request.
  const options = { ifNotExists: true };
  await admin.createTopics([{ name: goodTopic, partitions: 1, replicationFactor: 3 }], options);
  await admin.createTopics([{ name: attackedTopic, partitions, replicationFactor }], options);
  await new ClusterView(admin, goodTopic).untilInSync(recoveryMsMax);
  const { clusterId, brokers } = await admin.describeCluster();
  const [good, attacked] = await admin.describeTopics([goodTopic, attackedTopic]);
  const nodeId = good?.partitions[0]?.leader ?? 1;
  const broker = brokers.find((each) => each.nodeId === nodeId);
  const led = attacked?.partitions.filter(({ leader }) => leader === nodeId) ?? [];
  const numbers = led.map(({ partition }) => partition);
  if (attack.values !== undefined) await fill(client, attack, numbers);
  const target: Omit<Target, "endsAtMs"> = {
    client: { host: broker?.host ?? "", port: broker?.port ?? 0 },
    controller: { host: "127.0.0.1", port: controllerPort(cluster, nodeId) },
    secure: attack.isSecure === true ? secureTargetOf(cluster, nodeId) : undefined,
    nodeId,
    clusterId,
    topic: attackedTopic,
    topicId: attacked?.topicId ?? "",
    partitions: numbers,
  };
  return { target, node: cluster.node(nodeId) };
}

async function fill(client: Client, attack: Attack, partitions: readonly number[]): Promise<void> {
  const { count = 0, bytes = 0 } = attack.values ?? {};
  const compression = attack.incompressible === true ? "none" : "gzip";
  const limits = { batchBytes: 2 * bytes, bufferBytes: 8 * bytes };
  const producer = client.producer({ compression, ...limits });
  for (let index = 0; index < count; index++) {
    const partition = partitions[index % partitions.length] ?? 0;
    await producer.send(attackedTopic, { value: Buffer.alloc(bytes), partition });
  }
}

function secureTargetOf(cluster: Cluster, nodeId: number): Target["secure"] {
  const { hostname: host, port } = new URL(cluster.node(nodeId).httpUrl);
  return { ca: cluster.security.ca.cert, http: { host, port: Number(port) } };
}

function controllerPort(cluster: Cluster, nodeId: number): number {
  const file = join(cluster.directory, `node-${nodeId}`, "server.properties");
  const found = /^listeners=.*CONTROLLER:\/\/[^,\n]*:(\d+)/m.exec(readFileSync(file, "utf8"));
  return Number(found?.[1]);
}

const attackerProgram = fileURLToPath(new URL("./attacker.ts", import.meta.url));
/** The extra time that the attacker gets for opening and closing its connections. */
const attackerGraceMs = 20_000;

async function runAttacker(name: string, target: Target): Promise<AttackerResult> {
  const timeout = target.endsAtMs - Date.now() + attackerGraceMs;
  const options = { timeout, killSignal: "SIGKILL" } as const;
  const args = ["--max-old-space-size=3000", attackerProgram, name, JSON.stringify(target)];
  const running = promisify(execFile)(process.execPath, args, options);
  const watch = new NodeWatch(running.child.pid as number);
  const outcome = await running.then(
    ({ stdout }) => stdout,
    (error: Error) => `the attacker exited: ${error.message.split("\n").at(-2) ?? ""}`,
  );
  return { outcome, attackerCpuFraction: watch.stop().cpuFraction };
}

type AttackerResult = Pick<AttackResult, "outcome" | "attackerCpuFraction">;

function logged(cluster: Cluster, attacked: NodeProcess) {
  const count = (...texts: string[]): number =>
    cluster.nodes.reduce((sum, { logFile }) => sum + countLines(logFile, texts), 0);
  return {
    brokenSessions: count(
      '"Lost the session with the active controller"',
      "Fencing a broker whose session has ended",
    ),
    elections: count("Became the active controller"),
    lines: countLines(attacked.logFile, [""]),
  };
}

function p99Of({ producedMs, consumedMs }: Latencies): P99 {
  const producerMs = percentile(producedMs, 0.99) ?? 0;
  return { producerMs, consumerMs: percentile(consumedMs, 0.99) ?? 0 };
}
