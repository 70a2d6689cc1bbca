// `npm run compat`: Kafka's own clients, unmodified, against three real brokers.

import { spawnSync } from "node:child_process";
import { parseArgs } from "node:util";
import { startCluster } from "@sordini/testing";
import { MissingRuntimeError } from "./adapter.ts";
import { clients } from "./clients/clients.ts";
import { brokerSettings, checks, examine, type Result } from "./checks/run-checks.ts";
import { knownFailures } from "./known-failures.ts";
import { programs } from "./programs.ts";
import { type ClientReport, record } from "./results.ts";

const help = `Runs unmodified Kafka clients against a real cluster and writes docs/compatibility.md.

Usage: npm run compat -- [options]

  --client NAME   only this one: ${[...clients, ...programs].map(({ name }) => name).join(", ")}
  --check TEXT    only checks whose name has this text
  --help

What was not asked this time stays as it was.
`;

const { values } = parseArgs({
  options: {
    client: { type: "string" },
    check: { type: "string" },
    help: { type: "boolean" },
  },
});
if (values.help) process.stdout.write(help);
else process.exitCode = Math.max(await main(), runDocumentation());

/** A full run includes the documentation's code blocks: some need Python or containers. */
function runDocumentation(): number {
  if (Object.keys(values).length > 0) return 0;
  return spawnSync("npm", ["run", "docs:examples"], { stdio: "inherit" }).status ?? 1;
}

async function main(): Promise<number> {
  const { client: only, check = "" } = values;
  const chosen = clients.filter(({ name }) => only === undefined || name === only);
  const isWhole = only === undefined && check === "";
  const chosenPrograms = programs.filter(({ name }) => isWhole || name === only);
  const asked = checks.filter(({ name }) => name.includes(check));
  if (chosen.length + chosenPrograms.length === 0 || asked.length === 0) {
    process.stderr.write(help);
    return 2;
  }
  await using cluster = await startCluster({ brokers: 3, settings: brokerSettings });
  const reports: ClientReport[] = [];
  for (const client of chosen) {
    const report = await orSkipped(client.name, async () => {
      const prepared = await client.prepare();
      print(`${client.name} ${prepared.version}`);
      return {
         name: client.name, version: prepared.version,
        results: await examine({ client, prepared, cluster, checks: asked, onResult: printResult }),
      };
    });
    if (report !== null) reports.push(report);
  }
  for (const each of chosenPrograms) {
    const { name, version } = each;
    print(`${name} ${version}`);
    const results = await orSkipped(name, () => each.examine(cluster.bootstrap, printResult));
    if (results !== null) reports.push({ name, version, results });
  }
  record(reports);
  return surprisesIn(reports).length === 0 ? 0 : 1;
}

/** Null, and said aloud, where a runtime is missing. */
async function orSkipped<T>(name: string, work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof MissingRuntimeError)) throw error;
    print(`SKIPPED ${name}: ${error.message}`);
    return null;
  }
}

function printResult({ outcome, check, why }: Result): void {
  print(`  ${outcome}: ${check}${why === null ? "" : `: ${why}`}`);
}

/** Failures that are not known, and known ones that are gone. */
function surprisesIn(reports: readonly ClientReport[]): readonly string[] {
  const surprises = reports.flatMap(({ name, results }) =>
    results.flatMap(({ check, outcome }) => {
      const isKnown = knownFailures.some((each) => each.client === name && each.check === check);
      if (isKnown === (outcome === "failed")) return [];
      const what = isKnown ? "passes now: take it from the known failures" : "failed";
      return [`${name}, ${check}: ${what}`];
    }),
  );
  for (const surprise of surprises) print(surprise);
  return surprises;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
