// `npm run task bench:clients`: compares the CPU cost of Node's Kafka clients against one broker.

import { join } from "node:path";
import { Client } from "@sordini/client";
import { installDirectory, run } from "@sordini/compat/install";
import { startCluster } from "@sordini/testing";
import { parseFlags, UsageError } from "../options.ts";
import { confluentPackage, drivers, loadConfluent } from "./drivers.ts";
import type { Job } from "./worker.ts";

const confluentVersion = "1.11.1";
const rounds = 3;

const workloads = [
  { title: "Produce, batched", action: "produce", isBatched: true, count: 400_000 },
  { title: "Produce, one at a time", action: "produce", isBatched: false, count: 8_000 },
  { title: "Consume, batched", action: "consume", isBatched: true, count: 1_200_000 },
  { title: "Consume, one at a time", action: "consume", isBatched: false, count: 1_200_000 },
] as const;

const help = `Prints the records that each client handles per second of its own CPU time.
Records have 100 bytes, and each figure is the median of ${rounds} processes.

Usage: npm run task bench:clients [-- options]

Options:
  --only CLIENT  Measure only this package
  -h, --help     Show this text
`;

try {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  const all = Object.keys(drivers);
  if (values.only !== undefined && !all.includes(values.only)) {
    throw new UsageError(`--only must be one of ${all.join(", ")}`);
  }
  if (values.help === true) process.stdout.write(help);
  else await compare(values.only === undefined ? all : [values.only]);
} catch (error) {
  process.stderr.write(`bench:clients: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function compare(clients: readonly string[]): Promise<void> {
  const settings = { "sordini.log.durability": "page-cache" };
  await using cluster = await startCluster({ brokers: 1, settings });
  await using sdk = new Client(cluster.clientOptions);
  const { bootstrap } = cluster;
  await sdk.admin().createTopics(["input", "output"].map((name) => ({ name, partitions: 3 })));
  const input = { ...workloads[0], count: workloads[2].count, topic: "input" };
  await measure({ ...input, bootstrap, client: "@sordini/client" });
  printRow(["Client", ...workloads.map(({ title }) => title)]);
  printRow(["---", ...workloads.map(() => "--:")]);
  for (const client of clients) {
    if (client === confluentPackage && !(await installConfluent())) continue;
    const cells = [client];
    for (const workload of workloads) {
      const topic = workload.action === "produce" ? "output" : "input";
      const rates: number[] = [];
      while (rates.length < rounds)
        rates.push(await measure({ ...workload, bootstrap, client, topic }));
      const median = rates.toSorted((a, b) => a - b)[rounds >> 1] as number;
      cells.push(median.toLocaleString("en-US", { maximumSignificantDigits: 3 }));
    }
    printRow(cells);
  }
}

async function measure(job: Job): Promise<number> {
  const worker = join(import.meta.dirname, "worker.ts");
  const output = await run(process.execPath, [worker, JSON.stringify(job)]);
  return Number(output.trim().split("\n").at(-1));
}

/** Its native module is downloaded or compiled, which is not possible on every machine. */
async function installConfluent(): Promise<boolean> {
  const prefix = installDirectory("confluent-js");
  try {
    await run("npm", ["install", "--prefix", prefix, `${confluentPackage}@${confluentVersion}`]);
    loadConfluent();
    return true;
  } catch (error) {
    process.stdout.write(`SKIPPED: ${confluentPackage}: ${(error as Error).message}\n`);
    return false;
  }
}

function printRow(cells: readonly string[]): void {
  process.stdout.write(`| ${cells.join(" | ")} |\n`);
}
