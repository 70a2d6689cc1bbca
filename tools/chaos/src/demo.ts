// `npm run demo`: three processes, 20,000 flights, two client libraries, `kill -9`, nothing lost.

import { parseArgs } from "node:util";
import { type DemoReport, runDemo } from "./demo-run.ts";
import { rowsOfVerdict } from "./groups/groups-report.ts";
import { LiveView } from "./live-view.ts";

const help = `Sends 20,000 flights to three processes, half of them by our SDK and half
by kafkajs, kills a leader under each, and compares them all. Then a group of three
consumers reads them, while one of these and their coordinator are killed.

Usage: npm run demo [-- --json]

  --json      the last line of stdout is one JSON object with all figures
  -h, --help  print this

Exits with 0 when every flight was read back as it was sent, with 1 when not.
`;

const sentencesMax = 20;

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
  const { violations } = report;
  const row = (name: string, value: number | string): string => `  ${name.padEnd(14)}${value}`;
  const isWell = violations.length === 0;
  return [
    "",
    row("acknowledged", `${report.acknowledged} of ${report.flights} flights`),
    row("read", report.read),
    row("lost", report.lost),
    row("reordered", report.reordered),
    row("duplicated", String(report.duplicated)),
    row("different", report.different),
    row("start", `${report.startMs} ms`),
    ...report.failovers.map(({ client, ms }) => row("failover", `${ms} ms with ${client}`)),
    ...rowsOfVerdict(report.group).map(([name, value]) => row(name, value)),
    row("takeover", `${report.group.takeoverMs} ms`),
    "",
    isWell
      ? "Every flight is there, field by field, and the group has processed it."
      : "Promises were broken:",
    ...violations.slice(0, sentencesMax).map((text) => `  ${text}`),
    ...(violations.length > sentencesMax ? [`  and ${violations.length - sentencesMax} more`] : []),
  ].join("\n");
}
