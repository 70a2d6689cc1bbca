// The entry point of `npm run task sim:scale`.

import { UsageError, wholeNumber } from "@sordini/toolkit/flags";
import { type ClusterSize, topicPartitions } from "./scale/large-cluster.ts";
import { measureScenarios } from "./scale/scenarios.ts";
import { type Row, tableOf } from "./scale/table.ts";

/**
 * The first two sizes both have 3,000 replicas per broker, so a broker failure changes the same
 * number of partitions in each.
 */
const defaultSizes = ["10x10000", "30x30000", "100x10000"];

const help = `Usage: npm run task sim:scale -- [BROKERSxPARTITIONS]...

Simulates a cluster of each size, and prints the work that a metadata change, a broker failure
and a controller failover cause. The default sizes are ${defaultSizes.join(", ")}.
They take two minutes of CPU. 100x100000 needs ten minutes and 5 GB of memory.

Each scenario includes ten virtual seconds of heartbeats, so compare it with "idle". Records are
the committed metadata records. Visits are the partitions and map entries read from a metadata
image. KB is the metadata that brokers receive. Log sizes counts the logs in the first disk report
of each new session. The counts are the same in every run, and CPU times include the simulator.
`;

try {
  await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`sim:scale: ${error.message}\n`);
  process.exitCode = 2;
}

async function main(args: readonly string[]): Promise<void> {
  if (args.includes("--help")) {
    process.stdout.write(help);
    return;
  }
  const rows: Row[] = [];
  for (const size of (args.length > 0 ? args : defaultSizes).map(parseSize)) {
    process.stderr.write(`Simulating ${size.brokers} brokers with ${size.partitions} partitions\n`);
    for (const measurement of await measureScenarios(size)) rows.push({ ...measurement, size });
  }
  process.stdout.write(tableOf(rows));
}

function parseSize(text: string): ClusterSize {
  const [, brokers, partitions] = /^(\d+)x(\d+)$/.exec(text) ?? [];
  if (brokers === undefined || partitions === undefined) {
    throw new UsageError(`${text}: expected brokers and partitions, such as 10x10000`);
  }
  if (Number(partitions) % topicPartitions !== 0) {
    throw new UsageError(`${text}: expected a multiple of ${topicPartitions} partitions`);
  }
  const partitionRule = { option: "partitions", min: topicPartitions, max: 1_000_000 };
  return {
    // The simulator's controllers have the ids from 101 on.
    brokers: wholeNumber(brokers, { option: "brokers", min: 3, max: 100 }),
    partitions: wholeNumber(partitions, partitionRule),
  };
}
