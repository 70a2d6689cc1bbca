// `npm run bench:kafka`: Kafka's own perf tools against Apache Kafka and against us, in turn.

import { kafkaClassPath, kafkaVersion } from "@sordini/compat/java";
import { durabilities, withCluster } from "../bench-cluster.ts";
import { calibrate, describeCalibration } from "../calibration.ts";
import type { Address } from "@sordini/compat/kafka-connection";
import { median } from "../latency.ts";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { measureRow, type Row } from "../row.ts";
import { detailsOf, tableOf } from "../table.ts";
import { startApacheKafka } from "@sordini/compat/apache-kafka";
import { type Contender, type Load, loads, measure } from "./loads.ts";

const help = `Runs Kafka's own perf tools against three nodes of Apache Kafka and three of
Sordini, in turn. Needs Java 17 or newer, and Maven, which fetches Kafka ${kafkaVersion} once.

Usage: npm run bench:kafka [-- options]

Options:
  --only NAME    this load only, or all with NAME in their name; may be given more than once
  --rounds N     runs of each load against each cluster, of which the median counts; default 3
  --scale SHARE  another share of the work, above 0 to 10; default 1
  -h, --help     print this

Loads: ${loads.map(({ name }) => `\n  ${name}`).join("")}

Every run is a JSON line on stdout; a table follows on stderr.
`;

interface Options {
  readonly chosen: readonly Load[];
  readonly rounds: number;
  readonly scale: number;
}

try {
  const options = parseOptions();
  if (options === null) process.stdout.write(help);
  else process.stderr.write(await compare(options));
} catch (error) {
  process.stderr.write(`bench:kafka: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

/** Null: help is asked for. */
function parseOptions(): Options | null {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    rounds: { type: "string", default: "3" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  if (values.help === true) return null;
  if (!/^[1-9]\d?$/.test(values.rounds)) {
    throw new UsageError(`--rounds ${values.rounds}: expected a number from 1 to 99`);
  }
  const chosen = chooseByName(loads, values.only ?? []);
  return { chosen, rounds: Number(values.rounds), scale: scaleOf(values.scale, false) };
}

/** The report. Both clusters run all the time, and one of them is idle. */
async function compare({ chosen, rounds, scale }: Options): Promise<string> {
  const classPath = await kafkaClassPath();
  const calibration = await calibrate();
  using kafka = await startApacheKafka({
    classPath,
    nodeCount: 3,
    settings: { "log.segment.delete.delay.ms": "0" },
  });
  const rows = await withCluster(async ({ client, pids }) => {
    const address = (await client.admin().describeCluster()).brokers[0] as Address;
    const theirs = { name: "Apache Kafka", ...kafka, topicConfig: {} };
    const ours = durabilities.map((durability) => {
      const topicConfig = { "sordini.durability": durability };
      return { name: `Sordini ${durability}`, address, pids, topicConfig };
    });
    const contenders: readonly Contender[] = [theirs, ...ours];
    // Both compile their code while they run.
    for (const contender of contenders.slice(0, 2)) {
      await measure(loads[0] as Load, { classPath, contender, scale });
    }
    const measured: Row[] = [];
    for (const load of chosen) {
      measured.push(...(await inTurn(load, contenders, { classPath, rounds, scale })));
    }
    return measured;
  });
  return `${[tableOf(rows), detailsOf(rows), describeCalibration(calibration)].join("\n")}\n`;
}

/** A row for each contender: its median run, and how that stands to the first contender's. */
async function inTurn(
  load: Load,
  contenders: readonly Contender[],
  { classPath, rounds, scale }: Omit<Options, "chosen"> & { readonly classPath: string },
): Promise<readonly Row[]> {
  const runs = new Map(contenders.map((contender) => [contender, [] as Row[]]));
  const everybody = [...new Set(contenders.flatMap(({ pids }) => pids))];
  for (let round = 0; round < rounds; round++) {
    for (const [contender, rows] of runs) {
      const run = { classPath, contender, scale };
      const name = `${load.name}, ${contender.name}`;
      const row = await measureRow(name, () => measure(load, run), everybody);
      process.stdout.write(`${JSON.stringify(row)}\n`);
      rows.push(row);
    }
  }
  const [first, ...others] = [...runs.values()].map(medianRun) as [Row, ...Row[]];
  const compared = others.map((row) => {
    const measured = (row.mbPerS as number) / (first.mbPerS as number);
    return { ...row, details: [{ what: "beside Kafka", measured, unit: "times" }] };
  });
  return [first, ...compared];
}

function medianRun(rows: readonly Row[]): Row {
  const middle = median(rows.map(({ mbPerS }) => mbPerS as number));
  return rows.find(({ mbPerS }) => mbPerS === middle) as Row;
}
