import { NestFactory } from "@nestjs/core";
import { SpanStatusCode, trace } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { startCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Client, NonRetriableError, type Producer, redrive, string } from "../../src/index.ts";
import { producerToken, SordiniModule } from "../../src/integrations/nestjs.ts";
import { SordiniInstrumentation } from "../../src/integrations/opentelemetry.ts";

let cluster: Awaited<ReturnType<typeof startCluster>>;
let client: Client;
const orders = { name: "orders", value: string };
const traced = { name: "traced", value: string };

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([orders, traced]);
});
afterAll(async () => {
  await client.close();
  await cluster.close();
});

function reject(): never {
  throw new NonRetriableError("The order is invalid");
}

test("the Nest module provides a client and a producer until the shutdown", async () => {
  const module = SordiniModule.forRoot({ bootstrap: cluster.bootstrap, producer: { lingerMs: 1 } });
  const app = await NestFactory.createApplicationContext(module, { logger: false });
  const injected = app.get(Client);
  const sent = app.get<Producer>(producerToken).send(orders, { value: "violin" });
  await app.close();
  expect(await sent).toMatchObject({ offset: 0 });
  expect(() => injected.producer()).toThrow("closed");
});

test("a handler runs in a child span of the send, which records its failure", async () => {
  const exporter = new InMemorySpanExporter();
  const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  provider.register();
  const instrumentation = new SordiniInstrumentation();
  instrumentation.setTracerProvider(provider);
  onTestFinished(() => instrumentation.disable());
  instrumentation.enable();
  await client.producer().send(traced, { value: "violin" });
  const running = client.consumer({ group: "traced", from: "earliest" }).run(traced, async () => {
    await Promise.resolve();
    trace.getActiveSpan()?.setAttribute("handled", true);
    reject();
  });
  await expect(running).rejects.toThrow("The order is invalid");
  instrumentation.disable();
  await client.producer().send(traced, { value: "untraced" });
  const spans = exporter.getFinishedSpans();
  expect(spans).toMatchObject([
    { name: "send traced", attributes: { "messaging.kafka.offset": 0 } },
    {
      name: "process traced",
      attributes: { handled: true },
      parentSpanContext: { spanId: spans[0]?.spanContext().spanId },
      status: { code: SpanStatusCode.ERROR },
    },
  ]);
});

test("the output of an exactly-once handler stays in the trace of its input", async () => {
  const exporter = new InMemorySpanExporter();
  const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  provider.register();
  const instrumentation = new SordiniInstrumentation();
  onTestFinished(() => instrumentation.disable());
  instrumentation.setTracerProvider(provider);
  await client.admin().createTopics([{ name: "sales" }, { name: "bills" }]);
  await client.producer().send("sales", { value: "violin" });
  await client
    .consumer({ group: "sales", from: "earliest", stopAtEnd: true })
    .run("sales", ({ value }, { tx }) => tx.send("bills", { value }), { transactionalId: "sales" });
  const mailer = client.consumer({ group: "bills", from: "earliest" });
  await mailer.run("bills", () => void mailer.close());

  const spans = exporter.getFinishedSpans();
  const links = spans.map(({ name, parentSpanContext }) => {
    const parent = spans.find((each) => each.spanContext().spanId === parentSpanContext?.spanId);
    return `${parent?.name ?? "root"} > ${name}`;
  });
  // The number of transactions depends on timing.
  expect(new Set(links)).toEqual(
    new Set([
      "root > send sales",
      "send sales > process sales",
      "process sales > send bills",
      "send bills > process bills",
      "root > transaction",
    ]),
  );
});

test("a record keeps its trace through a relay, a dead letter and a redrive", async () => {
  const provider = new NodeTracerProvider();
  provider.register();
  const instrumentation = new SordiniInstrumentation();
  onTestFinished(() => instrumentation.disable());
  await client.admin().createTopics([{ name: "mail" }, { name: "mail.dlq" }]);
  const traceId = "a".repeat(32);
  const headers = { traceparent: `00-${traceId}-${"b".repeat(16)}-01` };
  const toEnd = { from: "earliest", stopAtEnd: true } as const;
  await provider.getTracer("test").startActiveSpan("unrelated", async () => {
    await client.producer().send("mail", { value: "hello", headers });
    await client
      .consumer({ ...toEnd, group: "mail" })
      .run("mail", reject, { deadLetter: "mail.dlq" });
    await redrive(client, { topic: "mail.dlq", to: "mail" });
  });
  const traceIds = [];
  for await (const record of client.consumer(toEnd).subscribe(["mail", "mail.dlq"])) {
    traceIds.push(record.headers.get("traceparent")?.split("-")[1]);
  }
  expect(traceIds).toEqual([traceId, traceId, traceId]);
});
