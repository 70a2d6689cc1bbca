// `npm run task compat:schemas`: Sordini's schema registry with the SDK and four other clients.

import assert from "node:assert/strict";
import { parseArgs } from "node:util";
import { MissingRuntimeError } from "@sordini/toolkit/install";
import type { AdapterProcess } from "../clients/stdio-adapter.ts";
import type { SchemaAdapter } from "./adapter.ts";
import { javaSerdes, startConfluentJava } from "./clients/confluent-java.ts";
import { confluentJavascript } from "./clients/confluent-javascript.ts";
import { confluentPython } from "./clients/confluent-python.ts";
import { kafkajs } from "./clients/kafkajs.ts";
import { sordini } from "./clients/sordini.ts";
import { checkPlaintextCluster, checkSecureCluster } from "./clusters.ts";
import { print, Report } from "./report.ts";
import { verdictRows } from "./verdict-table.ts";

const clients = [sordini, kafkajs, confluentJavascript, confluentPython];
const names = [...clients.map(({ name }) => name), "confluent-java"];

const help = `Lets each client of the schema registry read what each client has written, in Avro,
JSON Schema and Protobuf, and checks their administrative calls and their logins.

Usage: npm run task compat:schemas -- [options]

  --client NAME   Use only this client. You can repeat the option.
                  ${names.join(", ")}
  --help          Show this text

A client whose runtime is missing is reported as skipped. Exits with 1 if a check failed or no
client could run, and with 2 if an option is invalid.`;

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
  const report = new Report();
  const adapters = new Map<string, SchemaAdapter>();
  await using cleanup = new AsyncDisposableStack();
  for (const client of clients.filter(({ name }) => command.client.includes(name))) {
    try {
      const adapter = await client.open();
      cleanup.defer(() => adapter.close?.());
      adapters.set(client.name, adapter);
    } catch (error) {
      if (!(error instanceof MissingRuntimeError)) throw error;
      report.skip(client.name, error.message);
    }
  }
  const java = command.client.includes("confluent-java") ? await openJava(report) : null;
  cleanup.defer(() => java?.close());
  if (adapters.size === 0 && java === null) return 1;
  if (java !== null) await report.check("the recorded verdicts", () => checkVerdicts(java));
  await checkPlaintextCluster({ adapters, report }, java === null ? [] : javaSerdes(java));
  if (adapters.size > 0) await checkSecureCluster({ adapters, report });
  const totals = Object.entries(report.counts).filter(([, count]) => count > 0);
  print(`\n${totals.map(([outcome, count]) => `${count} ${outcome}`).join(", ")}`);
  return report.counts.FAILED === 0 ? 0 : 1;
}

async function openJava(report: Report): Promise<AdapterProcess | null> {
  try {
    return await startConfluentJava();
  } catch (error) {
    if (!(error instanceof MissingRuntimeError)) throw error;
    report.skip("confluent-java", error.message);
    return null;
  }
}

async function checkVerdicts(java: AdapterProcess): Promise<void> {
  for (const row of verdictRows) {
    const verdict = await java.invoke("verdict", row);
    assert.equal(verdict, row.confluent, `Confluent says ${String(verdict)}: ${row.text}`);
  }
}

function parseCommand() {
  const { values } = parseArgs({
    options: {
      client: { type: "string", multiple: true, default: names },
      help: { type: "boolean", default: false },
    },
  });
  const unknown = values.client.find((name) => !names.includes(name));
  if (unknown === undefined) return values;
  throw new Error(`--client ${unknown}: expected one of ${names.join(", ")}`);
}
