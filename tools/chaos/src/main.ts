// The entry point of `npm run chaos`. See command-line.ts for its options.

import { UsageError } from "@sordini/toolkit/flags";
import { type ChaosCommand, help, parseChaosCommand } from "./command-line.ts";
import { runChaos } from "./runner/chaos.ts";
import { describeReport } from "./runner/report.ts";
import { runScale } from "./scale/scale-run.ts";
import { describeSecurityReport, runSecurity } from "./security/security-run.ts";
import { LiveView } from "./support/live-view.ts";
import { runUpgrade } from "./upgrade/upgrade-run.ts";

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

async function run(command: ChaosCommand, view: LiveView) {
  switch (command.mode) {
    case "faults":
      return described(await runChaos(command.options, view, command.workload), describeReport);
    case "scale":
      return described(await runScale(command.options, view), describeReport);
    case "upgrade":
      return described(await runUpgrade(command.options, view), describeReport);
    case "security":
      return described(await runSecurity(command.options, view), describeSecurityReport);
  }
}

function described<Report>(report: Report, describe: (report: Report) => string) {
  return { report, description: describe(report) };
}
