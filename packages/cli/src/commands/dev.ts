import { setTimeout } from "node:timers/promises";
import type { Command } from "commander";
import type { Cluster, NodeProcess } from "@sordini/testing";
import { wholeNumber } from "../arguments.ts";
import { describedCommand } from "../command.ts";
import type { Context } from "../context.ts";
import { checkPortsFree, nodesIn } from "../dev-cluster.ts";
import { UserError } from "../errors.ts";
import { counted, inTime } from "../output/amounts.ts";
import { write } from "../output/byte-sink.ts";
import { readableLogLine } from "../output/log-line.ts";
import { interruptible, whenAborted } from "../signals.ts";

interface Options {
  readonly brokers?: number;
  readonly data?: string;
  readonly port: number;
  readonly log?: true;
}

const brokersDefault = 3;
const brokersMax = 9;

/** How often it is looked whether all processes are there. */
const watchIntervalMs = 500;

/** `sordini dev` */
export function dev(context: Context): Command {
  return describedCommand("dev", {
    summary: "Run a local cluster of real processes until Ctrl-C.",
    examples: [
      "sordini dev",
      "sordini dev --data ./my-cluster",
      "sordini dev --brokers 1 --port 9192",
    ],
  })
    .option("--brokers <count>", "default: 3, or as many as --data has", wholeNumber(1, brokersMax))
    .option(
      "--data <folder>",
      "keep everything here and continue with it (default: nothing is kept)",
    )
    .option("--port <port>", "of the first broker; the others follow", wholeNumber(1, 65_535), 9092)
    .option("--log", "show what the brokers log, for people to read")
    .action(async (options: Options) => {
      const startMs = performance.now();
      const brokers = brokersFor(options);
      if (options.port + brokers - 1 > 65_535) {
        throw new UserError(`${counted(brokers, "broker")} from port ${options.port} on: too high`);
      }
      // Outside of `interruptible`: a second Ctrl-C leaves this scope, and no process behind.
      await using cluster = await createCluster(brokers, options, context);
      // After the folder: one that is in use has the ports as well, and is the better reason.
      await checkPortsFree(options.port, brokers);
      await interruptible(context, async (stop) => {
        await Promise.race([startNodes(cluster, stop), whenAborted(stop)]);
        if (!stop.aborted) {
          await write(context.stdout, welcome(cluster, { options, startMs }));
          await Promise.race([watch(cluster, context, stop), whenAborted(stop)]);
        }
        context.stderr.write("stopping\n");
        await cluster.stop();
      });
    });
}

/** As many as asked for, and as many as the folder's cluster was made with. */
function brokersFor({ brokers, data }: Options): number {
  const existing = data === undefined ? 0 : nodesIn(data);
  if (existing === 0) return brokers ?? brokersDefault;
  if (brokers === undefined || brokers === existing) return existing;
  throw new UserError(
    `${data} holds a cluster of ${counted(existing, "broker")}, not ${brokers}: ` +
      "leave --brokers out, or choose another --data",
  );
}

async function createCluster(
  brokers: number,
  { data, port, log }: Options,
  { stderr }: Context,
): Promise<Cluster> {
  const testing = await import("@sordini/testing");
  try {
    return await testing.createCluster({
      brokers,
      port,
      ...(data === undefined ? {} : { dataDirectory: data }),
      ...(log === undefined
        ? {}
        : { onLogLine: (nodeId, line) => stderr.write(`${readableLogLine(nodeId, line)}\n`) }),
    });
  } catch (error) {
    if (!(error instanceof testing.DirectoryInUseError)) throw error;
    throw new UserError(`${error.message}: stop that one, or choose another --data`);
  }
}

/** Throws UserError when a node does not start. */
async function startNodes(cluster: Cluster, stop: AbortSignal): Promise<void> {
  try {
    await Promise.all(cluster.nodes.map((node) => node.start()));
  } catch (error) {
    if (stop.aborted) return; // it ended as asked: Ctrl-C reaches the nodes of a terminal too
    throw new UserError(startFailure((error as Error).message), { cause: error });
  }
}

/** A node's last words are log lines and, when it can say what is wrong, one line for people. */
function startFailure(message: string): string {
  const [what = "", ...words] = message.split("\n");
  const reason = words.findLast((line) => line.startsWith("sordini: "));
  return reason === undefined ? message : `${what} ${reason.slice("sordini: ".length)}`;
}

function welcome(
  { bootstrap, directory: folder, nodes }: Cluster,
  { options, startMs }: { readonly options: Options; readonly startMs: number },
): string {
  const took = inTime(performance.now() - startMs);
  const factor = Math.min(3, nodes.length);
  return [
    `bootstrap  ${bootstrap}`,
    `brokers    ${nodes.length}, serving after ${took}`,
    `processes  ${nodes.map(({ pid }) => pid).join(" ")}, in order of the brokers`,
    `data       ${folder} (${options.data === undefined ? "removed at the end" : "kept"})`,
    "",
    "Kafka's own clients connect there, too: kafkajs, kcat and all the others.",
    "In another terminal:",
    `  export SORDINI_BOOTSTRAP=${bootstrap}`,
    `  npx sordini topic create flights --partitions 3 --replication-factor ${factor}`,
    "  echo 'SFO:{\"delay\":12}' | npx sordini produce flights -k : -v",
    "  npx sordini consume flights --from start --exit-at-end",
    "",
    "Ctrl-C stops the cluster.",
    "",
  ].join("\n");
}

/**
 * Says how a node ended, until `stop`: whoever kills one wants to see what the others do, so it is
 * not started again before somebody asks. Throws UserError when no node is left and nobody can.
 */
async function watch(
  cluster: Cluster,
  { stdin, stderr }: Context,
  stop: AbortSignal,
): Promise<void> {
  const isTerminal = stdin.isTTY === true;
  const down = new Set<NodeProcess>();
  const onEnter = (): void => {
    const nodes = [...down];
    down.clear();
    for (const node of nodes) void startAgain(node, stderr);
  };
  if (isTerminal) stdin.on("data", onEnter);
  try {
    while (!stop.aborted) {
      for (const node of cluster.nodes) {
        if (node.lastExit === null || down.has(node)) continue;
        down.add(node);
        const help = isTerminal ? "; Enter starts it again" : "";
        stderr.write(`${obituary(node)}; its last words are in ${node.logFile}${help}\n`);
      }
      if (down.size === cluster.nodes.length && !isTerminal) {
        throw new UserError("no broker is left");
      }
      await setTimeout(watchIntervalMs);
    }
  } finally {
    stdin.off("data", onEnter);
    stdin.pause();
  }
}

/** "broker 2 (process 4711) was ended by SIGKILL" */
function obituary({ nodeId, lastExit: ending }: NodeProcess): string {
  const { code, signal } = ending ?? { code: null, signal: null };
  const how = signal === null ? `ended with code ${code}` : `was ended by ${signal}`;
  return `broker ${nodeId} (process ${ending?.pid}) ${how}`;
}

async function startAgain(node: NodeProcess, stderr: Context["stderr"]): Promise<void> {
  try {
    await node.start();
    stderr.write(`broker ${node.nodeId} serves again (process ${node.pid})\n`);
  } catch (error) {
    stderr.write(`${startFailure((error as Error).message)}\n`);
  }
}
