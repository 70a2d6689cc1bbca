import { Injectable, Scope, type Provider } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { SpanStatusCode, trace } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { startCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Client, NonRetriableError, type Producer, string } from "../../src/index.ts";
import { Consume, InjectProducer, SordiniModule } from "../../src/integrations/nestjs.ts";
import { SordiniInstrumentation } from "../../src/integrations/opentelemetry.ts";

let cluster: Awaited<ReturnType<typeof startCluster>>;
let client: Client;
const orders = { name: "orders", value: string };
const traced = { name: "traced", value: string };

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([orders, traced, { name: "invoices" }]);
  await client.producer().send(orders, { value: "violin" });
});
afterAll(async () => {
  await client.close();
  await cluster.close();
});

/** Node cannot run decorator syntax, so this calls the decorators. The packed tests compile it. */
function serviceOf(group: string, action: (producer: Producer) => unknown) {
  class Billing {
    declare readonly producer: Producer;
    handle(): unknown {
      return action(this.producer);
    }
  }
  const { prototype } = Billing;
  InjectProducer()(prototype, "producer");
  const descriptor = Object.getOwnPropertyDescriptor(prototype, "handle")!;
  Consume(orders, { group, from: "earliest" })(prototype, "handle", descriptor);
  return Billing;
}

function startApp(providers: Provider[], options = {}) {
  const imports = [SordiniModule.forRoot({ bootstrap: cluster.bootstrap, ...options })];
  return NestFactory.createApplicationContext(
    { module: class App extends Object {}, imports, providers },
    { logger: false, abortOnError: false },
  );
}

function reject(): never {
  throw new NonRetriableError("The order is invalid");
}

test("Nest's shutdown waits for a handler that sends, and closes the client", async () => {
  const started = Promise.withResolvers<void>();
  const closing = Promise.withResolvers<void>();
  const sent: unknown[] = [];
  const service = serviceOf("billing", async (producer) => {
    started.resolve();
    await closing.promise;
    sent.push(await producer.send("invoices", { value: "bill" }));
  });
  const app = await startApp([
    service,
    { provide: "hook", useValue: { onModuleDestroy: closing.resolve } },
  ]);
  const injected = app.get(Client);
  await started.promise;
  await app.close();
  expect(sent).toMatchObject([{ offset: 0 }]);
  expect(() => injected.producer()).toThrow("closed");
});

test("a Nest handler that stops its consumer is reported by name", async () => {
  const failed = Promise.withResolvers<Error>();
  const app = await startApp([serviceOf("failing", reject)], { onConsumerError: failed.resolve });
  expect((await failed.promise).message).toBe("The consumer of Billing.handle has stopped");
  await app.close();
});

test("a request-scoped Nest handler fails the bootstrap", async () => {
  const service = serviceOf("scoped", reject);
  Injectable({ scope: Scope.REQUEST })(service);
  await expect(startApp([service])).rejects.toThrow("must be a singleton");
});

test("a handler runs in a child span of the send, which records its failure", async () => {
  const exporter = new InMemorySpanExporter();
  new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).register();
  const instrumentation = new SordiniInstrumentation();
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
