// `npm run task bench:store`: measures uploads, remote reads and moves against SeaweedFS.

import "../tune-client.ts";
import { startSeaweedForCommand } from "@sordini/chaos/seaweedfs";
import { parseFlags, scaleOf, UsageError } from "../options.ts";
import { BackgroundLoadMeter } from "../processes.ts";
import { mebibyte } from "./fill.ts";
import { measureTiering } from "./tiering.ts";
import { measureUploads } from "./uploads.ts";

const help = `Measures the cost of uploads, and the reads, memory and moves of a tiered partition.
It needs Linux, SeaweedFS's weed on PATH, and 12 GB of temporary disk space.

Usage: npm run task bench:store [-- options]

Options:
  --only PART     Measure only "uploads" or "tiering"
  --scale FACTOR  Multiply the amounts of data by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text
`;

/** Two results that should be equal may differ by this factor, because of noise. */
const sameRatioMax = 1.25;

try {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  if (![undefined, "uploads", "tiering"].includes(values.only)) {
    throw new UsageError(`--only ${values.only}: expected uploads or tiering`);
  }
  if (values.help === true) {
    process.stdout.write(help);
  } else {
    const background = new BackgroundLoadMeter();
    await measure(values.only, Math.ceil(384 * scaleOf(values.scale, false)) * mebibyte);
    process.stdout.write(`\nOther programs used ${background.cores()} cores.\n`);
  }
} catch (error) {
  process.stderr.write(`bench:store: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function measure(only: string | undefined, bytes: number): Promise<void> {
  await using seaweed = await startSeaweedForCommand();
  process.stdout.write("| Measurement | A | B | B / A | Target |\n|---|--:|--:|--:|---|\n");
  if (only !== "tiering") {
    const { without, withUploads } = await measureUploads(seaweed.urlOf("uploads"), bytes);
    printRow("Broker CPU s/GB: without (A) and with uploads (B)", [without, withUploads], 1.2);
  }
  if (only === "uploads") return;
  const { small, large, ...rates } = await measureTiering(seaweed.urlOf("tiers"), bytes, 4 * bytes);
  const read = "(A), and a remote read (B)";
  printRow(`MB/s: one download at a time ${read}`, [rates.serialRate, large.readRate], 0.7);
  printRow(`MB/s: four downloads at a time ${read}`, [rates.parallelRate, large.readRate], 0.7);
  const [a, b] = [small, large].map(({ remoteBytes }) => (remoteBytes / 1e9).toFixed(1));
  const sizes = `${a} GB (A) and ${b} GB (B) remote`;
  printRow(`Leader's live memory, MB: ${sizes}`, [small.liveMb, large.liveMb], sameRatioMax);
  printRow(`Leader's peak RSS, MB: ${sizes}`, [small.peakMb, large.peakMb], sameRatioMax);
  printRow(`Time of a move, ms: ${sizes}`, [small.moveMs, large.moveMs], sameRatioMax);
}

/** A target above 1 is an upper limit for the ratio, and any other a lower limit. */
function printRow(title: string, [a, b]: readonly [number, number], target: number): void {
  const isMet = target > 1 ? b / a <= target : b / a >= target;
  const verdict = `${target > 1 ? "at most" : "at least"} ${target}: ${isMet ? "met" : "missed"}`;
  const numbers = [a, b, b / a].map((value) => value.toFixed(value < 100 ? 2 : 0));
  process.stdout.write(`| ${[title, ...numbers, verdict].join(" | ")} |\n`);
}
