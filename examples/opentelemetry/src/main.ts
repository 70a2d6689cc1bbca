// Sends an order through two consumers, and prints one JSON line for each span.

import { trace } from "@opentelemetry/api";
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-node";
import { Client, string } from "@sordini/client";
import { SordiniInstrumentation } from "@sordini/client/opentelemetry";

// A real service would use an OTLP exporter and a BatchSpanProcessor here.
const exporter = new InMemorySpanExporter();
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
provider.register();
new SordiniInstrumentation().setTracerProvider(provider);

const tracer = trace.getTracer("shop");
const orders = { name: "traced-orders", value: string };
const invoices = { name: "traced-invoices", value: string };

await using client = new Client({ bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092" });
await client.admin().createTopics([orders, invoices], { ifNotExists: true });

await tracer.startActiveSpan("checkout", async (span) => {
  await client.producer().send(orders, { value: "one teapot" });
  span.end();
});

const billing = client.consumer({ group: "traced-billing", from: "earliest", stopAtEnd: true });
await billing.run(
  orders,
  ({ value }, { tx }) => tx.send(invoices, { value: `bill for ${value}` }),
  {
    transactionalId: "traced-billing",
  },
);

// The invoice becomes readable shortly after its commit, so this consumer waits for it.
const mailer = client.consumer({ group: "traced-mailer", from: "earliest" });
await mailer.run(invoices, () => {
  tracer.startSpan("send email").end();
  void mailer.close();
});

await provider.forceFlush();
for (const span of exporter.getFinishedSpans()) {
  const { traceId, spanId } = span.spanContext();
  const parentId = span.parentSpanContext?.spanId ?? null;
  console.log(JSON.stringify({ name: span.name, traceId, spanId, parentId }));
}
await provider.shutdown();
