import { subscribe, unsubscribe } from "node:diagnostics_channel";
import {
  type Attributes,
  context,
  propagation,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type TextMapGetter,
  type TracerProvider,
  trace,
} from "@opentelemetry/api";
import { utf8Decode } from "@sordini/base";
import { RetryAfter, SordiniError } from "../errors.ts";
import type { ProcessEvent, RecordHeaders, SendEvent, TransactionEvent } from "../index.ts";

/** Options for `SordiniInstrumentation`. */
export interface SordiniInstrumentationConfig {
  /** If false, tracing starts only with `enable()`. Default: true. */
  enabled?: boolean;
}

type TracedEvent = SendEvent | ProcessEvent | TransactionEvent;

/**
 * Traces the sends, handlers and transactions of every client in the process, following
 * OpenTelemetry's semantic conventions for Kafka. The trace context travels in record headers.
 * It patches no module, so the order of imports does not matter and it works in a bundle.
 *
 * @example
 * new NodeSDK({ instrumentations: [new SordiniInstrumentation()] }).start();
 */
export class SordiniInstrumentation {
  readonly instrumentationName = "@sordini/client";
  /** The version of the span names and attributes, which is independent of the SDK's version. */
  readonly instrumentationVersion = "1.0.0";
  #tracer = trace.getTracer(this.instrumentationName, this.instrumentationVersion);
  #config: SordiniInstrumentationConfig = {};
  #isEnabled = false;
  readonly #spans = new WeakMap<TracedEvent, Span>();
  readonly #subscribers = Object.entries<(event: unknown) => void>({
    "send:start": (event) => this.#startSend(event as SendEvent),
    "send:asyncEnd": (event) => this.#endSend(event as SendEvent),
    "process:start": (event) => this.#startProcess(event as ProcessEvent),
    "process:asyncEnd": (event) => this.#end(event as ProcessEvent),
    "transaction:start": (event) => this.#startTransaction(event as TransactionEvent),
    "transaction:asyncEnd": (event) => this.#end(event as TransactionEvent),
  });

  constructor(config: SordiniInstrumentationConfig = {}) {
    this.setConfig(config);
    if (this.#config.enabled === true) this.enable();
  }

  /** Starts tracing. A second call has no effect. */
  enable(): void {
    if (this.#isEnabled) return;
    this.#isEnabled = true;
    for (const [name, listener] of this.#subscribers)
      subscribe(`tracing:sordini:${name}`, listener);
  }

  /** Stops tracing. The spans of unfinished operations are dropped. */
  disable(): void {
    this.#isEnabled = false;
    for (const [name, listener] of this.#subscribers)
      unsubscribe(`tracing:sordini:${name}`, listener);
  }

  /** Uses this provider instead of the global one. */
  setTracerProvider(provider: TracerProvider): void {
    this.#tracer = provider.getTracer(this.instrumentationName, this.instrumentationVersion);
  }

  /** OpenTelemetry calls this on every instrumentation. This one records no metrics. */
  setMeterProvider(): void {}

  getConfig(): SordiniInstrumentationConfig {
    return this.#config;
  }

  setConfig({ enabled = true }: SordiniInstrumentationConfig): void {
    this.#config = { enabled };
  }

  #startSend(event: SendEvent): void {
    const attributes = operationAttributes("send", event.topic);
    const span = this.#tracer.startSpan(`send ${event.topic}`, {
      kind: SpanKind.PRODUCER,
      attributes,
    });
    this.#spans.set(event, span);
    propagation.inject(trace.setSpan(context.active(), span), event.addedHeaders);
  }

  #endSend(event: SendEvent): void {
    if (event.result) this.#spans.get(event)?.setAttributes(positionAttributes(event.result));
    this.#end(event);
  }

  /** Starts a child of the span that sent the record, which may have run in another process. */
  #startProcess(event: ProcessEvent): void {
    const { group, record, wrapHandler = (handle) => handle() } = event;
    const parent = propagation.extract(ROOT_CONTEXT, record.headers, headerGetter);
    const attributes = {
      ...operationAttributes("process", record.topic),
      ...positionAttributes(record),
      "messaging.consumer.group.name": group,
    };
    const options = { kind: SpanKind.CONSUMER, attributes };
    const span = this.#tracer.startSpan(`process ${record.topic}`, options, parent);
    this.#spans.set(event, span);
    event.wrapHandler = (handle) =>
      context.with(trace.setSpan(parent, span), () => wrapHandler(handle));
  }

  #startTransaction(event: TransactionEvent): void {
    const attributes = { "sordini.transactional_id": event.transactionalId };
    this.#spans.set(event, this.#tracer.startSpan("transaction", { attributes }));
  }

  #end(event: TracedEvent): void {
    const span = this.#spans.get(event);
    if (span === undefined) return;
    const { error } = event;
    if (error instanceof RetryAfter) return span.end();
    if (error instanceof Error) {
      span.recordException(error);
      span.setAttribute("error.type", error instanceof SordiniError ? error.code : error.name);
    }
    if ("error" in event) span.setStatus({ code: SpanStatusCode.ERROR });
    span.end();
  }
}

const headerGetter: TextMapGetter<RecordHeaders> = {
  keys: (headers) => Array.from(headers, ([name]) => name),
  get(headers, name) {
    // A binary header must not fail the record, so this does not use `headers.get`.
    const bytes = headers.getAll(name).at(-1);
    return bytes ? utf8Decode(bytes) : undefined;
  },
};

function operationAttributes(operation: "send" | "process", topic: string): Attributes {
  return {
    "messaging.system": "kafka",
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    "messaging.destination.name": topic,
  };
}

function positionAttributes({
  partition,
  offset,
}: {
  partition: number;
  offset: number | null;
}): Attributes {
  return {
    "messaging.destination.partition.id": String(partition),
    "messaging.kafka.offset": offset ?? undefined,
  };
}
