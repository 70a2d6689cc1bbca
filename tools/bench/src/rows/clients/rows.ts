// This file lets the same program take turns in each of Node's Kafka clients, against one broker.

import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { run } from "@sordini/toolkit/install";
import manifest from "../../../package.json" with { type: "json" };
import { Child } from "../../measuring/child.ts";
import { type Bench, type Figures, log, ownSide, type Row } from "../../measuring/row.ts";
import { type Contender, takeTurns, totalOf } from "../../measuring/turns.ts";
import { type Cluster, kafka } from "../../systems/clusters.ts";
import { installPackages } from "../../systems/packages.ts";
import { createTopic } from "../../systems/topics.ts";
import { once } from "../../systems/versions.ts";
import { warmUpOf } from "../brokers/load-row.ts";
import { bulk, manyWaiting, steady } from "../brokers/writes.ts";
import type { Target } from "./drivers.ts";
import { type ClientName, tunable, tunedSuffix, type Workload, workloads } from "./programs.ts";
import { usual, type Variant, variants } from "./programs.ts";
import type { Usage } from "./worker.ts";

interface Library {
  readonly side: string;
  readonly client: ClientName;
  /** The path or the name of the client's module. */
  readonly module: string;
}

interface Turn extends Usage {
  readonly seconds: number;
  /** The records of this turn and all earlier ones. */
  readonly totalRecords: number;
}

const confluent = { name: "@confluentinc/kafka-javascript", version: "1.11.1" };
/** Consuming costs less than sending, so the input is what the SDK sends in this many runs. */
const inputRunsOf = ({ codec }: Variant): number => (codec === "none" ? 4 : 10);
/** Each program is a new process, whose own code must be compiled first. */
const leadInFactor = 2;

export const clientRows: readonly Row[] = (Object.keys(workloads) as Workload[]).flatMap(
  (workload) => [
    rowOf(workload, null),
    ...Object.keys(variants[workload] ?? {}).map((name) => rowOf(workload, name)),
  ],
);

/** A variant runs only beside Platformatic, which is the fastest peer and has every codec. */
function rowOf(workload: Workload, variantName: string | null): Row {
  const { title } = workloads[workload];
  const isUsual = variantName === null;
  const variant = isUsual ? usual : { ...usual, ...variants[workload]?.[variantName] };
  return {
    name: isUsual ? `clients-${workload}` : `clients-${workload}-${variantName}`,
    title: isUsual ? title : `${title}: ${variantName}`,
    groups: [isUsual ? "clients" : "client-variants"],
    needs: ["go"],
    peers: {
      ...(isUsual && { kafkajs: manifest.dependencies.kafkajs, Confluent: confluent.version }),
      Platformatic: manifest.dependencies["@platformatic/kafka"],
    },
    metrics: {
      rate: { unit: "records/s", better: "higher" },
      cpuUs: { unit: "CPU µs/record", better: "lower" },
      peakMb: { unit: "peak MB", better: "lower", isPeak: true },
    },
    warmUps: [bulk, manyWaiting, steady].map(warmUpOf),
    seconds({ versions, settings }) {
      const [consumers, producers] = isUsual ? [6, 4.3] : [2, 1];
      const peerRuns = workload === "consume" ? consumers + inputRunsOf(variant) : producers;
      return (
        (versions.length + peerRuns) *
        (1 + leadInFactor * settings.leadInSeconds + settings.seconds)
      );
    },
    measure: (bench) => measure(workload, variant, bench),
  };
}

/** The broker is Kafka's if there is one, so that it favors no client. */
async function measure(workload: Workload, variant: Variant, bench: Bench) {
  const { clusters } = bench;
  const leadInSeconds = leadInFactor * bench.settings.leadInSeconds;
  const settings = { ...bench.settings, leadInSeconds };
  const clusterOf = (wanted: string) => clusters.find(({ side }) => side === wanted);
  const cluster = (clusterOf(kafka.side) ?? clusterOf(ownSide)) as Cluster;
  const libraries = await librariesOf(bench, variant);
  await using stack = new AsyncDisposableStack();
  const layout = { partitions: 6, replicas: [cluster.nodes[0].nodeId], staysEmpty: true };
  const { name: topic } = stack.use(await createTopic(cluster, layout));
  const bootstrap = cluster.bootstrap.split(",")[0] as string;
  const target = { bootstrap, topic, isTuned: false, ...variant };
  let inputRecords = Infinity;
  if (workload === "consume") {
    const sdk = libraries.find(({ side }) => side === ownSide) as Library;
    await using filler = await start(ownSide, { ...target, ...sdk, workload: "chunks" });
    const runSeconds = 0.5 + settings.leadInSeconds + settings.seconds;
    inputRecords = (await filler.turn(inputRunsOf(variant) * runSeconds)).records;
    // The kernel would otherwise write the input to the disk during a turn.
    await run("sync", ["--file-system", cluster.nodes[0].dataDirectory]);
  }
  const programs: Contender<Turn>[] = [];
  for (const library of libraries) {
    for (const isTuned of tunable[library.client].includes(workload) ? [false, true] : [false]) {
      const side = isTuned ? `${library.side}${tunedSuffix}` : library.side;
      programs.push(stack.use(await start(side, { ...target, ...library, workload, isTuned })));
    }
  }
  // Some consumers decode seconds' worth of records at once, which only a long sample evens out.
  const samples = workload === "consume" ? 1 : settings.samples;
  // A consumer that has reached the end of the input is idle, so its last turns do not count.
  const isBusy = ({ totalRecords }: Turn): boolean => totalRecords < inputRecords;
  return await takeTurns(programs, {
    ...settings,
    samples,
    figuresOf: (turns) => figuresOf(turns.filter(isBusy)),
  });
}

/** A program is paused between turns, because a client also works in the background. */
async function start(side: string, job: Target) {
  await using stack = new AsyncDisposableStack();
  const worker = fileURLToPath(new URL("./worker.ts", import.meta.url));
  const child = stack.use(new Child(side, [process.execPath, worker]));
  await child.request(job);
  child.pause();
  let totalRecords = 0;
  const turn = async (seconds: number): Promise<Turn> => {
    const startedMs = performance.now();
    child.resume();
    await sleep(seconds * 1000);
    const usage = await child.request<Usage>("report");
    child.pause();
    totalRecords += usage.records;
    return { ...usage, totalRecords, seconds: (performance.now() - startedMs) / 1000 };
  };
  const kept = stack.move();
  const dispose = (): Promise<void> => kept.disposeAsync();
  return { side, turn, [Symbol.asyncDispose]: dispose };
}

/** A sample without a finished record counts one, because a ratio needs positive figures. */
function figuresOf(turns: readonly Turn[]): Figures {
  if (turns.length === 0) throw new Error("A consumer has read its whole input in the lead-in");
  const records = Math.max(1, totalOf(turns, "records"));
  return {
    rate: records / totalOf(turns, "seconds"),
    cpuUs: (totalOf(turns, "cpuSeconds") * 1e6) / records,
    peakMb: Math.max(...turns.map(({ peakMb }) => peakMb)),
  };
}

async function librariesOf({ versions }: Bench, variant: Variant): Promise<readonly Library[]> {
  const libraries: Library[] = [];
  for (const version of versions) {
    libraries.push({
      side: version.side,
      client: "sordini",
      module: (await version.programs()).sdk,
    });
  }
  if (variant === usual) {
    libraries.push({ side: "kafkajs", client: "kafkajs", module: "kafkajs" });
    libraries.push(...(await installConfluent()));
  }
  return [
    ...libraries,
    { side: "Platformatic", client: "platformatic", module: "@platformatic/kafka" },
  ];
}

/**
 * This client needs a native module. Compiling that takes many minutes, so a run only tries to
 * download it, and otherwise says how to compile it.
 */
const installConfluent = once(async (): Promise<readonly Library[]> => {
  const { name, version } = confluent;
  const load = await installPackages([`${name}@${version}`]);
  const module = load.resolve(name);
  const directory = dirname(load.resolve(`${name}/package.json`));
  try {
    const download = () => run("npx", ["--no", "node-pre-gyp", "install"], { directory });
    await run(process.execPath, [module]).catch(download);
    await run(process.execPath, [module]);
    return [{ side: "Confluent", client: "confluent", module }];
  } catch (error) {
    log(
      `SKIPPED: Confluent's client has no native module: ${(error as Error).message.slice(-200)}`,
    );
    log(`To compile it, run "npm run install" in ${directory}`);
    return [];
  }
});
