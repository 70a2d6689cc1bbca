import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, SordiniError, type TopicDescription } from "@sordini/client";
import { type BenchCluster, createTopic, withCluster } from "../bench-cluster.ts";
import { busiestCpuPercent, rssMbOf } from "../processes.ts";
import { type Benchmark, type Figures, type Floor, noFigures } from "../row.ts";
import { SteadyLoad } from "../steady-load.ts";
import { IdleProcess, LongestTurn, turnTellingLauncher } from "../stalls.ts";

const partitionCount = 10_000;
const nodes = 3;
/** Nodes that have just started still load and compile. */
const warmUpMs = 1000;
/** After the topic was made there are checkpoints to write and garbage to collect. */
const settleMs = 5000;
const idleMs = 10_000;
/** Under load: before the kill, after it, and after the return of the node. */
const loadedMs = 10_000;
/** Records of the second in which a node dies may take longer. */
const failoverMs = 1000;
const lookPauseMs = 50;
const recoveryMsMax = 120_000;
const turnMsMax = 20;

export const manyPartitionsBenchmarks: readonly Benchmark[] = [
  { name: `${partitionCount} partitions rf3`, run: measure },
];

/**
 * What costs by the partition, and not by the change, shows here: ten thousand of them are made,
 * left alone, written to one after the other at a leisurely rate, and moved when a node dies.
 */
async function measure(scale: number): Promise<Figures> {
  const trial = new Trial(scale);
  using idle = new IdleProcess();
  const figures = await withCluster(
    async (bench) => {
      await trial.create(bench);
      const rssMb = await trial.watchIdle(bench);
      return { rssMb, ...(await trial.fail(bench)) };
    },
    { launcher: turnTellingLauncher, onLogLine: (_, line) => trial.turns.hear(line) },
  );
  const limit = turnMsMax + idle.turns.take();
  const turn = { what: "longest turn", measured: trial.turnMs, limit, unit: "ms", isStrict: true };
  return { ...noFigures, ...figures, floors: [...trial.floors, turn] };
}

/** One run through the phases; each tells on stderr what it found. */
class Trial {
  readonly turns = new LongestTurn();
  readonly floors: Floor[] = [];
  /** The longest turn of any phase, but for nodes that start: they serve nobody yet. */
  turnMs = 0;
  readonly #scale: number;
  readonly #topic: { readonly name: string; readonly partitions: number };

  constructor(scale: number) {
    this.#scale = scale;
    this.#topic = { name: "bench", partitions: Math.ceil(partitionCount * scale) };
  }

  /** Until every partition's leader answers. The nodes have done it all once before. */
  async create({ client }: BenchCluster): Promise<void> {
    await client.admin().createTopics([{ name: "first", partitions: nodes }]);
    await client.producer({ acks: "all" }).send("first", { value: "first" });
    await sleep(warmUpMs);
    this.turns.take();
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
    this.#note({ what: "idle CPU", measured: cpuPercent, limit: 3, unit: "% a node" });
    this.#note({ what: "idle RSS", measured: rssMb, limit: 250, unit: "MB a node" });
    this.#endPhase("idleness");
    return rssMb;
  }

  /** A node is killed and comes back, all under load; then it stops and starts once more. */
  async fail(bench: BenchCluster): Promise<Pick<Figures, "p50Ms" | "p99Ms">> {
    const { client, cluster } = bench;
    const { leaderId: controller } = await client.admin().describeQuorum();
    const victim = cluster.nodes.find(({ nodeId }) => nodeId !== controller);
    if (victim === undefined) throw new Error("there is only one node");
    await using load = new SteadyLoad(client.producer({ acks: "all" }), this.#topic);
    await this.#pause(loadedMs);
    this.#endPhase("load");

    load.forgive(failoverMs);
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
    const p99Ms = load.latency.percentileMs(99) ?? Number.NaN; // a run too short: not met
    this.#note({ what: "p99 of 1,000 records/s", measured: p99Ms, limit: 20, unit: "ms" });
    await this.#until(bench, ({ isr }) => isr.length === nodes);
    this.#endPhase("return");

    const stoppedMs = await timed(() => victim.stop());
    process.stderr.write(`clean stop: ${stoppedMs.toFixed(0)} ms\n`);
    await this.#start(victim, "restart after a clean stop");
    return { p50Ms, p99Ms };
  }

  async #start(node: BenchCluster["cluster"]["nodes"][number], what: string): Promise<void> {
    this.#endPhase(`before the ${what}`);
    this.#note({ what, measured: await timed(() => node.start()), limit: 5000, unit: "ms" });
    process.stderr.write(`start: longest turn ${this.turns.take().toFixed(1)} ms\n`);
  }

  #until({ client }: BenchCluster, isSo: (partition: Partition) => boolean): Promise<void> {
    return untilTrue(async () => {
      const [topic] = await client.admin().describeTopics([this.#topic.name]);
      return topic?.partitions.every(isSo) === true;
    });
  }

  #pause(ms: number): Promise<void> {
    return sleep(ms * Math.min(1, this.#scale));
  }

  #note(floor: Floor): void {
    this.floors.push(floor);
    process.stderr.write(`${floor.what}: ${floor.measured.toFixed(1)} ${floor.unit}\n`);
  }

  #endPhase(name: string): void {
    const ms = this.turns.take();
    this.turnMs = Math.max(this.turnMs, ms);
    process.stderr.write(`${name}: longest turn ${ms.toFixed(1)} ms\n`);
  }
}

type Partition = TopicDescription["partitions"][number];

async function areServed(admin: Admin, topic: string): Promise<boolean> {
  try {
    await admin.listOffsets([topic], "latest");
    return true;
  } catch (error) {
    if (!(error instanceof SordiniError) || !error.retriable) throw error;
    return false; // the SDK has waited for as long as one call may take
  }
}

async function untilTrue(look: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + recoveryMsMax;
  while (performance.now() < deadlineMs) {
    if (await look()) return;
    await sleep(lookPauseMs);
  }
  throw new Error(`after ${recoveryMsMax} ms the partitions were not what they should be`);
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await action();
  return performance.now() - startedMs;
}
