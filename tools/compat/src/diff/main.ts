// `npm run compat:diff`: sends the same requests to Apache Kafka and to Sordini.

import { parseArgs } from "node:util";
import { startApacheKafka } from "../apache-kafka.ts";
import { kafkaClassPath, kafkaVersion } from "../clients/java.ts";
import type { Address } from "../kafka-connection.ts";
import { acceptedDifferences } from "./accepted-differences.ts";
import { classify, findDifferences } from "./compare.ts";
import { readRecording, writeRecording } from "./recordings.ts";
import { kafkaSettings, parseAddress, runScenario, sharedSettings, startSordini } from "./run.ts";
import { scenarios } from "./scenarios.ts";
import type { Scenario } from "./session.ts";

const help = `Sends the same requests to one Apache Kafka node and one Sordini node,
and compares the responses. Records Kafka's responses in tools/compat/recordings for npm test.
Needs Java and Maven.

Usage: npm run compat:diff -- [options]

  --scenario REGEX    Run only the scenarios whose name matches
  --recorded          Compare with the recorded responses instead of starting Kafka
  --kafka HOST:PORT   Use a running Kafka node that has the settings of src/diff/run.ts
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
  const chosen = scenarios.filter(({ name }) => new RegExp(values.scenario ?? "").test(name));
  if (chosen.length === 0) {
    print(
      `No scenario matches. The scenarios are: ${scenarios.map(({ name }) => name).join(", ")}`,
    );
    return 2;
  }
  if (values.kafka !== undefined) {
    await record(chosen, parseAddress(values.kafka));
  } else if (!values.recorded) {
    print(`Starting Apache Kafka ${kafkaVersion}`);
    const settings = { ...sharedSettings, ...kafkaSettings };
    const classPath = await kafkaClassPath();
    using kafka = await startApacheKafka({ classPath, nodeCount: 1, settings });
    await record(chosen, kafka.address);
  }
  return compare(chosen);
}

async function record(chosen: readonly Scenario[], kafka: Address): Promise<void> {
  for (const scenario of chosen) {
    const observations = await runScenario(scenario, kafka);
    writeRecording(scenario.name, observations);
    print(`Recorded ${observations.length} responses of Kafka in ${scenario.name}`);
  }
}

async function compare(chosen: readonly Scenario[]): Promise<number> {
  await using cluster = await startSordini();
  const differences: string[] = [];
  let compared = 0;
  for (const scenario of chosen) {
    const sordini = await runScenario(scenario, parseAddress(cluster.bootstrap));
    differences.push(...findDifferences({ kafka: readRecording(scenario.name), sordini }));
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
