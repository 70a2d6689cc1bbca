// `npm run task compat:exactly-once`: consume-process-produce while brokers and workers are killed.

import { parseArgs } from "node:util";
import { UsageError, wholeNumber } from "@sordini/toolkit/flags";
import { MissingRuntimeError } from "@sordini/toolkit/install";
import { targets } from "./killer.ts";
import { type ExactlyOnceOptions, type ExactlyOnceReport, runExactlyOnce } from "./run.ts";
import { type WorkerProgram, workerPrograms } from "./workers.ts";

const names = workerPrograms.map(({ name }) => name).join(", ");
const help = `Copies a topic in transactions while workers, coordinators and brokers are killed with
SIGKILL, and checks that the output equals the input.

Usage: npm run task compat:exactly-once -- [options]

  --client NAME   Run only this client: ${names}
  --kills N       Number of kills for each client (default: 30)
  --seed S        Seed for all random choices (default: random; the seed is printed)
  --help          Show this text

A client whose runtime is missing is reported as skipped. Exits with 1 if a check failed or no
client could run, and with 2 if an option is invalid.`;

type Outcome = "passed" | "FAILED" | "SKIPPED";

process.exitCode = await main();

async function main(): Promise<number> {
  let command: ReturnType<typeof parseCommand>;
  try {
    command = parseCommand();
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${help}\n`);
    return 2;
  }
  if (command.help) {
    print(help);
    return 0;
  }
  const outcomes = new Map<string, Outcome>();
  for (const program of command.programs) {
    outcomes.set(program.name, await runClient(program, command.options));
  }
  for (const [name, outcome] of outcomes) print(`${outcome}: ${name}`);
  const found = new Set(outcomes.values());
  return found.has("passed") && !found.has("FAILED") ? 0 : 1;
}

function parseCommand() {
  const { values } = parseArgs({
    options: {
      client: { type: "string" },
      kills: { type: "string", default: "30" },
      seed: { type: "string", default: String(Math.floor(Math.random() * 2 ** 32)) },
      help: { type: "boolean", default: false },
    },
  });
  const { client } = values;
  const programs = workerPrograms.filter(({ name }) => client === undefined || name === client);
  if (programs.length === 0) throw new UsageError(`--client ${client}: expected one of ${names}`);
  const options = {
    kills: wholeNumber(values.kills, { option: "--kills", min: 1, max: 1000 }),
    seed: wholeNumber(values.seed, { option: "--seed", min: 0, max: 2 ** 48 }),
    log: print,
  };
  return { programs, options, help: values.help };
}

async function runClient(program: WorkerProgram, options: ExactlyOnceOptions): Promise<Outcome> {
  print(program.name);
  try {
    const report = await runExactlyOnce(program, options);
    printReport(report);
    return report.violations.length === 0 ? "passed" : "FAILED";
  } catch (error) {
    const outcome = error instanceof MissingRuntimeError ? "SKIPPED" : "FAILED";
    print(`${outcome} ${program.name}: ${(error as Error).message}\n`);
    return outcome;
  }
}

function printReport(report: ExactlyOnceReport): void {
  const { kills, violations } = report;
  const counts = targets.map((target) => {
    return `${kills.filter((each) => each === target).length} ${target}`;
  });
  print(`  kills         ${kills.length} (${counts.join(", ")})`);
  print(`  input         ${report.inputs} records`);
  print(`  output        ${report.outputs} committed, ${report.abortedOutputs} aborted`);
  print(`  worker exits  ${report.workerExits} without a kill`);
  for (const violation of violations) print(`  FAILED: ${violation}`);
  if (violations.length === 0) print("  The output equals the input, which is fully committed.");
  print("");
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
