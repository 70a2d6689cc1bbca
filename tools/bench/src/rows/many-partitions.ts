import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, SordiniError, type TopicDescription } from "@sordini/client";
import { type BenchCluster, createTopic, withCluster } from "../bench-cluster.ts";
import { busiestCpuPercent, rssMbOf } from "../processes.ts";
import { type Benchmark, type Metrics, type Target, noMetrics } from "../row.ts";
import { SteadyLoad } from "../steady-load.ts";
import { IdleProcess, LongestStall, stallProbeLauncher } from "../stalls.ts";

const partitionCount = 10_000;
const nodes = 3;
/** The time for new nodes to finish loading and compiling code. */
const warmUpMs = 1000;
/** The time for checkpoints and garbage collection after the topic is created. */
const settleMs = 5000;
const idleMs = 10_000;
/** The duration of each phase under load: before the kill, after it, and after the restart. */
const loadedMs = 10_000;
/** Records that are due within this time after the kill are excluded from the latency. */
const failoverMs = 1000;
const pollMs = 50;
const recoveryMsMax = 120_000;
const stallMsMax = 20;

export const manyPartitionsBenchmarks: readonly Benchmark[] = [
  { name: `${partitionCount} partitions rf3`, run: measure },
];

/**
 * Measures costs that grow with the number of partitions. It creates 10,000 partitions, leaves them
 * idle, writes to them round-robin at a low rate, and then kills a node.
 */
async function measure(scale: number): Promise<Metrics> {
  const trial = new Trial(scale);
  using idle = new IdleProcess();
  const metrics = await withCluster(
    async (bench) => {
      await trial.create(bench);
      const rssMb = await trial.watchIdle(bench);
      return { rssMb, ...(await trial.fail(bench)) };
    },
    { launcher: stallProbeLauncher, onLogLine: (_, line) => trial.stalls.onLine(line) },
  );
  const limit = stallMsMax + idle.stalls.take();
  const stall = {
    what: "longest event-loop stall",
    measured: trial.stallMs,
    limit,
    unit: "ms",
    isStrict: true,
  };
  return { ...noMetrics, ...metrics, targets: [...trial.targets, stall] };
}

/** Runs the phases of the benchmark, and prints the results of each on stderr. */
class Trial {
  readonly stalls = new LongestStall();
  readonly targets: Target[] = [];
  /** The longest stall of any phase. Node startup is excluded, because it delays no client. */
  stallMs = 0;
  readonly #scale: number;
  readonly #topic: { readonly name: string; readonly partitions: number };

  constructor(scale: number) {
    this.#scale = scale;
    this.#topic = { name: "bench", partitions: Math.ceil(partitionCount * scale) };
  }

  /**
   * Measures the time from creating the topic until every leader serves requests. A small topic is
   * created first as a warm-up.
   */
  async create({ client }: BenchCluster): Promise<void> {
    await client.admin().createTopics([{ name: "first", partitions: nodes }]);
    await client.producer({ acks: "all" }).send("first", { value: "first" });
    await sleep(warmUpMs);
    this.stalls.take();
    const { partitions } = this.#topic;
    const createdMs = await timed(async () => {
      await createTopic(client, { partitions, replicationFactor: nodes, durability: "fsync" });
      await untilTrue(() => areServed(client.admin(), this.#topic.name));
    });
    this.#note({ what: "created", measured: createdMs, limit: 4000, unit: "ms" });
    this.#endPhase("creation");
  }

  async watchIdle({ pids }: BenchCluster): Promise<number | null> {
    await this.#pause(settleMs);
    const cpuPercent = (await busiestCpuPercent(pids, () => this.#pause(idleMs))) ?? 0;
    const rssMb = Math.max(...pids.map((pid) => rssMbOf(pid) ?? 0));
    this.#note({ what: "idle CPU", measured: cpuPercent, limit: 3, unit: "% per node" });
    this.#note({ what: "idle RSS", measured: rssMb, limit: 250, unit: "MB per node" });
    this.#endPhase("idle");
    return rssMb;
  }

  /** Kills and restarts a node under load, and then restarts it cleanly. */
  async fail(bench: BenchCluster): Promise<Pick<Metrics, "p50Ms" | "p99Ms">> {
    const { client, cluster } = bench;
    const { leaderId: controller } = await client.admin().describeQuorum();
    const victim = cluster.nodes.find(({ nodeId }) => nodeId !== controller);
    if (victim === undefined) throw new Error("The benchmark needs more than one node");
    await using load = new SteadyLoad(client.producer({ acks: "all" }), this.#topic);
    await this.#pause(loadedMs);
    this.#endPhase("load");

    load.excludeNext(failoverMs);
    const movedMs = await timed(async () => {
      await victim.kill();
      await this.#until(bench, ({ leader }) => leader !== null && leader !== victim.nodeId);
    });
    this.#note({ what: "leaders moved", measured: movedMs, limit: 1500, unit: "ms" });
    await this.#pause(loadedMs);
    this.#endPhase("failover");

    await this.#start(victim, "restart after SIGKILL");
    await this.#pause(loadedMs);
    await load.end();
    const p50Ms = load.latency.percentileMs(50);
    // Without samples the value is NaN, which counts as a missed target.
    const p99Ms = load.latency.percentileMs(99) ?? Number.NaN;
    this.#note({ what: "p99 of 1,000 records/s", measured: p99Ms, limit: 20, unit: "ms" });
    await this.#until(bench, ({ isr }) => isr.length === nodes);
    this.#endPhase("recovery");

    const stoppedMs = await timed(() => victim.stop());
    process.stderr.write(`clean stop: ${stoppedMs.toFixed(0)} ms\n`);
    await this.#start(victim, "restart after a clean stop");
    return { p50Ms, p99Ms };
  }

  async #start(node: BenchCluster["cluster"]["nodes"][number], what: string): Promise<void> {
    this.#endPhase(`before the ${what}`);
    this.#note({ what, measured: await timed(() => node.start()), limit: 5000, unit: "ms" });
    process.stderr.write(`start: longest stall ${this.stalls.take().toFixed(1)} ms\n`);
  }

  #until({ client }: BenchCluster, condition: (partition: Partition) => boolean): Promise<void> {
    return untilTrue(async () => {
      const [topic] = await client.admin().describeTopics([this.#topic.name]);
      return topic?.partitions.every(condition) === true;
    });
  }

  #pause(ms: number): Promise<void> {
    return sleep(ms * Math.min(1, this.#scale));
  }

  #note(target: Target): void {
    this.targets.push(target);
    process.stderr.write(`${target.what}: ${target.measured.toFixed(1)} ${target.unit}\n`);
  }

  #endPhase(name: string): void {
    const ms = this.stalls.take();
    this.stallMs = Math.max(this.stallMs, ms);
    process.stderr.write(`${name}: longest stall ${ms.toFixed(1)} ms\n`);
  }
}

type Partition = TopicDescription["partitions"][number];

async function areServed(admin: Admin, topic: string): Promise<boolean> {
  try {
    await admin.listOffsets([topic], "latest");
    return true;
  } catch (error) {
    if (!(error instanceof SordiniError) || !error.retriable) throw error;
    return false; // The SDK has used up the timeout of one call.
  }
}

async function untilTrue(condition: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + recoveryMsMax;
  while (performance.now() < deadlineMs) {
    if (await condition()) return;
    await sleep(pollMs);
  }
  throw new Error(`The partitions did not reach the expected state within ${recoveryMsMax} ms`);
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await action();
  return performance.now() - startedMs;
}
