// `npm run task compat:streams`: runs generated topologies in Kafka Streams and in
// `@sordini/streams`.

import { parseArgs } from "node:util";
import { refuse, wholeNumber } from "@sordini/toolkit/flags";
import { MissingRuntimeError } from "@sordini/toolkit/install";
import { kafkaVersion } from "@sordini/toolkit/java";
import { type Case, formatCase } from "./cases.ts";
import { checkExample, compare, countOutputs, type Runners, type Verdict } from "./compare.ts";
import { Coverage } from "./coverage.ts";
import { differences } from "./differences.ts";
import { generateCase } from "./generate.ts";
import { startKafkaStreams } from "./kafka.ts";
import { recordedCases, startRecording } from "./recording.ts";
import { shrink } from "./shrink.ts";
import { runInSordini } from "./sordini.ts";

const help = `Runs generated topologies in the TopologyTestDriver of Kafka Streams ${kafkaVersion}
and in @sordini/streams, and compares what every operator emits after every record.

Usage: npm run task compat:streams -- [options]

  --cases N   Number of cases (default: 10000)
  --seed S    Seed of the first case; each further case has the next seed (default: 1)
  --record    Run the first ${recordedCases} cases, and record Kafka's results for npm test
  --help      Show this text

It needs Java and Maven. Exits with 1 if a case failed or nothing could run, and with 2 if an option
is invalid.`;

const shrunkCasesMax = 3;
const casesPerBatch = 50;
const progressInterval = 1000;

interface Seeds {
  readonly first: number;
  readonly count: number;
}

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
    using kafka = await startKafkaStreams();
    const recording = command.record ? startRecording(kafka.run) : null;
    const runners = { kafka: (recording ?? kafka).run, sordini: runInSordini };
    const failures = (await runExamples(runners)) + (await runCases(command.seeds, runners));
    if (failures === 0) recording?.save();
    print(failures === 0 ? "passed" : `FAILED: ${failures} cases`);
    return failures === 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof MissingRuntimeError)) throw error;
    print(`SKIPPED: no case was compared with Kafka Streams, because ${error.message}.`);
    return 1;
  }
}

function parseCommand() {
  const { values } = parseArgs({
    options: {
      cases: { type: "string" },
      seed: { type: "string" },
      record: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.record) {
    refuse(values, { names: ["cases", "seed"], reason: "cannot be combined with --record" });
  }
  const { seed = "1", cases = String(values.record ? recordedCases : 10_000) } = values;
  const seeds = {
    first: wholeNumber(seed, { option: "--seed", min: 0, max: 2 ** 48 }),
    count: wholeNumber(cases, { option: "--cases", min: 1, max: 10_000_000 }),
  };
  return { seeds, record: values.record, help: values.help };
}

/** Returns the number of examples that fail. */
async function runExamples(runners: Runners): Promise<number> {
  let failures = 0;
  for (const difference of differences) {
    const problem = await checkExample(difference, runners);
    if (problem === null) continue;
    print(`FAILED: ${problem}`);
    failures++;
  }
  return failures;
}

/** Prints the report, and returns the number of cases that fail. */
async function runCases({ first, count }: Seeds, runners: Runners): Promise<number> {
  const coverage = new Coverage();
  const affected = new Map(differences.map(({ name }) => [name, 0]));
  const totals = { identical: 0, failed: 0, partial: 0, records: 0, compared: 0, skipped: 0 };
  for await (const { seed, testCase, verdict } of compareAll({ first, count }, runners)) {
    if (verdict === "refused") {
      print(`Seed ${seed} uses a table on both sides of a mapAsync. Another seed replaces it.`);
      continue;
    }
    if (verdict.mismatch !== null) {
      print(`FAILED: --seed ${seed} --cases 1`);
      if (++totals.failed <= shrunkCasesMax) await printShrunk(seed, runners);
      continue;
    }
    coverage.add(testCase, verdict.compared);
    for (const name of verdict.differences) affected.set(name, (affected.get(name) ?? 0) + 1);
    if (verdict.differences.size === 0) totals.identical++;
    if (verdict.skippedOutputs > 0) totals.partial++;
    totals.records += testCase.records.length;
    totals.compared += countOutputs(verdict.compared);
    totals.skipped += verdict.skippedOutputs;
  }
  print(`\n${coverage.format()}\n\nDeliberate differences:`);
  for (const { name, description } of differences) {
    print(`  ${name}, in ${affected.get(name)} cases: ${description}`);
  }
  const explained = count - totals.identical - totals.failed;
  print(`\nOf ${count} cases, ${totals.identical} are identical and ${totals.failed} failed.`);
  print(`The other ${explained} differ only in the deliberate ways.`);
  print(`${totals.records} input records led to ${totals.compared} compared outputs.`);
  print(`${totals.skipped} outputs in ${totals.partial} cases were skipped after a reordering.`);
  return totals.failed;
}

/** Compares several cases at a time, so that Java and Node do not wait for each other. */
async function* compareAll({ first, count }: Seeds, runners: Runners) {
  let nextSeed = first;
  for (let done = 0; done < count;) {
    const length = Math.min(casesPerBatch - (done % casesPerBatch), count - done);
    const batch = await Promise.all(
      Array.from({ length }, async () => {
        const seed = nextSeed++;
        const testCase = generateCase(seed);
        return { seed, testCase, verdict: await verdictOf(testCase, runners) };
      }),
    );
    yield* batch;
    const compared = batch.filter(({ verdict }) => verdict !== "refused").length;
    done += compared;
    if (compared > 0 && done % progressInterval === 0) print(`${done} of ${count} cases`);
  }
}

/** Unlike Kafka Streams, `topology` refuses a table that is needed before and after a mapAsync. */
async function verdictOf(testCase: Case, runners: Runners): Promise<Verdict | "refused"> {
  try {
    return await compare(testCase, runners);
  } catch (cause) {
    if (String(cause).includes("is used both before and after a mapAsync")) return "refused";
    throw new Error(`This case could not run:\n${formatCase(testCase)}`, { cause });
  }
}

async function printShrunk(seed: number, runners: Runners): Promise<void> {
  const smallest = await shrink(generateCase(seed), async (candidate) => {
    const verdict = await verdictOf(candidate, runners);
    return verdict !== "refused" && verdict.mismatch !== null;
  });
  print(`${formatCase(smallest)}\n${(await compare(smallest, runners)).mismatch}\n`);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
