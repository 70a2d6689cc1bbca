// `npm run compat`: runs unmodified Kafka clients and tools against real clusters.

import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { MissingRuntimeError } from "@sordini/toolkit/install";
import { type ClientUnderTest } from "./adapter.ts";
import { clients } from "./clients/clients.ts";
import { checks, runChecks, type Result } from "./checks/run-checks.ts";
import { Clusters } from "./clusters.ts";
import { knownFailures } from "./known-failures.ts";
import { compatibilityPage } from "./page/compatibility-page.ts";
import { programs } from "./programs.ts";
import { checkNames, type ClientReport, storeResults } from "./results.ts";
import { runSecurityChecks, securityChecks } from "./security/checks.ts";

const names = [...clients, ...programs].map(({ name }) => name);
const help = `Runs unmodified Kafka clients against a real cluster and writes docs/compatibility.md.

Usage: npm run compat -- [options]

  --client NAME   Run only this client (repeatable): ${names.join(", ")}
  --check TEXT    Run only the checks whose name contains TEXT, such as Security
  --help          Show this text

Checks that do not run keep their previous results in tools/compat/results.json.
`;

const { values } = parseArgs({
  options: {
    client: { type: "string", multiple: true },
    check: { type: "string" },
    help: { type: "boolean" },
  },
});
if (values.help) process.stdout.write(help);
else process.exitCode = Math.max(await main(), runDocumentation());

/** A full run also tests the documentation's examples, because some need Python or containers. */
function runDocumentation(): number {
  if (Object.keys(values).length > 0) return 0;
  return spawnSync("npm", ["run", "task", "docs:examples"], { stdio: "inherit" }).status ?? 1;
}

async function main(): Promise<number> {
  const { client: only, check = "" } = values;
  const chosen = clients.filter(({ name }) => only === undefined || only.includes(name));
  const isFullRun = only === undefined && check === "";
  const chosenPrograms = programs.filter(({ name }) => isFullRun || only?.includes(name));
  const isChosen = (name: string): boolean => name.includes(check);
  if (chosen.length + chosenPrograms.length === 0 || !checkNames.some(isChosen)) {
    process.stderr.write(help);
    return 2;
  }
  await using clusters = new Clusters();
  const reports: ClientReport[] = [];
  for (const client of chosen) {
    const report = await orSkipped(client.name, () => runClient(client, clusters, isChosen));
    if (report !== null) reports.push(report);
  }
  for (const each of chosenPrograms) {
    const { name, version } = each;
    print(`${name} ${version}`);
    const results = await orSkipped(name, () => each.run(clusters, printResult));
    if (results !== null) reports.push({ name, version, results });
  }
  const page = compatibilityPage(storeResults(reports));
  writeFileSync(join(import.meta.dirname, "..", "..", "..", "docs", "compatibility.md"), page);
  return unexpectedOutcomes(reports).length === 0 ? 0 : 1;
}

async function runClient(
  client: ClientUnderTest,
  clusters: Clusters,
  isChosen: (check: string) => boolean,
): Promise<ClientReport> {
  const prepared = await client.prepare();
  print(`${client.name} ${prepared.version}`);
  const options = { client, prepared, onResult: printResult };
  const results: Result[] = [];
  const inPlaintext = checks.filter(({ name }) => isChosen(name));
  if (inPlaintext.length > 0) {
    const cluster = await clusters.plaintext();
    results.push(...(await runChecks({ ...options, cluster, checks: inPlaintext })));
  }
  const secured = securityChecks.filter(({ name }) => isChosen(name));
  if (secured.length > 0) {
    const cluster = await orSkipped("the security checks", () => clusters.secure());
    if (cluster)
      results.push(...(await runSecurityChecks({ ...options, cluster, checks: secured })));
  }
  return { name: client.name, version: prepared.version, results };
}

/** Runs `work`. If a runtime is missing, prints that the client is skipped and returns null. */
async function orSkipped<T>(name: string, work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof MissingRuntimeError)) throw error;
    print(`SKIPPED ${name}: ${error.message}`);
    return null;
  }
}

function printResult({ outcome, check, reason }: Result): void {
  print(`  ${outcome}: ${check}${reason === null ? "" : `: ${reason}`}`);
}

/** Prints and returns the unexpected failures, and the known failures that now pass. */
function unexpectedOutcomes(reports: readonly ClientReport[]): readonly string[] {
  const messages = reports.flatMap(({ name, results }) =>
    results.flatMap(({ check, outcome }) => {
      const isKnown = knownFailures.some((each) => each.client === name && each.check === check);
      if (isKnown === (outcome === "failed")) return [];
      const what = isKnown ? "no longer fails; remove it from known-failures.ts" : "failed";
      return [`${name}, ${check}: ${what}`];
    }),
  );
  for (const message of messages) print(message);
  return messages;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
