// `npm run task bench:queues`: measures job queues on Sordini, BullMQ and Apache Kafka in one run.

import { spawnSync } from "node:child_process";
import { kafkaVersion } from "@sordini/compat/java";
import { withCluster } from "../bench-cluster.ts";
import { rounded } from "../latency.ts";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { BackgroundLoadMeter, cpuSecondsOf } from "../processes.ts";
import { bullmqVersion, measureBullMq } from "./bullmq.ts";
import { measureKafka } from "./kafka.ts";
import { describeResults, type Results } from "./report.ts";
import { measureScheduled } from "./scheduled.ts";
import { measureThroughput, sdkContender } from "./throughput.ts";

const help = `Measures job queues on Sordini, BullMQ and Apache Kafka, in about five minutes.
Needs Linux. Downloads BullMQ ${bullmqVersion}, which needs redis-server, and Kafka ${kafkaVersion},
which needs Java and Maven. A row whose programs are missing is reported as skipped.

Usage: npm run task bench:queues [-- options]

Options:
  --only ROW      Run only sordini, uneven, bullmq, kafka or scheduled; can be repeated
  --quick         Do a third of the work
  --scale FACTOR  Multiply the amount of work by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text

Prints a JSON line on stdout after each row, and tables on stderr at the end.
`;

interface Row {
  readonly name: keyof Results;
  /** The programs that must be on the PATH. */
  readonly needs: readonly string[];
  readonly run: (scale: number) => Promise<Results[keyof Results]>;
}

const oneNode = { brokers: 1, settings: { "sordini.log.durability": "fsync" } };

const rows: readonly Row[] = [
  { name: "sordini", needs: [], run: (scale) => measureSordini({ brokers: 1, scale }) },
  { name: "uneven", needs: [], run: (scale) => measureSordini({ brokers: 3, scale }) },
  { name: "bullmq", needs: ["redis-server", "npm"], run: measureBullMq },
  { name: "kafka", needs: ["java", "mvn"], run: measureKafka },
  {
    name: "scheduled",
    needs: [],
    run: (scale) => measureScheduled(oneNode, scale),
  },
];

try {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    quick: { type: "boolean" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  const scale = scaleOf(values.scale, values.quick === true);
  if (values.help === true) process.stdout.write(help);
  else await runRows(chooseByName(rows, values.only ?? []), scale);
} catch (error) {
  process.stderr.write(`bench:queues: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function runRows(chosen: readonly Row[], scale: number): Promise<void> {
  if (process.platform !== "linux") throw new Error("Measuring needs Linux, for /proc");
  // Redis and Kafka are ended by exit handlers, which a signal would not run.
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.on(signal, () => {
      if (process.listenerCount(signal) === 1) process.exit(130);
    });
  }
  const background = new BackgroundLoadMeter();
  const skipped: string[] = [];
  const results: Results = {};
  for (const { name, needs, run } of chosen) {
    const missing = needs.filter((program) => spawnSync(program, ["--version"]).status !== 0);
    if (missing.length > 0) skipped.push(`SKIPPED ${name}: install ${missing.join(" and ")}`);
    const result = missing.length === 0 ? await run(scale) : undefined;
    Object.assign(results, { [name]: result });
    const line = result === undefined ? { name, missing } : { name, result };
    process.stdout.write(`${JSON.stringify(line, roundNumbers)}\n`);
  }
  const load = `Other programs used ${background.cores()} cores during this run.`;
  process.stderr.write(`\n${[describeResults(results), "", load, ...skipped].join("\n")}\n`);
}

function measureSordini({ brokers, scale }: { brokers: number; scale: number }) {
  return withCluster(
    ({ client, pids }) => {
      const cpuSeconds = () =>
        pids.reduce((sum, pid) => sum + (cpuSecondsOf(pid) ?? Number.NaN), 0);
      return measureThroughput(sdkContender(client, cpuSeconds, brokers), scale);
    },
    { ...oneNode, brokers },
  );
}

function roundNumbers(_key: string, value: unknown): unknown {
  return typeof value === "number" ? rounded(value) : value;
}
