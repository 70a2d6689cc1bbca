// `npm run bench:kafka`: runs Kafka's perf tools alternately against Apache Kafka and Sordini.

import { kafkaClassPath, kafkaVersion } from "@sordini/compat/java";
import { type BenchCluster, durabilities, withCluster } from "../bench-cluster.ts";
import { calibrate, describeCalibration } from "../calibration.ts";
import type { Address } from "@sordini/compat/kafka-connection";
import { median } from "../latency.ts";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { measureRow, type Row } from "../row.ts";
import { detailsOf, tableOf } from "../table.ts";
import { startApacheKafka } from "@sordini/compat/apache-kafka";
import { type Contender, type Load, loads, measure } from "./loads.ts";
import { kafkaSecuredLike } from "./tls.ts";

const help = `Runs Kafka's perf tools alternately against three Apache Kafka nodes and three
Sordini nodes. Needs Java 17 or newer, and Maven to download Kafka ${kafkaVersion} once.

Usage: npm run bench:kafka [-- options]

Options:
  --only NAME     Run only the loads whose name contains NAME; can be repeated
  --rounds N      Run each load N times per cluster and report the median (default: 3)
  --scale FACTOR  Multiply the amount of work by FACTOR, at most 10 (default: 1)
  --tls           Use mutual TLS for clients, replication and controllers in both clusters
  -h, --help      Show this text

Loads: ${loads.map(({ name }) => `\n  ${name}`).join("")}

Prints a JSON line per run on stdout, and then a table on stderr.
`;

interface Options {
  readonly chosen: readonly Load[];
  readonly rounds: number;
  readonly scale: number;
  readonly usesTls: boolean;
}

try {
  const options = parseOptions();
  if (options === null) process.stdout.write(help);
  else process.stderr.write(await compare(options));
} catch (error) {
  process.stderr.write(`bench:kafka: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

/** Returns null if the user requested help. */
function parseOptions(): Options | null {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    rounds: { type: "string", default: "3" },
    scale: { type: "string" },
    tls: { type: "boolean", default: false },
    help: { type: "boolean", short: "h" },
  });
  if (values.help === true) return null;
  if (!/^[1-9]\d?$/.test(values.rounds)) {
    throw new UsageError(`--rounds ${values.rounds}: expected a number from 1 to 99`);
  }
  const chosen = chooseByName(loads, values.only ?? []);
  const scale = scaleOf(values.scale, false);
  return { chosen, rounds: Number(values.rounds), scale, usesTls: values.tls };
}

/**
 * Runs the loads and returns the report. Both clusters stay up, but only one is loaded at a time.
 */
async function compare(options: Options): Promise<string> {
  const classPath = await kafkaClassPath();
  const calibration = await calibrate();
  const rows = await withCluster((sordini) => measureBoth(sordini, { ...options, classPath }), {
    secure: options.usesTls && { authentication: "mtls" },
  });
  return `${[tableOf(rows), detailsOf(rows), describeCalibration(calibration)].join("\n")}\n`;
}

async function measureBoth(
  { cluster, client, pids }: BenchCluster,
  { chosen, usesTls, classPath, rounds, scale }: Options & { readonly classPath: string },
): Promise<readonly Row[]> {
  using kafka = await startApacheKafka({
    classPath,
    nodeCount: 3,
    settings: { "log.segment.delete.delay.ms": "0" },
    ...(usesTls ? kafkaSecuredLike(cluster) : {}),
  });
  const security = Object.entries(cluster.javaProperties)
    .filter(([key]) => key !== "bootstrap.servers")
    .map(([key, value]) => `${key}=${value}`);
  const broker = (await client.admin().describeCluster()).brokers[0] as Address;
  const address = { ...broker, tls: cluster.clientOptions.tls };
  const suffix = usesTls ? " TLS" : "";
  const theirs = { name: `Apache Kafka${suffix}`, ...kafka, security, topicConfig: {} };
  const ours = durabilities.map((durability) => {
    const topicConfig = { "sordini.durability": durability };
    return { name: `Sordini${suffix} ${durability}`, address, security, pids, topicConfig };
  });
  const contenders: readonly Contender[] = [theirs, ...ours];
  // This run warms up the JIT compilers of both clusters.
  for (const contender of contenders.slice(0, 2)) {
    await measure(loads[0] as Load, { classPath, contender, scale });
  }
  const measured: Row[] = [];
  for (const load of chosen) {
    measured.push(...(await alternate(load, contenders, { classPath, rounds, scale })));
  }
  return measured;
}

/** Returns the median run of each contender, with its throughput relative to the first one. */
async function alternate(
  load: Load,
  contenders: readonly Contender[],
  { classPath, rounds, scale }: Pick<Options, "rounds" | "scale"> & { readonly classPath: string },
): Promise<readonly Row[]> {
  const runs = new Map(contenders.map((contender) => [contender, [] as Row[]]));
  const allPids = [...new Set(contenders.flatMap(({ pids }) => pids))];
  for (let round = 0; round < rounds; round++) {
    for (const [contender, rows] of runs) {
      const run = { classPath, contender, scale };
      const name = `${load.name}, ${contender.name}`;
      const row = await measureRow(name, () => measure(load, run), allPids);
      process.stdout.write(`${JSON.stringify(row)}\n`);
      rows.push(row);
    }
  }
  const [first, ...others] = [...runs.values()].map(medianRun) as [Row, ...Row[]];
  const compared = others.map((row) => {
    const measured = (row.mbPerS as number) / (first.mbPerS as number);
    return { ...row, details: [{ what: "relative to Kafka", measured, unit: "times" }] };
  });
  return [first, ...compared];
}

function medianRun(rows: readonly Row[]): Row {
  const middle = median(rows.map(({ mbPerS }) => mbPerS as number));
  return rows.find(({ mbPerS }) => mbPerS === middle) as Row;
}
