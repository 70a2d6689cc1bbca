// `npm run bench`. options.ts defines the options, and catalog.ts lists the rows.

import { existsSync, statfsSync } from "node:fs";
import { availableParallelism, cpus, tmpdir } from "node:os";
import { installDirectory } from "@sordini/toolkit/install";
import { figureTable } from "@sordini/toolkit/markdown-table";
import { catalog } from "./catalog.ts";
import { missingOf } from "./measuring/needs.ts";
import { differenceOf, readResults, type Results, writeResults } from "./measuring/results.ts";
import { log, ownSide, type Row } from "./measuring/row.ts";
import { help, type Options, parseOptions, selectRows, UsageError } from "./options.ts";
import { describeConditions, describeRound, exceededLimitsOf, reportOf } from "./report/tables.ts";
import { expectedSeconds, type Ledger, measureRounds, messageOf, type Plan } from "./rounds.ts";
import { kafka, type System } from "./systems/clusters.ts";
import { findVersion, ownVersion } from "./systems/versions.ts";

const freeGbMin = 15;

// Servers and clients are ended by exit handlers, which a signal would not run.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
process.setMaxListeners(100);
// With this cache, a child does not load the type stripper, which would count as its memory.
process.env["NODE_COMPILE_CACHE"] ||= installDirectory("bench-compile-cache");

try {
  process.exitCode = await main(parseOptions(process.argv.slice(2)));
} catch (error) {
  process.stderr.write(`bench: ${messageOf(error)}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function main(options: Options): Promise<number> {
  if (options.action === "help") return print(help.trimEnd());
  const selected = selectRows(catalog, options.names);
  if (options.action === "list") {
    const lines = selected.map(({ name, groups, title }) => [name, groups.join(" "), title]);
    return print(figureTable(["Row", "Groups", "Title"], lines));
  }
  if (options.action === "report") {
    return report(selected, readResults(options.resultsFile as string));
  }
  const { settings, roundsMax } = options;
  const skipped = selected.flatMap((row) => {
    const missing = missingOf(row.needs).join(", and ");
    return missing === "" ? [] : [{ row, notice: `SKIPPED: ${row.name} needs ${missing}.` }];
  });
  for (const { notice } of skipped) log(notice);
  const rows = selected.filter((row) => !skipped.some((each) => each.row === row));
  if (rows.length === 0) throw new Error("None of the selected rows can run");
  const plan = { rows, systems: await systemsOf(options), settings, roundsMax };
  const ledger = openLedger(plan, options);
  log(`Rows: ${rows.map(({ name }) => name).join(" ")}`);
  log(`Expected duration on two cores: up to ${Math.ceil(expectedSeconds(plan, ledger) / 60)} min`);
  if (options.action === "plan") return 0;
  checkMachine(settings.scale);
  log(`Saving the results in ${ledger.file}`);
  const failed = await measureRounds(plan, ledger);
  const code = report(rows, ledger.results());
  // These notices are repeated, because they have scrolled out of view by now.
  for (const { notice } of skipped) log(notice);
  for (const { name } of failed) log(`FAILED: ${name}. Continue with --results ${ledger.file}`);
  return failed.length > 0 ? 1 : code;
}

async function systemsOf({ beside }: Options): Promise<readonly System[]> {
  const isBuilt = beside.every((name) => name === "kafka");
  const systems: System[] = [ownVersion(ownSide, { isBuilt })];
  for (const name of beside) {
    const system = name === "kafka" ? kafka : await findVersion(name);
    if (system === null) {
      throw new UsageError(`--beside ${name}: expected kafka, a commit, or a checkout's directory`);
    }
    const [missing] = system === kafka ? missingOf(["java"]) : [];
    if (missing !== undefined) throw new Error(`--beside kafka needs ${missing}`);
    systems.push(system);
  }
  return systems;
}

/** Continues the results file if it exists, and saves it after each row. */
function openLedger({ rows, systems, settings }: Plan, options: Options) {
  const now = new Date().toISOString();
  const file = options.resultsFile ?? `.sordini/bench/${now.replaceAll(/\W/g, "")}.json`;
  const cpuModel = cpus()[0]?.model ?? "unknown";
  const machine = { cores: availableParallelism(), cpuModel, node: process.version };
  const versions = Object.fromEntries(systems.map(({ side, version }) => [side, version]));
  const empty = { date: now.slice(0, 10), machine, settings, versions, peers: {}, rows: {} };
  let results: Results = existsSync(file) ? readResults(file) : empty;
  if (options.again) {
    const isKept = ([saved]: [string, unknown]) => !rows.some(({ name }) => name === saved);
    const kept = Object.entries(results.rows).filter(isKept);
    results = kept.length === 0 ? empty : { ...results, rows: Object.fromEntries(kept) };
  }
  const difference = differenceOf(results, empty);
  if (difference !== null) {
    throw new UsageError(`Cannot continue ${file}: ${difference}. Delete it, or name another.`);
  }
  const roundsOf: Ledger["roundsOf"] = ({ name }) => results.rows[name] ?? [];
  const add: Ledger["add"] = (row, round) => {
    const measured = Object.entries(row.peers ?? {}).filter(([side]) => side in round);
    const peers = { ...results.peers, ...Object.fromEntries(measured) };
    results = {
      ...results,
      peers,
      rows: { ...results.rows, [row.name]: [...roundsOf(row), round] },
    };
    writeResults(file, results);
    log(describeRound(row, round));
  };
  return { file, roundsOf, add, results: () => results };
}

function checkMachine(scale: number): void {
  if (process.platform !== "linux") {
    throw new Error("Measuring needs Linux, for /proc and for evicting files from the page cache");
  }
  const { bavail, bsize } = statfsSync(tmpdir());
  const [freeGb, neededGb] = [(bavail * bsize) / 1e9, Math.max(3, freeGbMin * scale)];
  if (freeGb >= neededGb) return;
  throw new Error(`${tmpdir()} needs ${neededGb} GB of free space. Set TMPDIR to another disk.`);
}

function report(rows: readonly Row[], results: Results): number {
  print(`${reportOf(rows, results)}\n\n${describeConditions(results)}`);
  const exceeded = exceededLimitsOf(rows, results);
  for (const sentence of exceeded) log(`FAILED: ${sentence}`);
  return exceeded.length > 0 ? 1 : 0;
}

function print(text: string): number {
  process.stdout.write(`${text}\n`);
  return 0;
}
