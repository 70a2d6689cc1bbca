// `npm run task compat:testcontainers [-- --image NAME:8.0.0] [MODULE]...` starts the image with
// Testcontainers' own Kafka modules, and sends a record through each container. It exits with 1 if
// a module fails or none could run.
import assert from "node:assert/strict";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { MissingRuntimeError, run } from "@sordini/toolkit/install";
import { Kafka, type KafkaConfig, logLevel, Partitioners } from "kafkajs";
import type { KafkaModule } from "./kafka-module.ts";
import { kafkaModules } from "./modules.ts";

type Outcome = "passed" | "skipped" | "failed";

const { values, positionals } = parseArgs({
  options: { image: { type: "string" } },
  allowPositionals: true,
});
const names = Object.keys(kafkaModules);
const unknown = positionals.find((name) => !names.includes(name));
if (unknown !== undefined) {
  console.error(`There is no module ${unknown}. Choose from ${names.join(", ")}.`);
  process.exit(2);
}

const outcomes: Outcome[] = [];
if (await hasEngine()) {
  const image = values.image ?? (await buildImage());
  for (const [name, start] of Object.entries(kafkaModules)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    outcomes.push(await check(name, start, image));
  }
}
process.exitCode = outcomes.includes("passed") && !outcomes.includes("failed") ? 0 : 1;

async function hasEngine(): Promise<boolean> {
  try {
    await run("docker", ["info"]);
    return true;
  } catch (error) {
    console.error(`SKIPPED: every module, because they need a container engine. ${String(error)}`);
    return false;
  }
}

/** The modules for Node and Python read the tag as a version of Confluent Platform. */
async function buildImage(): Promise<string> {
  const image = "sordini-under-test:8.0.0";
  const args = ["build", "--force-rm", "--file", "deploy/Dockerfile", "--tag", image, "."];
  await run("docker", args, { directory: join(import.meta.dirname, "../../../..") });
  return image;
}

async function check(name: string, start: KafkaModule, image: string): Promise<Outcome> {
  try {
    await using container = await start(image);
    await roundTrip(container.client);
    await run("docker", ["exec", container.id, "sordini", "health", "--timeout-ms", "60000"]);
    console.log(`passed: ${name}`);
    return "passed";
  } catch (error) {
    if (error instanceof MissingRuntimeError) {
      console.error(`SKIPPED: ${name}, because ${error.message}`);
      return "skipped";
    }
    console.error(`FAILED: ${name}:`, error);
    return "failed";
  }
}

/** The topic is created without retries, because the module has reported that the node is ready. */
async function roundTrip(config: KafkaConfig): Promise<void> {
  await using connections = new AsyncDisposableStack();
  const connect = async <T extends Connectable>(client: T): Promise<T> => {
    connections.defer(() => client.disconnect());
    await client.connect();
    return client;
  };
  const kafka = new Kafka({ ...config, connectionTimeout: 30_000, logLevel: logLevel.NOTHING });
  const topic = "greetings";

  const admin = await connect(kafka.admin({ retry: { retries: 0 } }));
  assert.equal(await admin.createTopics({ topics: [{ topic }], timeout: 30_000 }), true);

  const createPartitioner = Partitioners.DefaultPartitioner;
  const producer = await connect(kafka.producer({ createPartitioner }));
  await producer.send({ topic, messages: [{ value: "hello" }] });

  const consumer = await connect(kafka.consumer({ groupId: "readers", maxWaitTimeInMs: 100 }));
  await consumer.subscribe({ topic, fromBeginning: true });
  const received = Promise.withResolvers<string>();
  await consumer.run({
    eachMessage: async ({ message }) => received.resolve(String(message.value)),
  });
  using _ = setTimeout(() => received.reject(new Error("No record arrived in a minute")), 60_000);
  assert.equal(await received.promise, "hello");
}

interface Connectable {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
}
