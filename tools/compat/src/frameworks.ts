// Runs Kafka Streams and Kafka Connect in their exactly-once modes, and kills each of them.

import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { connectorsVersion, javaCommand } from "@sordini/toolkit/java";
import { fileSource, type Pipeline, type PipelineOptions } from "@sordini/toolkit/kafka-connect";
import { Program } from "@sordini/toolkit/program";
import { until } from "@sordini/toolkit/until";
import { assertEqual } from "./checks/context.ts";
import { outcomeOf, type Result } from "./checks/run-checks.ts";
import { adaptersDirectory } from "./clients/adapters-directory.ts";

interface Environment extends PipelineOptions {
  readonly sordini: Client;
}

const pipelines: Readonly<Record<string, (environment: Environment) => Promise<Pipeline>>> = {
  "Kafka Streams: a word count with `exactly_once_v2`": wordCount,
  "Kafka Connect: a file source with `exactly.once.source.support`": fileSource,
};

const linesPerRound = 100;

/** Runs every pipeline. Rejects with a MissingRuntimeError if Java is not installed. */
export async function runFrameworks(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand({ logLevel: "error", version: connectorsVersion });
  await using sordini = new Client({ bootstrap });
  const admin = sordini.admin();
  const results: Result[] = [];
  for (const [name, create] of Object.entries(pipelines)) {
    using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-compat-"));
    const output = `pipeline-${results.length}`;
    await admin.createTopics([{ name: output, partitions: 3 }]);
    const environment = { bootstrap, sordini, directory: directory.path, output };
    const pipeline = await create(environment);
    await using program = new Program([...java, ...pipeline.args]);
    const result = await outcomeOf(name, killAndRestart(program, pipeline, environment));
    results.push(result);
    onResult(result);
  }
  return results;
}

/** Feeds lines before, during and after a SIGKILL that interrupts an open transaction. */
async function killAndRestart(program: Program, pipeline: Pipeline, environment: Environment) {
  const lines: string[] = [];
  const feed = (): Promise<unknown> => {
    const round = Array.from({ length: linesPerRound }, (_, i) => lineOf(lines.length + i));
    lines.push(...round);
    return pipeline.feed(round);
  };
  const assertExactOutput = async (): Promise<void> => {
    const expected = pipeline.outputOf(lines);
    let values: string[] = [];
    await until(
      () => `${expected.length} records are committed, not ${values.length}. ${program.stderr}`,
      async () => {
        values = await readOutput(environment, "read_committed");
        return values.length >= expected.length;
      },
    );
    assertEqual(values.toSorted(), expected.toSorted(), "The committed output");
  };

  program.start();
  await pipeline.configure?.();
  await feed();
  await assertExactOutput();
  await until(
    () => `a transaction is open. ${program.stderr}`,
    async () => {
      await feed();
      return program.killIf(() => hasOpenTransaction(environment));
    },
  );
  program.start();
  await feed();
  await assertExactOutput();
}

async function wordCount({ bootstrap, sordini, directory, output }: Environment) {
  const input = `${output}-input`;
  const admin = sordini.admin();
  await admin.createTopics([{ name: input, partitions: 3 }]);
  return {
    args: [join(adaptersDirectory, "java", "WordCount.java"), bootstrap, directory, input, output],
    async feed(lines) {
      await using producer = sordini.producer();
      await producer.sendMany(
        input,
        lines.map((line) => ({ key: line, value: line })),
      );
    },
    outputOf(lines) {
      const occurrences = Map.groupBy(lines.join(" ").split(" "), (word) => word);
      return [...occurrences.values()].flatMap((all) => all.map((word, i) => `${word} ${i + 1}`));
    },
  } satisfies Pipeline;
}

/** Returns a unique line whose first two words also occur in other lines. */
function lineOf(index: number): string {
  return `a${index % 7} b${index % 31} line${index}`;
}

async function readOutput(
  { sordini, output }: Environment,
  isolation: "read_committed" | "read_uncommitted",
): Promise<string[]> {
  await using consumer = sordini.consumer({ from: "earliest", stopAtEnd: true, isolation });
  const values: string[] = [];
  for await (const { value } of consumer.subscribe([output])) {
    values.push(Buffer.from(value ?? []).toString());
  }
  return values;
}

/** True if the output topic has records that are not committed. None is aborted before the kill. */
async function hasOpenTransaction(environment: Environment): Promise<boolean> {
  const written = await readOutput(environment, "read_uncommitted");
  return written.length > (await readOutput(environment, "read_committed")).length;
}
