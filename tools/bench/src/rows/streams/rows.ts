import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { run } from "@sordini/toolkit/install";
import { kafkaClassPath, kafkaVersion } from "@sordini/toolkit/java";
import { Child } from "../../measuring/child.ts";
import { missingOf } from "../../measuring/needs.ts";
import { type Bench, log, type Row, type Samples } from "../../measuring/row.ts";
import { startSordini } from "../../systems/clusters.ts";
import { temporaryDirectory } from "../../systems/directory.ts";
import { BenchApp, runAbreast } from "./bench-app.ts";
import { type OrderShape, Orders, partitions, uniform, zipf } from "./orders.ts";

interface Workload {
  readonly name: string;
  readonly title: string;
  /** The application aggregates one input, and joins two. They all get the same orders. */
  readonly inputs: readonly string[];
  /** The records of each input. */
  readonly records: number;
  readonly shapeOf: (records: number) => OrderShape;
}

type Command = readonly [program: string, ...args: string[]];

const peer = "Kafka Streams";
const cost = { unit: "CPU µs/record", better: "lower" } as const;

const workloads: readonly Workload[] = [
  {
    name: "streams-aggregate",
    title: "An aggregate of 10,000 keys",
    inputs: ["orders"],
    records: 3_000_000,
    shapeOf: () => uniform(10_000),
  },
  {
    name: "streams-zipf",
    title: "An aggregate of a million keys, by Zipf's law",
    inputs: ["orders"],
    records: 3_000_000,
    shapeOf: () => zipf(1_000_000),
  },
  {
    name: "streams-join",
    title: "A join of two streams, with a new key for each pair",
    inputs: ["left", "right"],
    records: 400_000,
    shapeOf(keyCount) {
      const startMs = Date.now() - 10 * keyCount;
      return { keyCount, keyOf: (_, id) => id, timeOf: (id) => startMs + 10 * id };
    },
  },
];

export const streamsRows: readonly Row[] = workloads.map((workload) => ({
  name: workload.name,
  title: workload.title,
  groups: ["streams"],
  peers: { [peer]: kafkaVersion },
  metrics: {
    warmUs: { ...cost, label: "once warm", targets: { [peer]: 1 } },
    wholeUs: { ...cost, label: "with the start" },
    peakMb: { label: "peak memory", unit: "MB", better: "lower" },
  },
  seconds: ({ versions, settings }) => 15 + 30 * settings.scale * (versions.length + 1),
  measure: (bench) => measure(workload, bench),
}));

/** Throws unless the last output of each key has the count, sum and maximum of its input. */
async function measure(workload: Workload, bench: Bench): Promise<Samples> {
  const { inputs } = workload;
  const records = Math.ceil(workload.records * bench.settings.scale);
  using directory = temporaryDirectory();
  const commands = await commandsOf(bench, directory.path);
  await using cluster = await startSordini({ brokers: 1 });
  const admin = cluster.client.admin();
  const shape = workload.shapeOf(records);
  const all = await Promise.all(inputs.map((name) => Orders.create(cluster.client, name, shape)));
  for (const orders of all) await orders.send(records);
  await using children = new AsyncDisposableStack();
  const apps = new Map<string, BenchApp>();
  for (const [side, command] of commands) {
    const name = `app-${apps.size}`;
    await admin.createTopics([{ name: `${name}-output`, partitions }]);
    const args = [cluster.bootstrap, name, join(directory.path, name), ...inputs];
    apps.set(side, new BenchApp(name, children.use(new Child(side, [...command, ...args]))));
  }
  await runAbreast([...apps.values()], { admin, records: records * inputs.length });
  const samples = Object.fromEntries(Array.from(apps, ([side, app]) => [side, [app.figures()]]));
  await children.disposeAsync();
  for (const { name } of apps.values()) await all[0]?.verify(`${name}-output`);
  return samples;
}

async function commandsOf({ versions }: Bench, directory: string): Promise<Map<string, Command>> {
  const commands = new Map<string, Command>();
  const app = fileURLToPath(new URL("./app.ts", import.meta.url));
  for (const version of versions) {
    commands.set(version.side, [process.execPath, app, (await version.programs()).directory]);
  }
  const [missing] = missingOf(["java"]);
  if (missing === undefined) commands.set(peer, await compileKafkaStreams(directory));
  else log(`SKIPPED: ${peer} needs ${missing}.`);
  return commands;
}

/** Compiles the Java application into `directory`, so that the compiler's time is not measured. */
async function compileKafkaStreams(directory: string): Promise<Command> {
  const jars = await kafkaClassPath();
  const source = join(import.meta.dirname, "TotalsApp.java");
  await run("javac", ["-proc:none", "-cp", jars, "-d", directory, source]);
  const logging = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";
  return ["java", logging, "-cp", jars + delimiter + directory, "TotalsApp"];
}
