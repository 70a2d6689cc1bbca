// Runs the beginner's programs in `tutorials/` and checks their output. They use default settings
// and have no error handling.

import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { run } from "@sordini/toolkit/install";
import { until } from "@sordini/toolkit/until";
import { type Admin, Kafka, logLevel } from "kafkajs";
import { confluentKafka, kafkaPython } from "./clients/python.ts";
import { outcomeOf, type Result } from "./checks/run-checks.ts";
import { assertEqual } from "./checks/context.ts";

/** The values that producer.py sends. */
const messages = Array.from({ length: 30 }, (_, number) => `message ${number}`);
const programMsMax = 60_000;
const stderrMax = 500;

const lessons: Readonly<Record<string, (lesson: Lesson) => Promise<void>>> = {
  "produce to an auto-created topic and consume it": async (lesson) => {
    await lesson.run("producer.py");
    await readEverythingOnce(await lesson.startGroup("one", 1));
  },
  "seek to an offset and to the beginning": async (lesson) => {
    await lesson.run("producer.py");
    assertEqual(await lesson.run("seek.py"), "message 20\nmessage 0\n");
  },
  "three consumers on three partitions": (lesson) => consumeInGroup(lesson, [1, 1, 1]),
  "five consumers on three partitions, two of them idle": (lesson) =>
    consumeInGroup(lesson, [0, 0, 1, 1, 1]),
  "two groups each receive every record": async (lesson) => {
    await lesson.createTopic(3);
    const groups = await Promise.all([lesson.startGroup("one", 1), lesson.startGroup("two", 2)]);
    await lesson.run("producer.py");
    await Promise.all(groups.map(readEverythingOnce));
  },
};

/** Runs every lesson with both libraries. Rejects with a MissingRuntimeError without Python. */
export async function runTutorials(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const admin = new Kafka({ brokers: bootstrap.split(","), logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  await using _connection = { [Symbol.asyncDispose]: () => admin.disconnect() };
  const results: Result[] = [];
  for (const client of [kafkaPython, confluentKafka]) {
    const options = { python: await client.python(), library: client.name, bootstrap, admin };
    for (const [name, runLesson] of Object.entries(lessons)) {
      using lesson = new Lesson({ ...options, topic: `lesson-${results.length}` });
      const result = await outcomeOf(`${client.name}: ${name}`, runLesson(lesson));
      results.push(result);
      onResult(result);
    }
  }
  return results;
}

/**
 * Runs one group on three partitions. `expected` lists each member's partition count, ascending.
 */
async function consumeInGroup(lesson: Lesson, expected: readonly number[]): Promise<void> {
  await lesson.createTopic(3);
  const consumers = await lesson.startGroup("one", expected.length);
  await lesson.run("producer.py");
  await readEverythingOnce(consumers);
  const counts = consumers.map(({ partitions }) => partitions.size);
  assertEqual(
    counts.toSorted((a, b) => a - b),
    expected,
  );
}

async function readEverythingOnce(consumers: readonly ConsumerOutput[]): Promise<void> {
  const read = () => consumers.flatMap(({ values }) => values);
  await until(
    () => `all records are consumed ${stderrOf(consumers)}`,
    async () => read().length >= messages.length,
  );
  assertEqual(read().toSorted(), messages.toSorted());
}

/** What a consumer.py has printed so far. */
interface ConsumerOutput {
  readonly partitions: Set<string>;
  readonly values: string[];
  stderr: string;
}

function stderrOf(consumers: readonly ConsumerOutput[]): string {
  return consumers.map(({ stderr }) => stderr).join("");
}

interface LessonOptions {
  readonly python: string;
  readonly library: string;
  readonly bootstrap: string;
  readonly topic: string;
  readonly admin: Admin;
}

/** Runs the programs of one library on one topic. Disposing of it kills the consumers. */
class Lesson implements Disposable {
  readonly #options: LessonOptions;
  readonly #consumers = new DisposableStack();

  constructor(options: LessonOptions) {
    this.#options = options;
  }

  async createTopic(numPartitions: number): Promise<void> {
    const { admin, topic } = this.#options;
    await admin.createTopics({ topics: [{ topic, numPartitions }] });
  }

  /** Runs a program until it exits, and returns its stdout. */
  run(program: string): Promise<string> {
    return run(this.#options.python, this.#argumentsOf(program), { timeoutMs: programMsMax });
  }

  /** Starts `size` consumers and waits until their group is stable. */
  async startGroup(name: string, size: number): Promise<readonly ConsumerOutput[]> {
    const { admin, topic } = this.#options;
    const group = `${topic}-${name}`;
    const consumers = Array.from({ length: size }, () => this.#startConsumer(group));
    await until(
      () => `${group} has ${size} members ${stderrOf(consumers)}`,
      async () => {
        const [described] = (await admin.describeGroups([group])).groups;
        return described?.state === "Stable" && described.members.length === size;
      },
    );
    return consumers;
  }

  [Symbol.dispose](): void {
    this.#consumers.dispose();
  }

  #startConsumer(group: string): ConsumerOutput {
    const child = spawn(this.#options.python, [...this.#argumentsOf("consumer.py"), group]);
    this.#consumers.defer(() => void child.kill("SIGKILL"));
    const printed: ConsumerOutput = { partitions: new Set(), values: [], stderr: "" };
    child.stderr.on("data", (data) => {
      printed.stderr = `${printed.stderr}${data}`.slice(-stderrMax);
    });
    createInterface({ input: child.stdout }).on("line", (line) => {
      const [partition = "", value = ""] = line.split(": ");
      printed.partitions.add(partition);
      printed.values.push(value);
    });
    return printed;
  }

  #argumentsOf(program: string): readonly string[] {
    const { library, bootstrap, topic } = this.#options;
    return ["-u", join(import.meta.dirname, "..", "tutorials", library, program), bootstrap, topic];
  }
}
