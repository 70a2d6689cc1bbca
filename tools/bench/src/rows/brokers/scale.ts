// This file measures how throughput grows with the number of brokers, each of which is limited to
// the same fraction of a core. One cluster serves all sizes, so that they can take turns.

import { Prng } from "@sordini/base";
import { placeReplicas } from "@sordini/metadata";
import { until } from "@sordini/toolkit/until";
import type { Figures, Row, Samples, Settings } from "../../measuring/row.ts";
import { takeTurns, totalOf } from "../../measuring/turns.ts";
import { type SordiniCluster, startSordini } from "../../systems/clusters.ts";
import { ControlGroup } from "../../systems/control-group.ts";
import { waitLimits } from "../../systems/timing.ts";
import { type Report, startLoad } from "./load.ts";

interface Experiment {
  readonly name: string;
  readonly title: string;
  /** The numbers of brokers, in falling order. */
  readonly sizes: readonly [number, ...number[]];
  readonly replicationFactor: number;
  /** The limit of each broker, with which all of them and the client fit on two cores. */
  readonly cores: number;
  readonly isOneServer: boolean;
}

interface Broker {
  readonly nodeId: number;
  readonly pid: number;
}

const experiments: readonly Experiment[] = [
  {
    name: "scale-out",
    title: "3, 6 and 9 servers",
    sizes: [9, 6, 3],
    replicationFactor: 3,
    cores: 0.12,
    isOneServer: false,
  },
  {
    name: "one-server",
    title: "A server with --brokers 2",
    sizes: [2, 1],
    replicationFactor: 1,
    cores: 0.25,
    isOneServer: true,
  },
];

/** `clients` and `partitions` are those of each broker, so each has the same work at every size. */
const loads = {
  batches: { partitions: 4, recordBytes: 1024, batchBytes: 64 << 10, clients: 16 },
  records: { partitions: 4, recordBytes: 100, batchBytes: 100, clients: 32 },
};

/** Retention bounds the use of the disk. */
const config = { "segment.bytes": `${32 << 20}`, "retention.bytes": `${32 << 20}` };
const turnSeconds = 2;

export const scaleRows: readonly Row[] = experiments.flatMap((experiment) =>
  Object.entries(loads).map(([kind, load]): Row => {
    const { sizes } = experiment;
    const targets = { [sideOf(sizes.at(-1) as number)]: 0.8 };
    return {
      name: `${experiment.name}-${kind}`,
      title: `${experiment.title}, with ${kind === "batches" ? "batches" : "single records"}`,
      groups: ["scale"],
      needs: ["go", "cgroups"],
      metrics: {
        rate: { label: "each broker", unit: "records/s", better: "higher", targets },
        cores: { label: "each broker", unit: "cores", better: "higher", isDetail: true },
      },
      seconds: ({ settings }) =>
        15 + sizes.length * (settings.warmUpSeconds + 3 * settings.seconds),
      measure: ({ settings }) => measure(experiment, load, settings),
    };
  }),
);

async function measure(
  experiment: Experiment,
  load: typeof loads.batches,
  settings: Settings,
): Promise<Samples> {
  await using stack = new AsyncDisposableStack();
  const { cluster, brokers } = await startBrokers(experiment, stack);
  const contenders = [];
  // The topic of size N is on the last N brokers, so the controllers count against the largest.
  for (const size of experiment.sizes) {
    const own = brokers.slice(-size);
    const [topic, partitions] = [`scale-${size}`, size * load.partitions];
    const placement = placeReplicas(
      own.map(({ nodeId }) => ({ brokerId: nodeId, rack: null, live: true })),
      { partitions, replicationFactor: experiment.replicationFactor, rng: new Prng(1) },
    );
    const assignments = placement.map((replicas, partition) => ({ partition, replicas }));
    await cluster.client.admin().createTopics([{ name: topic, assignments, config }]);
    const work = { ...load, mode: "pinned", partitions, clients: size * load.clients };
    const target = { bootstrap: cluster.bootstrap.split(","), pids: own.map(({ pid }) => pid) };
    const running = stack.use(await startLoad(sideOf(size), { ...work, ...target, topic }));
    const turn = async (seconds: number) => ({ ...(await running.turn(seconds)), size });
    contenders.push({ side: running.side, turn });
  }
  // The warm-up has no limit, because V8's compiler would count against it.
  const warmUp = { seconds: settings.warmUpSeconds, samples: 1, leadInSeconds: 0 };
  await takeTurns(contenders, { ...warmUp, turnSeconds, figuresOf });
  for (const { pid } of brokers) stack.use(new ControlGroup(experiment.cores)).add(pid);
  const seconds = 2 * settings.seconds;
  return await takeTurns(contenders, { ...settings, seconds, turnSeconds, figuresOf });
}

function figuresOf(turns: readonly (Report & { readonly size: number })[]): Figures {
  const brokerSeconds = totalOf(turns, "seconds") * (turns[0]?.size as number);
  return {
    rate: totalOf(turns, "count") / brokerSeconds,
    cores: totalOf(turns, "brokerCpuSeconds") / brokerSeconds,
  };
}

function sideOf(size: number): string {
  return size === 1 ? "1 broker" : `${size} brokers`;
}

/** The brokers that are also controllers come first. */
async function startBrokers(
  { sizes: [count], isOneServer }: Experiment,
  stack: AsyncDisposableStack,
): Promise<{ readonly cluster: SordiniCluster; readonly brokers: readonly Broker[] }> {
  const retention = { "log.retention.check.interval.ms": "5000" };
  if (!isOneServer) {
    const cluster = stack.use(await startSordini({ settings: retention }));
    while (cluster.local.nodes.length < count) await cluster.local.addBroker();
    const brokers = cluster.local.nodes.map(({ nodeId, pid }) => ({ nodeId, pid: pid as number }));
    return { cluster, brokers };
  }
  const brokers: Broker[] = [];
  const onLogLine = (_nodeId: number, line: string): void => {
    if (!line.includes("Started the process of a broker")) return;
    const { broker, pid } = JSON.parse(line) as { broker: number; pid: number };
    brokers.push({ nodeId: broker, pid });
  };
  const settings = { ...retention, "sordini.broker.count": `${count}` };
  const cluster = stack.use(await startSordini({ brokers: 1, settings, onLogLine }));
  await until({ ...waitLimits, what: `${count} brokers are serving` }, async () => {
    const { brokers: serving } = await cluster.client.admin().describeCluster();
    return serving.length === count && brokers.length === count;
  });
  return { cluster, brokers };
}
