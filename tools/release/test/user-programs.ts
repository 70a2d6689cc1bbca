// Sample user programs. They are strings because the tests compile and run them in another project.

/**
 * Produces with every codec, in batches large enough for the worker thread, and kills the leader.
 */
export const moduleProgram = `
import { readFileSync } from "node:fs";
import { Client, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";

const cluster = await startCluster({ brokers: 3 });
const client = new Client({ bootstrap: cluster.bootstrap });
const topic = { name: "codecs", key: string, value: string };
await client.admin().createTopics([{ name: topic.name, partitions: 1 }]);
const value = "x".repeat(400_000);
for (const compression of ["none", "gzip", "snappy", "lz4", "zstd"]) {
  await client.producer({ compression }).send(topic, { key: compression, value });
}
const [{ partitions }] = await client.admin().describeTopics([topic.name]);
await cluster.node(partitions[0].leader).kill();
await client.producer().send(topic, { key: "failover", value });
const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
for await (const record of consumer.subscribe([topic])) {
  if (record.value === value) console.log(record.offset, record.key);
}
await client.close();
// A warning from Node or V8 would be a log line that is not JSON.
for (const { logFile } of cluster.nodes) {
  for (const line of readFileSync(logFile, "utf8").trim().split("\\n")) JSON.parse(line);
}
await cluster.close();
`;

/** Uses the packages from CommonJS, and runs the installed CLI against the same cluster. */
export const commonJsProgram = `
const { execSync } = require("node:child_process");
const { Client, SordiniError } = require("@sordini/client");
const { startCluster } = require("@sordini/testing");

async function main() {
  const cluster = await startCluster({ brokers: 1 });
  const client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "greetings", partitions: 1 }]);
  await client.producer().send("greetings", { value: "hello" });
  const consume = " consume greetings --from start -n 1 -f %v";
  console.log(String(execSync("npx sordini -b " + cluster.bootstrap + consume)));
  console.log(SordiniError === (await import("@sordini/client")).SordiniError);
  await client.close();
  await cluster.close();
}
main();
`;

/** Starts the CLI without npx, so that the signal reaches it. */
export const mirrorProgram = `
import { spawn } from "node:child_process";
import { once } from "node:events";
import { Client, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";

const [from, to] = await Promise.all([startCluster({ brokers: 1 }), startCluster({ brokers: 1 })]);
const [source, target] = [from, to].map((cluster) => new Client(cluster.clientOptions));
await source.admin().createTopics([{ name: "orders", partitions: 1 }]);
const producer = source.producer({ compression: "lz4" });
await producer.sendMany("orders", [{ value: "viola" }, { value: "cello" }]);
const args = ["mirror", "run", "--from", from.bootstrap, "--topics", "orders", "-b", to.bootstrap];
const mirror = spawn("node_modules/.bin/sordini", args);
process.on("exit", () => mirror.kill("SIGKILL"));
let errors = "";
mirror.stderr.on("data", (text) => (errors += text));
mirror.on("close", () => {
  if (!mirror.killed) throw new Error("The mirror exited: " + errors);
});
const consumer = target.consumer({ from: "earliest", topicTimeoutMs: 60_000 });
for await (const { offset, value } of consumer.subscribe({ name: "orders", value: string })) {
  console.log(offset + " " + value);
  if (offset === 1) break;
}
mirror.kill();
await once(mirror, "close");
for (const each of [source, target, from, to]) await each.close();
`;

/** Loads the libraries for certificates and key stores, which are in separate chunks. */
export const secureProgram = `
import { execSync } from "node:child_process";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";

const cluster = await startCluster({ brokers: 1, secure: true });
const alice = await cluster.security.createUser("alice", { produce: ["orders"] });
const client = new Client(alice.clientOptions);
await client.admin().createTopics([{ name: "orders" }]);
console.log((await client.producer().send("orders", { value: "x" })).offset);
execSync("npx sordini certs create certs --client bob");
const shown = execSync("npx sordini certs show certs/client-bob/keystore.pem -o json");
console.log(JSON.parse(shown)[0].principal);
await client.close();
await cluster.close();
`;

export const typeScriptProgram = `
import { Client, type ConsumedRecord, json, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";

const orders = { name: "orders", key: string, value: json<{ cents: number }>() } as const;

async function main(): Promise<void> {
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "orders", partitions: 1 }]);
  await client.producer().send(orders, { key: "u1", value: { cents: 995 } });
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const { value } of consumer.subscribe([orders])) console.log(value?.cents.toFixed(1));
}
void main();

export function mistakes(client: Client, record: ConsumedRecord): void {
  void client.producer().send("copies", { ...record, key: "u1" });
  // @ts-expect-error
  void client.producer().send("copies", { ...record, partition: 1 });
  // @ts-expect-error
  void client.producer().send(orders, { key: "u1", value: { cents: "995" } });
  // @ts-expect-error
  void startCluster({ brokers: "three" });
}
`;

/** Uses each serde's own entry, and the formats that the server and the CLI load on demand. */
export const serdesProgram = `
import { execSync } from "node:child_process";
import { DurationSchema } from "@bufbuild/protobuf/wkt";
import { Client, SordiniError } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { jsonSchema } from "@sordini/client/json-schema";
import { protobuf } from "@sordini/client/protobuf";
import { startCluster } from "@sordini/testing";

const Order = { type: "record", name: "Order", fields: [{ name: "id", type: "long" }] } as const;
const asAvro = { name: "t", value: avro(Order, { subject: "a" }) };
const asJson = {
  name: "t",
  value: jsonSchema<{ id: number }>({ type: "object" }, { subject: "j" }),
};
const asProtobuf = { name: "t", value: protobuf(DurationSchema, { subject: "p" }) };
try {
  avro("unknown");
} catch (error) {
  console.log(error instanceof SordiniError);
}

await using cluster = await startCluster({ brokers: 1 });
await using client = new Client({ bootstrap: cluster.bootstrap });
await client.admin().createTopics([{ name: "t", partitions: 1 }]);
const producer = client.producer();
await producer.send(asAvro, { value: { id: 7n } });
await producer.send(asJson, { value: { id: 8 } });
await producer.send(asProtobuf, { value: { seconds: 9n } });
console.log(String(execSync("npx sordini -b " + cluster.bootstrap + " consume t --exit-at-end")));

export function mistakes(): void {
  // @ts-expect-error
  void producer.send(asAvro, { value: { id: "7" } });
  // @ts-expect-error
  void producer.send(asProtobuf, { value: { minutes: 1 } });
}
`;

export const strictProject = {
  files: ["typed.mts", "typed.cts"],
  compilerOptions: {
    target: "es2022",
    module: "nodenext",
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
  },
};

/** A traced Nest application, which compiles both as an ES module and as CommonJS. */
export const frameworksProgram = `
import { Controller, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import * as nest from "@nestjs/microservices";
import { registerInstrumentations } from "@opentelemetry/instrumentation";
import * as tracing from "@opentelemetry/sdk-trace-node";
import { Client, type Producer, string } from "@sordini/client";
import { InjectProducer, SordiniModule } from "@sordini/client/nestjs";
import { SordiniClientProxy, SordiniServer } from "@sordini/client/nestjs";
import { SordiniInstrumentation } from "@sordini/client/opentelemetry";
import { startCluster } from "@sordini/testing";
import { lastValueFrom } from "rxjs";

const exporter = new tracing.InMemorySpanExporter();
const spanProcessors = [new tracing.SimpleSpanProcessor(exporter)];
new tracing.NodeTracerProvider({ spanProcessors }).register();
registerInstrumentations({ instrumentations: [new SordiniInstrumentation()] });

const orders = { name: "orders", value: string };
let onOrder: (item: string | null) => void;
const received = new Promise((resolve) => (onOrder = resolve));

@Controller()
class Shop {
  @Inject("KAFKA") kafka!: nest.ClientKafka;

  constructor(private client: Client, @InjectProducer() private producer: Producer) {}

  async onModuleInit() {
    await this.client.admin().createTopics([orders]);
    await this.producer.send(orders, { value: "violin" });
  }

  @nest.EventPattern("orders")
  handle(@nest.Payload() item: string) {
    onOrder(item);
  }

  @nest.MessagePattern("shout", nest.Transport.KAFKA)
  shout(@nest.Payload() text: string) {
    return text.toUpperCase();
  }
}

void startCluster({ brokers: 1 }).then(async (cluster) => {
  const client = { bootstrap: cluster.bootstrap };
  const proxy = { name: "KAFKA", customClass: SordiniClientProxy, options: { client } };
  const sdk = SordiniModule.forRootAsync({ useFactory: async () => client });
  @Module({ imports: [sdk, nest.ClientsModule.register([proxy])], controllers: [Shop] })
  class App {}
  const app = await NestFactory.createMicroservice<nest.MicroserviceOptions>(App, {
    strategy: new SordiniServer({ client, consumer: { groupId: "shop", from: "earliest" } }),
    logger: ["error"],
  });
  await app.listen();
  console.log(await received);
  console.log(await lastValueFrom(app.get(Shop).kafka.send("shout", "viola")));
  await app.close();
  await cluster.close();
  for (const { name } of exporter.getFinishedSpans()) if (/orders/.test(name)) console.log(name);
});
`;
