// `npm run task bench:big-node`: one node with 30 GB, 20 million compacted keys, 10,000 connections
// and 2,000 groups, limited to 2 GiB. It prints a JSON line for each phase.
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { ExactConnection, type ExactConnectionOptions as Address } from "@sordini/client/internal";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { findCoordinator } from "../bench-groups.ts";
import { rounded } from "../latency.ts";
import { cpuSecondsOf, memoryMbOf } from "../processes.ts";
import { ControlGroup } from "../scale/control-group.ts";
import { LongestStall, stallProbeLauncher } from "../stalls.ts";
import { until } from "../until.ts";
import { fillHistory, fillKeys, hasRecordsAt, history, keysTopic } from "./logs.ts";
import { groupSize, Member, quietTopic } from "./members.ts";

const help = `Usage: npm run task bench:big-node -- [--gb 30] [--keys 20000000] [--groups 2000]

Each group has five connections. It needs Linux, the right to create a control group,
\`ulimit -n\` of 20,000 or more, and 35 GB in the temporary directory.
`;

const sizes = parseSizes();
const stalls = new LongestStall();
const container = new ControlGroup({ memoryBytes: 2 * 2 ** 30 });
process.once("exit", () => container[Symbol.dispose]());
await withCluster(measure, {
  brokers: 1,
  launcher: [...container.launcher, ...stallProbeLauncher],
  // All clients have the same address here.
  settings: { "max.connections": "12000", "max.connections.per.ip": "12000" },
  onLogLine(_, line) {
    stalls.onLine(line);
    if (/"level":"(warn|error|fatal)"/.test(line)) process.stderr.write(`${line}\n`);
  },
});

function parseSizes() {
  const sizeOption = (value: number) => ({ type: "string", default: `${value}` }) as const;
  const options = { gb: sizeOption(30), keys: sizeOption(20e6), groups: sizeOption(2000) };
  try {
    const { values } = parseArgs({ options: { ...options, help: { type: "boolean" } } });
    if (values.help === true) {
      process.stdout.write(help);
      process.exit(0);
    }
    const sizeOf = (name: keyof typeof options, min: number): number => {
      const size = Number(values[name]);
      if (Number.isFinite(size) && size >= min) return size;
      throw new Error(`--${name} must be a number of at least ${min}, but is "${values[name]}".`);
    };
    const whole = (name: "keys" | "groups", min: number) => Math.round(sizeOf(name, min));
    return { gb: sizeOf("gb", 0.01), keys: whole("keys", 400_000), groups: whole("groups", 1) };
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${help}`);
    return process.exit(2);
  }
}

interface BigNode extends BenchCluster {
  readonly address: Address;
  readonly members: readonly Member[];
  /** The number of records in each partition of the history. */
  readonly historyEnd: number;
}

async function measure(bench: BenchCluster): Promise<void> {
  const admin = bench.client.admin();
  const address = (await admin.describeCluster()).brokers[0] as Address;
  // The active segment is never compacted, so it is kept to a thirtieth of the log.
  const config = { "segment.bytes": `${sizes.keys * 3}`, "min.cleanable.dirty.ratio": "0.01" };
  await admin.createTopics([
    history,
    { name: keysTopic, partitions: 1, config },
    { name: quietTopic, partitions: groupSize },
  ]);
  using seed = new ExactConnection(address);
  await findCoordinator(seed, "group-0");
  const historyEnd = await phase(bench, "write", () => fillHistory(address, sizes.gb * 1e9));
  await phase(bench, "write keys", () => fillKeys(address, sizes.keys));
  const members = Array.from({ length: sizes.groups * groupSize }, (_, index) => {
    return new Member(`group-${index % sizes.groups}`, address);
  });
  const running = Promise.all(members.map((member) => member.run()));
  try {
    await Promise.race([running, measureWithMembers({ ...bench, address, members, historyEnd })]);
  } finally {
    for (const member of members) member.stop();
  }
}

async function measureWithMembers(node: BigNode): Promise<void> {
  const { address, client, members } = node;
  await phase(node, "join", () => untilBalanced(members));
  await phase(node, "steady", () => sleep(10_000));
  await phase(node, "compact", async () => {
    const resource = { type: "topic", name: keysTopic } as const;
    await client.admin().alterConfigs([{ resource, key: "cleanup.policy", value: "compact" }]);
    const replaced = { topic: keysTopic, partition: 0, offset: Math.floor(sizes.keys / 4) };
    await until("the keys are compacted", async () => {
      await sleep(500);
      return !(await hasRecordsAt(address, replaced));
    });
  });
  await phase(node, "restart after kill -9", () => restart(node));
  const evictions = members.reduce((total, member) => total + member.evictions, 0);
  if (evictions > 0) throw new Error(`${evictions} members lost their place in their group.`);
}

/** Kills the node, and reports when it serves, when it has read old records, and its groups. */
async function restart({ cluster, address, members, historyEnd }: BigNode): Promise<void> {
  await cluster.node(1).kill();
  const killedMs = performance.now();
  const sinceKill = (): number => rounded((performance.now() - killedMs) / 1000);
  await cluster.node(1).start();
  const servingSeconds = sinceKill();
  const startUpStallMs = rounded(stalls.take());
  const reads = Array.from({ length: history.partitions }, async (_, partition) => {
    for (const offset of [Math.floor(historyEnd / 2), historyEnd - 1]) {
      if (await hasRecordsAt(address, { topic: history.name, partition, offset })) continue;
      throw new Error(`${history.name}-${partition} has lost offset ${offset}.`);
    }
  });
  const [historySeconds, groupsSeconds] = await Promise.all([
    Promise.all(reads).then(sinceKill),
    untilBalanced(members).then(sinceKill),
  ]);
  print({ servingSeconds, historySeconds, groupsSeconds, startUpStallMs });
}

function untilBalanced(members: readonly Member[]): Promise<void> {
  const sinceMs = performance.now();
  return until("each member has one partition", () =>
    members.every(({ balancedAtMs }) => balancedAtMs >= sinceMs),
  );
}

/** Runs `work`, and prints what it has cost the node. The peak covers the process's whole life. */
async function phase<T>({ cluster }: BenchCluster, name: string, work: () => Promise<T>) {
  const firstPid = cluster.node(1).pid as number;
  const cpuBefore = cpuSecondsOf(firstPid) ?? 0;
  const startedMs = performance.now();
  stalls.take();
  const result = await work();
  const pid = cluster.node(1).pid as number;
  print({
    phase: name,
    seconds: rounded((performance.now() - startedMs) / 1000),
    cpuSeconds: rounded((cpuSecondsOf(pid) ?? 0) - (pid === firstPid ? cpuBefore : 0)),
    residentMb: rounded(memoryMbOf(pid, "VmRSS") ?? 0),
    peakMb: rounded(memoryMbOf(pid, "VmHWM") ?? 0),
    longestStallMs: rounded(stalls.take()),
  });
  return result;
}

function print(figures: object): void {
  process.stdout.write(`${JSON.stringify(figures)}\n`);
}
