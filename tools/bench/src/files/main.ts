// `npm run task bench:files`: measures `sordini produce FILE` and `sordini export`.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildStandalone } from "@sordini/release";
import { markdownTable } from "@sordini/sim/markdown-table";
import { withCluster } from "../bench-cluster.ts";
import { parseFlags, scaleOf, UsageError } from "../options.ts";
import { connectName, measureConnect } from "./connect.ts";
import { measureCommands, type Result, type Setup } from "./measure.ts";

const help = `Measures the built CLI as it loads and exports a million records. It repeats
one load and one export with ten million. Needs Linux, 6 GB in TMPDIR, and about five minutes.
Kafka Connect needs Java, and Maven to download it once.

Usage: npm run task bench:files [-- options]

Options:
  --scale FACTOR  Multiply both numbers of records by FACTOR, at most 10 (default: 1)
  --no-connect    Leave out Kafka Connect's file sink
  -h, --help      Show this text

Prints each measurement on stderr, and then a Markdown table on stdout. Exits with 1 if a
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
  const cli = join(root, "cli/lib/sordini.js");
  const measure = (count: number, use: (setup: Setup) => Promise<Result[]>) =>
    withCluster(
      ({ client, cluster: { bootstrap } }) =>
        use({ client, bootstrap, cli, directory: mkdtempSync(join(root, "run-")), records: count }),
      { brokers: 1 },
    );
  const results = await measure(records, async (setup) => {
    const own = await measureCommands(setup, "all");
    const connect = hasConnect ? await measureConnect(setup) : "--no-connect was given";
    if (typeof connect !== "string") return [...own, connect];
    process.stderr.write(`SKIPPED: Kafka Connect: ${connect}\n`);
    return own;
  });
  const tenfold = await measure(10 * records, (setup) => measureCommands(setup, "first"));
  process.stdout.write(`${tableOf(results, tenfold)}\n`);
}

function tableOf(results: readonly Result[], tenfold: readonly Result[]): string {
  const judged = (figure: number, isMet: boolean) => `${whole(figure)}${isMet ? "" : " (missed)"}`;
  const lines = [...results, ...tenfold].map(({ name, records, cpuSeconds, peakMb, outputMb }) => {
    const rate = records / cpuSeconds;
    const first = results.find((result) => result.name === name) as Result;
    return [
      name,
      whole(records),
      cpuSeconds.toFixed(1),
      judged(rate, rate >= recordsPerCpuSecondMin || name === connectName),
      judged(peakMb, peakMb <= first.peakMb * memoryRatioMax),
      outputMb === undefined ? "" : whole(outputMb),
    ];
  });
  const titles = ["Command", "Records", "CPU s", "Records per CPU s", "Peak MB", "Output MB"];
  return markdownTable([titles, ...lines]);
}

function whole(figure: number): string {
  return Math.round(figure).toLocaleString("en-US");
}
