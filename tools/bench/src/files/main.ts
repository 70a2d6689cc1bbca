// `npm run task bench:files`: measures `sordini produce FILE` and `sordini export`.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildStandalone } from "@sordini/release";
import { withCluster } from "../bench-cluster.ts";
import { parseFlags, scaleOf, UsageError } from "../options.ts";
import { inColumns } from "../table.ts";
import { measureConnect } from "./connect.ts";
import { measureCommands, type Result } from "./measure.ts";

const help = `Measures the built CLI as it loads and exports a million records, and ten million.
Needs Linux and 10 GB in TMPDIR. Kafka Connect needs Java, and Maven to download it once.

Usage: npm run task bench:files [-- options]

Options:
  --scale FACTOR  Multiply both numbers of records by FACTOR, at most 10 (default: 1)
  --no-connect    Leave out Kafka Connect's file sink
  -h, --help      Show this text

Prints a JSON line for each measurement on stdout, and then a table on stderr. Exits with 1 if a
command fails, or handles another number of records than it should.
`;

const recordsPerCpuSecondMin = 100_000;
/** The peaks of two runs of the same size differ by about this factor. */
const memoryRatioMax = 1.1;

try {
  const flags = parseFlags(process.argv.slice(2), {
    scale: { type: "string" },
    "no-connect": { type: "boolean" },
    help: { type: "boolean", short: "h" },
  });
  if (flags.help === true) process.stdout.write(help);
  else await run(Math.ceil(1e6 * scaleOf(flags.scale, false)), flags["no-connect"] !== true);
} catch (error) {
  process.stderr.write(`bench:files: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function run(records: number, hasConnect: boolean): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), "bench-files-"));
  process.once("exit", () => rmSync(root, { recursive: true, force: true, maxRetries: 3 }));
  await buildStandalone(join(root, "cli"), { hasSbom: false });
  const measure = (count: number, withConnect: boolean) =>
    withCluster(
      async ({ client, cluster }) => {
        const directory = mkdtempSync(join(root, "run-"));
        const cli = join(root, "cli/lib/sordini.js");
        const setup = { client, bootstrap: cluster.bootstrap, cli, directory, records: count };
        const results = await measureCommands(setup);
        const connect = withConnect ? await measureConnect(setup) : "--no-connect was given";
        if (typeof connect !== "string") results.push(connect);
        else if (count === records) process.stderr.write(`SKIPPED: Kafka Connect: ${connect}\n`);
        for (const result of results) process.stdout.write(`${JSON.stringify(result)}\n`);
        return results;
      },
      { brokers: 1 },
    );
  const first = await measure(records, hasConnect);
  process.stderr.write(`${tableOf(first, await measure(10 * records, false))}\n`);
}

function tableOf(results: readonly Result[], tenfold: readonly Result[]): string {
  const verdict = (isMet: boolean) => (isMet ? "met" : "MISSED");
  const lines = results.map(({ name, records, cpuSeconds, peakMb, outputMb }, index) => {
    const rate = records / cpuSeconds;
    const large = tenfold[index];
    return [
      name,
      cpuSeconds.toFixed(1),
      rate.toFixed(0),
      large === undefined ? "-" : verdict(rate >= recordsPerCpuSecondMin),
      outputMb?.toFixed(0) ?? "-",
      peakMb.toFixed(0),
      large?.peakMb.toFixed(0) ?? "-",
      large === undefined ? "-" : verdict(large.peakMb <= peakMb * memoryRatioMax),
    ];
  });
  const speed = ["CPU s", "records/CPU s", "target", "output MB"];
  const memory = ["peak MB", "with 10 times the records", "target"];
  return inColumns([[`${results[0]?.records} records`, ...speed, ...memory], ...lines]);
}
