import {
  BatchSpanProcessor,
  NodeTracerProvider,
  type SpanExporter,
} from "@opentelemetry/sdk-trace-node";
import { SordiniInstrumentation } from "@sordini/client/opentelemetry";

/** Gives each send and each handler a span. A record's headers carry its trace. */
export function startTracing(exporter: SpanExporter): NodeTracerProvider {
  const provider = new NodeTracerProvider({ spanProcessors: [new BatchSpanProcessor(exporter)] });
  provider.register();
  new SordiniInstrumentation().setTracerProvider(provider);
  return provider;
}
