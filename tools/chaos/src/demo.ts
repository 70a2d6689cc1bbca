// The entry point of `npm run demo`.

import { parseArgs } from "node:util";
import { type DemoReport, runDemo } from "./demo-run.ts";
import type { DemoTransactionsReport } from "./demo-transactions.ts";
import { rowsOfVerdict } from "./groups/groups-report.ts";
import { LiveView } from "./live-view.ts";

const help = `Produces 20,000 flights to a three-node cluster, half with the Sordini SDK and
half with kafkajs, and kills a partition leader during each half. Then checks every record, and
reads the topic with a consumer group while a consumer and the group coordinator are killed.
Finally, adds up the miles of each airport in transactions while a worker is killed.

Usage: npm run demo [-- --json]

  --json      Print the results as one JSON object on the last line of stdout
  -h, --help  Print this help

Exits with 0 if every flight was read back unchanged and the totals are exact, and with 1 otherwise.
`;

const violationsShownMax = 20;

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  const values = parse(args);
  if (values === null) return 2;
  if (values.help === true) {
    process.stdout.write(help);
    return 0;
  }
  try {
    const report = await runDemo(new LiveView(process.stdout));
    process.stdout.write(`${describe(report)}\n`);
    if (values.json === true) process.stdout.write(`${JSON.stringify(report)}\n`);
    return report.violations.length === 0 ? 0 : 1;
  } catch (error) {
    process.stderr.write(`demo: ${(error as Error).message}\n`);
    return 1;
  }
}

function parse(args: readonly string[]) {
  try {
    const options = { json: { type: "boolean" }, help: { type: "boolean", short: "h" } } as const;
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    process.stderr.write(`demo: ${(error as Error).message}\n\n${help}`);
    return null;
  }
}

function describe(report: DemoReport): string {
  const { violations, transactions } = report;
  const row = (name: string, value: number | string): string => `  ${name.padEnd(14)}${value}`;
  const hasPassed = violations.length === 0;
  return [
    "",
    "Results",
    row("acknowledged", `${report.acknowledged} of ${report.flights} flights`),
    row("read", report.read),
    row("lost", report.lost),
    row("reordered", report.reordered),
    row("duplicated", String(report.duplicated)),
    row("corrupted", report.different),
    row("startup", `${report.startMs} ms until the first acknowledgement`),
    ...report.failovers.map(({ client, ms }) => row("failover", `${ms} ms with ${client}`)),
    ...rowsOfVerdict(report.group).map(([name, value]) => row(name, value)),
    row("takeover", `${report.group.takeoverMs} ms`),
    row("totals", describeTotals(transactions)),
    "",
    hasPassed
      ? "Passed: every flight was stored exactly once, unchanged and in order, and was consumed."
      : "Failed: these guarantees were violated:",
    ...violations.slice(0, violationsShownMax).map((text) => `  ${text}`),
    ...(violations.length > violationsShownMax
      ? [`  and ${violations.length - violationsShownMax} more`]
      : []),
  ].join("\n");
}

function describeTotals({ miles, flights, airports, violations }: DemoTransactionsReport): string {
  const verdict = violations.length === 0 ? "exact" : `wrong for ${violations.length}`;
  return `${miles} miles in ${flights} flights from ${airports} airports: ${verdict}`;
}
