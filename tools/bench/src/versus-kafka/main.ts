// `npm run bench:kafka`: measures Apache Kafka and Sordini alternately, and reports the ratios.

import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { kafkaVersion } from "@sordini/compat/java";
import { calibrate } from "../calibration.ts";
import { UsageError } from "../options.ts";
import { chartOf } from "./chart.ts";
import { measure } from "./measure.ts";
import { help, type Options, outputDirectory, parseOptions } from "./options.ts";
import { describePlan, type Plan, planOf, systemsOf } from "./plan.ts";
import { checkMachine, findMissingPrograms, prepareBefore, versionOf } from "./prerequisites.ts";
import {
  checkMergeable,
  type Invocation,
  type Machine,
  merge,
  noResults,
  readResults,
  type Results,
  type Run,
  type WarmUp,
  writeResults,
} from "./results.ts";
import { reportOf } from "./tables.ts";

// The clusters remove their processes and data when this process exits.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));

try {
  await main(parseOptions(process.argv.slice(2)));
} catch (error) {
  log(`bench:kafka: ${(error as Error).message}`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function main(options: Options): Promise<void> {
  if (options.action === "help") {
    process.stdout.write(help);
    return;
  }
  if (options.action === "report") {
    report(readResults(options.resultsFile as string), options);
    return;
  }
  const plan = planOf(options, findMissingPrograms());
  plan.skipped.forEach((sentence) => log(sentence));
  if (plan.steps.length === 0)
    throw new Error("None of the selected workloads and variants can run");
  log(describePlan(plan, options));
  if (options.action === "plan") return;
  report(await measureAndSave(plan, options), options);
  // The notices about skipped parts are repeated, because they have scrolled out of view by now.
  plan.skipped.forEach((sentence) => log(sentence));
}

/** Saves the results after every run, so that an interrupted command loses only its last run. */
async function measureAndSave({ steps }: Plan, options: Options): Promise<Results> {
  const { settings } = options;
  const startedAt = new Date().toISOString();
  const defaultFile = join(outputDirectory, `kafka-${startedAt.replace(/\W/g, "")}.json`);
  const file = options.resultsFile ?? defaultFile;
  const earlier = existsSync(file) ? readResults(file) : noResults;
  checkMergeable(earlier, settings);
  checkMachine(settings);
  using before = options.before === undefined ? null : await prepareBefore(options.before);
  const known = {
    kafka: kafkaVersion,
    sordini: versionOf(import.meta.dirname),
    before: before?.version,
  };
  const versions = Object.fromEntries(systemsOf(steps).map((system) => [system, known[system]]));
  const machine = await describeMachine();
  const runs: Run[] = [];
  const warmUps: WarmUp[] = [];
  const invocation: Invocation = { startedAt, machine, settings, versions, warmUps, runs };
  const total = options.runs * steps.flatMap(({ variants }) => variants).length;
  log(`Saving the results in ${file}`);
  await measure(steps, {
    runs: options.runs,
    settings,
    usesTls: settings.usesTls,
    beforeProgram: before?.program,
    onProgress: log,
    onWarmUp: (warmUp) => warmUps.push(warmUp),
    onRun(run) {
      runs.push(run);
      writeResults(file, merge(earlier, invocation));
      const seconds = Math.round(performance.now() / 1000);
      const figures = Object.entries(run.metrics).map((entry) => entry.join("="));
      const name = `${run.workload}, ${run.variant}`;
      log(`[${runs.length}/${total}, ${seconds} s] ${name}: ${figures.join(" ")}`);
    },
  });
  return merge(earlier, invocation);
}

async function describeMachine(): Promise<Machine> {
  const { cpus, cpuModel, node, loopbackMbPerS, diskSyncP50Ms } = await calibrate();
  return { cpus, cpuModel, node, loopbackMbPerS, diskSyncP50Ms };
}

function report(results: Results, { chartFile }: Options): void {
  process.stdout.write(`${reportOf(results)}\n`);
  const chart = chartOf(results);
  if (chart === null) {
    log("No chart was drawn, because no workload has results of both Kafka and Sordini");
    return;
  }
  mkdirSync(dirname(chartFile), { recursive: true });
  writeFileSync(chartFile, chart);
  log(`The chart is in ${chartFile}`);
}

function log(message: string): void {
  process.stderr.write(`${message}\n`);
}
