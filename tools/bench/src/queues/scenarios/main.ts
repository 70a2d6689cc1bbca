// `npm run task bench:bullmq`: runs the same everyday scenarios on Sordini and on BullMQ.

import { spawnSync } from "node:child_process";
import { chooseByName, parseFlags, UsageError } from "../../options.ts";
import { bullmqVersion } from "../bullmq.ts";
import { ScenarioRun } from "./run.ts";
import { type Scenario, scenarios } from "./scenarios.ts";
import { type SystemName, systems } from "./systems.ts";
import { type Outcome, verdictOf } from "./verdict.ts";

const help = `Runs ten scenarios on three Sordini brokers and on BullMQ ${bullmqVersion}, in about
ten minutes. Downloads BullMQ, and needs redis-server. Prints a Markdown table, and exits with 1
if Sordini is worse in any scenario.

Usage: npm run task bench:bullmq [-- options]

Options:
  --only NAME  Run only this scenario; can be repeated
  -h, --help   Show this text

Scenarios:
${scenarios.map(({ name, title }) => `  ${name.padEnd(12)} ${title}`).join("\n")}
`;

try {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    help: { type: "boolean", short: "h" },
  });
  if (values.help === true) process.stdout.write(help);
  else await compare(chooseByName(scenarios, values.only ?? []));
} catch (error) {
  process.stderr.write(`bench:bullmq: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function compare(chosen: readonly Scenario[]): Promise<void> {
  if (spawnSync("redis-server", ["--version"]).status !== 0) {
    throw new Error("redis-server is not on the PATH. Install Redis.");
  }
  // The servers are ended by exit handlers, which a signal would not run.
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
  const printRow = (...cells: string[]) => process.stdout.write(`| ${cells.join(" | ")} |\n`);
  printRow("Scenario", "Sordini", "BullMQ", "Sordini is");
  printRow("---", "---", "---", "---");
  for (const scenario of chosen) {
    const { title, ideal } = scenario;
    const [ours, theirs] = await Promise.all([play(scenario, "sordini"), play(scenario, "bullmq")]);
    const verdict = verdictOf({ ours, theirs, ideal });
    printRow(title, describe(ours, ideal), describe(theirs, ideal), verdict);
    if (verdict === "WORSE") process.exitCode = 1;
  }
}

async function play(scenario: Scenario, system: SystemName): Promise<Outcome> {
  await using servers = await systems[system].start();
  await using run = new ScenarioRun(system, servers);
  await scenario.play(run);
  return await run.finish();
}

function describe({ starts, dead, succeeded }: Outcome, ideal: Outcome): string {
  const missing = ideal.succeeded + ideal.dead - succeeded - dead;
  const counts = `${starts.toLocaleString("en")} starts, ${dead} dead`;
  return missing > 0 ? `${counts}, ${missing} missing` : counts;
}
