// The entry point of `npm run demo`.

import { rowsOfVerdict } from "../workloads/groups/checkers.ts";
import { runDemoCommand } from "./command.ts";
import { type DemoReport, runDemo } from "./run.ts";
import type { DemoTransactionsReport } from "./transactions.ts";

const help = `Produces 20,000 flights to a three-node cluster, half with the Sordini SDK and
half with kafkajs, and kills a partition leader during each half. Then checks every record, and
reads the topic with a consumer group while a consumer and the group coordinator are killed.
Finally, adds up the miles of each airport in transactions while a worker is killed.

Usage: npm run demo [-- --json]

  --json      Print the results as one JSON object on the last line of stdout
  -h, --help  Print this help

Exits with 0 if every flight was read back unchanged and the totals are exact, and with 1 otherwise.
`;

process.exitCode = await runDemoCommand({
  name: "demo",
  help,
  run: runDemo,
  rowsOf,
  jsonOf: (report) => report,
  passed: "Passed: every flight was stored exactly once, unchanged and in order, and was consumed.",
});

function rowsOf(report: DemoReport): (readonly [string, string | number])[] {
  return [
    ["acknowledged", `${report.acknowledged} of ${report.flights} flights`],
    ["read", report.read],
    ["lost", report.lost],
    ["reordered", report.reordered],
    ["duplicated", report.duplicated],
    ["corrupted", report.different],
    ["startup", `${report.startMs} ms until the first acknowledgement`],
    ...report.failovers.map(({ client, ms }) => ["failover", `${ms} ms with ${client}`] as const),
    ...rowsOfVerdict(report.group),
    ["takeover", `${report.group.takeoverMs} ms`],
    ["totals", describeTotals(report.transactions)],
  ];
}

function describeTotals({ miles, flights, airports, violations }: DemoTransactionsReport): string {
  const verdict = violations.length === 0 ? "exact" : `wrong for ${violations.length}`;
  return `${miles} miles in ${flights} flights from ${airports} airports: ${verdict}`;
}
