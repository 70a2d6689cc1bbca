// `npm run compat:diff`: sends the same requests to Apache Kafka and to Sordini.

import { parseArgs } from "node:util";
import { javaCommand, kafkaVersion } from "@sordini/toolkit/java";
import { acceptedDifferences } from "./accepted-differences.ts";
import { classify, findDifferences } from "./compare.ts";
import {
  parseAddress,
  type RunningNode,
  startKafka,
  startSordini,
  type TargetOptions,
} from "./nodes.ts";
import { readRecording, writeRecording } from "./recordings.ts";
import { runScenarios } from "./run.ts";
import { scenarios } from "./scenarios.ts";
import type { Scenario } from "./session.ts";
import { settingsFiles } from "./settings/files.ts";
import { recordVerdicts } from "./settings/kafka.ts";
import { compareFiles, compareValues } from "./settings/sordini.ts";

const help = `Sends the same requests to Apache Kafka and to Sordini,
and compares the responses. Records Kafka's responses in tools/compat/recordings for npm test.
The scenario server-properties starts both on the same files, and tries every setting.
Needs Java and Maven.

Usage: npm run compat:diff -- [options]

  --scenario REGEX    Run only the scenarios whose name matches
  --recorded          Compare with the recorded responses instead of starting Kafka
  --kafka HOST:PORT   Use a running Kafka node that has the settings of src/diff/nodes.ts;
                      the scenarios that need security or two nodes keep their recordings
  --help              Show this text
`;

const { values } = parseArgs({
  options: {
    scenario: { type: "string" },
    recorded: { type: "boolean" },
    kafka: { type: "string" },
    help: { type: "boolean" },
  },
});
if (values.help) process.stdout.write(help);
else process.exitCode = await main();

async function main(): Promise<number> {
  const pattern = new RegExp(values.scenario ?? "");
  const chosen = scenarios.filter(({ name }) => pattern.test(name));
  const settingsCode = pattern.test("server-properties") ? await compareSettings() : null;
  if (chosen.length === 0 && settingsCode !== null) return settingsCode;
  if (chosen.length === 0) {
    print(
      `No scenario matches. The scenarios are: ${scenarios.map(({ name }) => name).join(", ")}`,
    );
    return 2;
  }
  if (values.kafka !== undefined) {
    const plaintext = parseAddress(values.kafka);
    const node = { plaintext, [Symbol.asyncDispose]: () => Promise.resolve() };
    const plain = chosen.filter(({ isSecure, isReplicated }) => !isSecure && !isReplicated);
    await record(plain, () => Promise.resolve(node));
  } else if (!values.recorded) {
    await record(chosen, (options) => {
      print(
        `Starting Apache Kafka ${kafkaVersion}${options.isSecure ? " with SASL and ACLs" : ""}`,
      );
      return startKafka(options);
    });
  }
  return Math.max(await compare(chosen), settingsCode ?? 0);
}

async function compareSettings(): Promise<number> {
  if (!values.recorded && values.kafka === undefined)
    await recordVerdicts(await javaCommand(), print);
  const differences = [...(await compareValues()), ...(await compareFiles(settingsFiles))];
  for (const line of differences) print(`DIFFERENT ${line}`);
  print(
    `Compared all settings and ${settingsFiles.length} files with Kafka ${kafkaVersion}: ` +
      `${differences.length} unexpected differences.`,
  );
  return differences.length === 0 ? 0 : 1;
}

async function record(
  chosen: readonly Scenario[],
  start: (options: TargetOptions) => Promise<RunningNode>,
): Promise<void> {
  for await (const { name, observations } of runScenarios(chosen, start)) {
    writeRecording(name, observations);
    print(`Recorded ${observations.length} responses of Kafka in ${name}`);
  }
}

async function compare(chosen: readonly Scenario[]): Promise<number> {
  const differences: string[] = [];
  let compared = 0;
  for await (const { name, observations: sordini } of runScenarios(chosen, startSordini)) {
    differences.push(...findDifferences({ kafka: readRecording(name), sordini }));
    compared += sordini.length;
  }
  const { unexpected, stale, counts } = classify(differences, acceptedDifferences);
  print("\nAccepted differences (number of differing fields):");
  for (const [{ request, kafka, sordini, reason }, count] of counts) {
    if (count === 0) continue;
    print(
      `- ${request} (${count})\n    Kafka: ${kafka}\n    Sordini: ${sordini}\n    Why: ${reason}`,
    );
  }
  // A pattern may belong to a scenario that did not run.
  const unused = chosen.length === scenarios.length ? stale : [];
  for (const line of unexpected) print(`DIFFERENT ${line}`);
  for (const pattern of unused) print(`STALE ${pattern}`);
  print(
    `\nCompared ${compared} responses in ${chosen.length} scenarios with Kafka ${kafkaVersion}: ` +
      `${unexpected.length} unexpected differences, ${unused.length} stale patterns.`,
  );
  return unexpected.length + unused.length === 0 ? 0 : 1;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
