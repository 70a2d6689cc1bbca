// `npm run task compat:scripts`: compares `sordini kafka TOOL` with Kafka's own shell tools.

import { parseArgs } from "node:util";
import { MissingRuntimeError } from "@sordini/toolkit/install";
import { kafkaVersion } from "@sordini/toolkit/java";
import { compareWithKafka, compareWithRecording } from "./run.ts";
import type { Scenario } from "./scenario.ts";
import { scenarios } from "./scenarios.ts";
import { kafkaToolRunner } from "./tool-runners.ts";

const help = `Runs the shell tools of Kafka ${kafkaVersion} and \`sordini kafka\` against
the same Sordini cluster, compares their output and exit codes, and records Kafka's for the tests.

Usage: npm run task compat:scripts -- [options]

  --scenario NAME   Run only this scenario; repeatable
  --recorded        Compare with the recordings, which needs neither Java nor Maven
  --help            Show this text

Exits with 1 if a step differs or nothing could run, and with 2 if an option is invalid.`;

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
  try {
    const runTool = command.recorded ? null : await kafkaToolRunner();
    let failures = 0;
    for (const scenario of command.selected) {
      const differences = await (runTool === null
        ? compareWithRecording(scenario)
        : compareWithKafka(scenario, runTool));
      report(scenario, differences);
      failures += differences.length;
    }
    print(failures === 0 ? "passed" : `FAILED: ${failures} steps differ`);
    return failures === 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof MissingRuntimeError)) throw error;
    print(`SKIPPED: NOTHING was compared with Kafka's tools, because ${error.message}.`);
    print("Install Java 25 and Maven, or compare with the recordings by adding --recorded.");
    return 1;
  }
}

function parseCommand() {
  const { values } = parseArgs({
    options: {
      scenario: { type: "string", multiple: true },
      recorded: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  const selected = values.scenario?.map(scenarioNamed) ?? scenarios;
  return { selected, recorded: values.recorded, help: values.help };
}

function scenarioNamed(name: string): Scenario {
  const scenario = scenarios.find((each) => each.name === name);
  if (scenario !== undefined) return scenario;
  throw new Error(`--scenario must be one of ${scenarios.map((each) => each.name).join(", ")}`);
}

function report({ name, steps }: Scenario, differences: readonly string[]): void {
  for (const difference of differences) print(`DIFFERENT in ${name}\n${difference}`);
  print(`${name}: ${steps.length - differences.length} of ${steps.length} steps are equal`);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
