import { randomUUID } from "node:crypto";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import kafkajs from "kafkajs";
import { beforeAll, describe, expect, test } from "vitest";
import { readVendorFiles, type VendorFile } from "../../../../scripts/compose/vendor-files.ts";
import { buildImage, hasEngineFor } from "./engine.ts";
import { createSecrets, vendorProject } from "./vendor-project.ts";

// These tests run compose files that are written for the Kafka images with our image instead.

const topic = "orders";
const files = readVendorFiles();

describe.skipIf(!(await hasEngineFor("the vendors' compose files")))("a drop-in image", () => {
  let secrets: string;
  let ca: string;
  beforeAll(async () => {
    await buildImage();
    const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-secrets-"));
    secrets = directory.path;
    const services = files.flatMap(({ nodes }) => nodes.map(({ service }) => service));
    ca = await createSecrets(secrets, ["localhost", ...new Set(services)]);
    return () => directory.remove();
  });

  test.for(files)("$name serves another container and the host", async (file) => {
    const { brokers, compose } = await vendorProject(file, secrets);
    const isSecure = file.name.includes("sasl-ssl");
    const clientWith = (password: string) => {
      const sasl = { mechanism: "plain", username: "alice", password } as const;
      const security = isSecure ? { ssl: { ca }, sasl } : {};
      return new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, ...security });
    };
    const onHost = clientWith("alice-secret");
    const inContainer = (line: string) => compose("exec", "-T", "client", "sh", "-c", line);
    const values = ["from a container", "from the host"];
    await compose("up", "--wait");

    await expect(compose("logs", "create-topic")).resolves.toContain(`Created topic ${topic}.`);
    await inContainer(`echo from a container | ${consoleTool(file, "producer")}`);
    await produce(onHost, "from the host");
    const consumer = `${consoleTool(file, "consumer")} --from-beginning --max-messages 2`;
    expect((await inContainer(consumer)).split("\n").sort()).toEqual(values);
    expect(await consume(onHost, values.length)).toEqual(values);
    const withWrongPassword = await tryToConnect(clientWith("wrong"));
    expect(withWrongPassword).toContain(isSecure ? "authentication failed" : "connected");
    expect(await compose("logs")).not.toContain("-secret");

    if (file.nodes.some(({ volume }) => volume === undefined)) return;
    await compose("down");
    await compose("up", "--wait");
    expect(await consume(onHost, values.length)).toEqual(values);
  });
});

/** Returns a command line that connects and logs in as the file's own `kafka-topics` does. */
function consoleTool({ name, text }: VendorFile, tool: "producer" | "consumer"): string {
  const createTopic = text.slice(text.indexOf("create-topic:"));
  const [server] = /--bootstrap-server \S+/.exec(createTopic) ?? [];
  const [, config] = /--command-config (\S+)/.exec(createTopic) ?? [];
  const directory = name.startsWith("apache") ? "/opt/kafka/bin/" : "";
  const extension = name.startsWith("confluent") ? "" : ".sh";
  const login = config === undefined ? "" : `--command-config ${config}`;
  return `${directory}kafka-console-${tool}${extension} ${server} ${login} --topic ${topic}`;
}

/** Resolves to "connected", or to the error as text. */
async function tryToConnect(kafka: kafkajs.Kafka): Promise<string> {
  const admin = kafka.admin({ retry: { retries: 0 } });
  const outcome = await admin.connect().then(() => "connected", String);
  await admin.disconnect();
  return outcome;
}

async function produce(kafka: kafkajs.Kafka, value: string): Promise<void> {
  const producer = kafka.producer({ allowAutoTopicCreation: false });
  try {
    await producer.connect();
    await producer.send({ topic, messages: [{ value }] });
  } finally {
    await producer.disconnect();
  }
}

/** Reads the topic from its beginning in a new group, and returns the sorted values. */
async function consume(kafka: kafkajs.Kafka, count: number): Promise<string[]> {
  const values: string[] = [];
  const consumer = kafka.consumer({ groupId: randomUUID(), maxWaitTimeInMs: 200 });
  try {
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ message }) => void values.push(String(message.value)),
    });
    await expect.poll(() => values.length).toBeGreaterThanOrEqual(count);
  } finally {
    await consumer.disconnect();
  }
  return values.sort();
}
