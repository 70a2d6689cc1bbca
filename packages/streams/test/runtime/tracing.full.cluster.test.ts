import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { Client, string } from "@sordini/client";
import { SordiniInstrumentation } from "@sordini/client/opentelemetry";
import { startCluster } from "@sordini/compat/test-cluster";
import { expect, onTestFinished, test } from "vitest";
import { topology } from "../../src/index.ts";
import { createTopics, readAtLeast, stateDirectory } from "./support.ts";

const topic = (name: string) => ({ name, key: string, value: string });

test("results stay in the trace of their record, and the app makes no span", async () => {
  const cluster = await startCluster({ brokers: 1 });
  onTestFinished(() => cluster.close());
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await createTopics(client, 1, ["orders", "customers", "bad", "joined", "counted", "dead"]);
  await client.producer().send("customers", { key: "ada", value: "Ada" });

  const exporter = new InMemorySpanExporter();
  const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  provider.register();
  const tracer = provider.getTracer("test");
  const instrumentation = new SordiniInstrumentation();
  onTestFinished(() => instrumentation.disable());
  // Only the first provider of a process becomes the global one, and test files share a process.
  instrumentation.setTracerProvider(provider);
  const withSpan = (name: string) => (value: string) => {
    tracer.startSpan(name).end();
    return value;
  };
  const shop = topology("shop", ({ stream, table }) => {
    const orders = stream(topic("orders"))
      .map(withSpan("map"))
      .mapAsync(async (customer) => withSpan("lookup")(customer))
      .keyBy("by-customer", String);
    orders.count("orders").map(String).to(topic("counted"));
    orders
      .join(table(topic("customers")), String)
      .join(orders, String, { name: "pairs", withinMs: 1, graceMs: 60_000 })
      .to(topic("joined"));
    stream(topic("bad"))
      .mapAsync<string>(() => Promise.reject(new Error("Invalid")))
      .to(topic("joined"));
  });
  await client.producer().send("orders", { key: "1", value: "ada" });
  await client.producer().send("bad", { key: "2", value: "bob" });
  const [order, bad] = exporter.getFinishedSpans().map((span) => span.spanContext().traceId);
  exporter.reset();

  await tracer.startActiveSpan("boot", async (boot) => {
    await using app = await shop.start(client, { stateDir: stateDirectory(), deadLetter: "dead" });
    for (const [name, traceId] of Object.entries({ joined: order, counted: order, dead: bad })) {
      const [record] = await readAtLeast(client, name, 1);
      expect(record?.headers.get("traceparent")).toContain(`-${traceId}-`);
    }
    await app.close();
    expect(
      exporter.getFinishedSpans().map((span) => [span.name, span.spanContext().traceId]),
    ).toEqual([
      ["map", expect.not.stringContaining(boot.spanContext().traceId)],
      ["lookup", order],
    ]);
  });
});
