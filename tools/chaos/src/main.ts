// The entry point of `npm run chaos`. See options.ts for the command line.

import { UsageError } from "@sordini/toolkit/flags";
import { runChaos } from "./chaos-run.ts";
import { describeGroupsReport } from "./workloads/groups/groups-report.ts";
import { runGroups } from "./workloads/groups/groups-run.ts";
import { LiveView } from "./support/live-view.ts";
import { type ChaosCommand, help, parseChaosCommand } from "./options.ts";
import { describeQueuesReport, runQueues } from "./workloads/queues/queues-run.ts";
import { describeReport } from "./report.ts";
import { describeScaleReport, runScale } from "./scale/scale-run.ts";
import { describeSecurityReport, runSecurity } from "./security/security-run.ts";
import { describeStreamsReport, runStreams } from "./workloads/streams/streams-run.ts";
import { describeTimedReport } from "./runner/report.ts";
import { runTimed } from "./runner/run.ts";
import {
  describeTransactionsReport,
  runTransactions,
} from "./workloads/transactions/transactions-run.ts";
import { describeUpgradeReport, runUpgrade } from "./upgrade/upgrade-run.ts";

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  try {
    const command = parseChaosCommand(args);
    if (command.help) {
      process.stdout.write(help);
      return 0;
    }
    const { report, description } = await run(command, new LiveView(process.stdout));
    process.stdout.write(`${description}\n`);
    if (command.json) process.stdout.write(`${JSON.stringify(report)}\n`);
    return report.violations.length === 0 ? 0 : 1;
  } catch (error) {
    process.stderr.write(`chaos: ${(error as Error).message}\n`);
    if (!(error instanceof UsageError)) return 1;
    process.stderr.write("`npm run chaos -- --help` lists the options.\n");
    return 2;
  }
}

async function run({ mode, options }: ChaosCommand, view: LiveView) {
  switch (mode) {
    case "kills":
      return described(await runChaos(options, view), describeReport);
    case "timed":
      return described(await runTimed(options, view), describeTimedReport);
    case "groups":
      return described(await runGroups(options, view), describeGroupsReport);
    case "transactions":
      return described(await runTransactions(options, view), describeTransactionsReport);
    case "streams":
      return described(await runStreams(options, view), describeStreamsReport);
    case "queues":
      return described(await runQueues(options, view), describeQueuesReport);
    case "scale":
      return described(await runScale(options, view), describeScaleReport);
    case "security":
      return described(await runSecurity(options, view), describeSecurityReport);
    case "upgrade":
      return described(await runUpgrade(options, view), describeUpgradeReport);
  }
}

function described<Report>(report: Report, describe: (report: Report) => string) {
  return { report, description: describe(report) };
}
