// `npm run test:kafka [-- FILE...]` runs the cluster tests of the SDK and of Streams against three
// nodes of each supported version of Apache Kafka. TEST_KAFKA_VERSION selects a single version.

import { runSteps } from "./steps.ts";

const selected = process.env["TEST_KAFKA_VERSION"];
const files = process.argv.slice(2).map((argument) => JSON.stringify(argument));
const command = ["npx vitest run --mode kafka", ...files].join(" ");
const print = (line: string): void => void process.stdout.write(`${line}\n`);

for (const version of selected ? [selected] : ["4.4.0", "3.9.1"]) {
  print(`Testing against Apache Kafka ${version}`);
  process.env["TEST_KAFKA_VERSION"] = version;
  const hasPassed = await runSteps([{ command, needs: "java -version && mvn --version" }], print);
  if (!hasPassed) process.exitCode = 1;
}
