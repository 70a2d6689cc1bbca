// `npm run bench`. options.ts defines the options, and catalog.ts lists the benchmarks.

import "./tune-client.ts";
import { type Calibration, calibrate, describeCalibration } from "./calibration.ts";
import { benchmarks } from "./catalog.ts";
import { chooseByName, help, parseBenchOptions, UsageError } from "./options.ts";
import { type Benchmark, isMet, measureRow, type Row } from "./row.ts";
import { detailsOf, targetsOf, tableOf } from "./table.ts";

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  try {
    const options = parseBenchOptions(args);
    const chosen = chooseByName(benchmarks, options.only);
    if (options.help || options.list) {
      print(options.help ? help : chosen.map(({ name }) => name).join("\n"));
      return 0;
    }
    const calibration = await calibrate();
    const rows = await measureAll(chosen, options.scale);
    const isInteractive = process.stdout.isTTY && !options.json;
    const tables = [
      tableOf(rows),
      detailsOf(rows),
      targetsOf(rows),
      describeCalibration(calibration),
    ];
    const report = `${tables.filter((table) => table !== "").join("\n")}\n`;
    (isInteractive ? process.stdout : process.stderr).write(report);
    if (options.json) print(JSON.stringify({ rows, calibration } satisfies Result));
    const strict = rows.flatMap(({ targets = [] }) => targets.filter(({ isStrict }) => isStrict));
    return rows.length === chosen.length && strict.every(isMet) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`bench: ${error.message}\n`);
    process.stderr.write("`npm run bench -- --help` lists the options.\n");
    return 2;
  }
}

interface Result {
  readonly rows: readonly Row[];
  readonly calibration: Calibration;
}

/**
 * Runs the benchmarks in order. One that fails is reported on stderr and left out of the result.
 */
async function measureAll(chosen: readonly Benchmark[], scale: number): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const { name, run } of chosen) {
    try {
      const row = await measureRow(name, () => run(scale));
      rows.push(row);
      print(JSON.stringify(row));
    } catch (error) {
      process.stderr.write(`bench: ${name}: ${(error as Error).message}\n`);
    }
  }
  return rows;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
