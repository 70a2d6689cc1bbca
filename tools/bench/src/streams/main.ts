// `npm run bench:streams`: measures @sordini/streams, beside Kafka Streams on the same cluster.

import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kafkaVersion } from "@sordini/compat/java";
import { withCluster } from "../bench-cluster.ts";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { BackgroundLoadMeter } from "../processes.ts";
import { comparisonOf } from "../table.ts";
import { compileKafkaStreams, sordiniStreams } from "./apps.ts";
import { uniform, zipf } from "./orders.ts";
import {
  measureAggregate,
  measureFailover,
  measureState,
  measureWindows,
  type Result,
  type Setup,
} from "./parts.ts";

const help = `Measures @sordini/streams beside Kafka Streams, in about 20 minutes.
Needs Linux, 10 GB in TMPDIR, a JDK 17 or newer, and Maven to download Kafka ${kafkaVersion} once.

Usage: npm run bench:streams [-- options]

Options:
  --only PART     Run only uniform, zipf, windows, failover or state; can be repeated
  --sdk-only      Leave out Kafka Streams
  --quick         Do a third of the work, which is too little to warm up Java
  --scale FACTOR  Multiply the amount of work by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text

After each part, prints a JSON line on stdout and a table on stderr. Exits with 1 if an application
has computed a wrong result.
`;

interface Part {
  readonly name: string;
  /** The number of brokers, and of the replicas of every topic. */
  readonly brokers: number;
  readonly comparesWithJava?: true;
  readonly run: (setup: Setup) => Promise<readonly Result[]>;
}

const parts: readonly Part[] = [
  {
    name: "uniform",
    brokers: 1,
    comparesWithJava: true,
    run: (setup) => measureAggregate(setup, uniform(10_000)),
  },
  {
    name: "zipf",
    brokers: 1,
    comparesWithJava: true,
    run: (setup) => measureAggregate(setup, zipf(1_000_000)),
  },
  { name: "windows", brokers: 1, comparesWithJava: true, run: measureWindows },
  { name: "failover", brokers: 3, run: measureFailover },
  { name: "state", brokers: 1, run: measureState },
];

interface Options {
  readonly chosen: readonly Part[];
  readonly isSdkOnly: boolean;
  readonly scale: number;
}

try {
  const options = parseOptions();
  if (options === null) process.stdout.write(help);
  else await runParts(options);
} catch (error) {
  process.stderr.write(`bench:streams: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

/** Returns null if the user requested help. */
function parseOptions(): Options | null {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    "sdk-only": { type: "boolean" },
    quick: { type: "boolean" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  if (values.help === true) return null;
  return {
    chosen: chooseByName(parts, values.only ?? []),
    isSdkOnly: values["sdk-only"] === true,
    scale: scaleOf(values.scale, values.quick === true),
  };
}

async function runParts({ chosen, isSdkOnly, scale }: Options): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), "bench-streams-"));
  process.once("exit", () => rmSync(root, { recursive: true, force: true, maxRetries: 3 }));
  const libraries = [sordiniStreams];
  if (chosen.some((part) => part.comparesWithJava)) {
    if (isSdkOnly) process.stderr.write("SKIPPED: Kafka Streams, so nothing is compared.\n\n");
    else libraries.push(await compileKafkaStreams(root));
  }
  for (const { name, brokers, run } of chosen) {
    const others = new BackgroundLoadMeter();
    const directory = join(root, name);
    mkdirSync(directory);
    const settings = { "default.replication.factor": `${brokers}` };
    const results = await withCluster(
      ({ client }) => run({ client, libraries, directory, scale }),
      { brokers, settings },
    );
    const backgroundCores = others.cores();
    process.stdout.write(`${JSON.stringify({ part: name, results, backgroundCores })}\n`);
    process.stderr.write(`${comparisonOf(name, results)}\n`);
    process.stderr.write(`Other programs used ${backgroundCores} cores.\n\n`);
  }
}
