// Runs Kafka Streams and Kafka Connect in their exactly-once modes, and kills each of them.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { freePorts } from "@sordini/testing";
import { assertEqual } from "./checks/context.ts";
import { outcomeOf, type Result } from "./checks/run-checks.ts";
import { until } from "./until.ts";
import { adaptersDirectory } from "./clients/install.ts";
import { connectorsVersion, javaCommand } from "./clients/java.ts";

/** A Java program that turns lines of text into records, and the means to drive it. */
interface Pipeline {
  /** The arguments of `java`: the main class or source file, and its arguments. */
  readonly args: readonly string[];
  /** Runs once, after the first start of the program. */
  configure?(): Promise<void>;
  feed(lines: readonly string[]): Promise<unknown>;
  /** Returns the values that the output topic must hold after these lines, in any order. */
  outputOf(lines: readonly string[]): string[];
}

interface Environment {
  readonly bootstrap: string;
  readonly sordini: Client;
  /** An empty directory that survives a restart of the program. */
  readonly directory: string;
  /** The topic to which the program must write. It exists. */
  readonly output: string;
}

const pipelines: Readonly<Record<string, (environment: Environment) => Promise<Pipeline>>> = {
  "Kafka Streams: a word count with `exactly_once_v2`": wordCount,
  "Kafka Connect: a file source with `exactly.once.source.support`": fileSource,
};

const linesPerRound = 100;
const stderrLengthMax = 1_000;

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

/**
 * Prepares a Connect worker that copies a file to `output` exactly once. A file that `directory`
 * already has is kept. By default a transaction stays open long enough to be interrupted by a kill.
 */
export async function fileSource(
  { bootstrap, directory, output }: Omit<Environment, "sordini">,
  transactionMs = 2000,
) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const [file, properties] = [join(directory, "input.txt"), join(directory, "worker.properties")];
  const worker = {
    "bootstrap.servers": bootstrap,
    "exactly.once.source.support": "enabled",
    listeners: url,
    "group.id": "connect",
    "config.storage.topic": "connect-configs",
    "offset.storage.topic": "connect-offsets",
    "status.storage.topic": "connect-status",
    "key.converter": "org.apache.kafka.connect.storage.StringConverter",
    "value.converter": "org.apache.kafka.connect.storage.StringConverter",
    "plugin.discovery": "service_load",
    // The restarted worker takes over as soon as its predecessor's session has expired.
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
    "scheduled.rebalance.max.delay.ms": 0,
  };
  const connector = {
    "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
    file,
    topic: output,
    "exactly.once.support": "required",
    "transaction.boundary": "interval",
    "transaction.boundary.interval.ms": String(transactionMs),
  };
  appendFileSync(file, "");
  const settings = Object.entries(worker).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(properties, settings.join(""));
  return {
    args: ["org.apache.kafka.connect.cli.ConnectDistributed", properties],
    configure: () => putUntilAccepted(`${url}/connectors/file/config`, connector),
    feed: async (lines) => appendFileSync(file, `${lines.join("\n")}\n`),
    outputOf: (lines) => [...lines],
  } satisfies Pipeline;
}

/** Repeats a PUT request, which a Connect worker refuses while it starts. */
async function putUntilAccepted(url: string, body: object): Promise<void> {
  const headers = { "content-type": "application/json" };
  let outcome = "";
  await until(
    () => `Connect accepts the connector: ${outcome}`,
    async () => {
      try {
        const response = await fetch(url, { method: "PUT", headers, body: JSON.stringify(body) });
        outcome = await response.text();
        return response.ok;
      } catch (error) {
        outcome = String(error);
        return false;
      }
    },
  );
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

/** A process that can be killed and started again. Disposing of it kills it. */
export class Program implements AsyncDisposable {
  /** The end of what the process has written to stderr. */
  stderr = "";
  readonly #command: readonly string[];
  #child: ChildProcess | null = null;

  constructor(command: readonly string[]) {
    this.#command = command;
  }

  start(): void {
    const [program = "", ...args] = this.#command;
    this.#child = spawn(program, args, { stdio: ["ignore", "ignore", "pipe"] });
    this.#child.stderr?.on("data", (chunk: Buffer) => {
      this.stderr = (this.stderr + chunk.toString()).slice(-stderrLengthMax);
    });
  }

  /** Kills the process if `condition` holds. It is paused meanwhile, so it cannot change that. */
  async killIf(condition: () => Promise<boolean>): Promise<boolean> {
    this.#child?.kill("SIGSTOP");
    const holds = await condition();
    if (holds) await this[Symbol.asyncDispose]();
    else this.#child?.kill("SIGCONT");
    return holds;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child?.kill("SIGKILL") === true) await once(this.#child, "exit");
  }
}
