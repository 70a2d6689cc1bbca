import { subscribe, unsubscribe } from "node:diagnostics_channel";
import {
  type Attributes,
  type Context,
  context,
  propagation,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type TracerProvider,
  trace,
} from "@opentelemetry/api";
import { utf8Decode } from "@sordini/base";
import { RetryAfter, SordiniError } from "../errors.ts";
import type {
  ContextEvent,
  HeadersInput,
  ProcessEvent,
  SendEvent,
  TransactionEvent,
} from "../index.ts";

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
    "tracing:sordini:send:start": (event) => this.#startSend(event as SendEvent),
    "tracing:sordini:send:asyncEnd": (event) => this.#endSend(event as SendEvent),
    "tracing:sordini:process:start": (event) => this.#startProcess(event as ProcessEvent),
    "tracing:sordini:process:asyncEnd": (event) => this.#end(event as ProcessEvent),
    "tracing:sordini:transaction:start": (event) =>
      this.#startTransaction(event as TransactionEvent),
    "tracing:sordini:transaction:asyncEnd": (event) => this.#end(event as TransactionEvent),
    "sordini:context": (event) => bindToRecord(event as ContextEvent),
  });

  constructor(config: SordiniInstrumentationConfig = {}) {
    this.setConfig(config);
    if (this.#config.enabled === true) this.enable();
  }

  /** Starts tracing. A second call has no effect. */
  enable(): void {
    if (this.#isEnabled) return;
    this.#isEnabled = true;
    for (const [name, listener] of this.#subscribers) subscribe(name, listener);
  }

  /** Stops tracing. The spans of unfinished operations are dropped. */
  disable(): void {
    this.#isEnabled = false;
    for (const [name, listener] of this.#subscribers) unsubscribe(name, listener);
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

  /**
   * A record that already belongs to another trace stays in it, and its span links to the sender's.
   * For example, a dead letter is sent after its handler's span has ended, and an outbox relay
   * sends the records of many traces.
   */
  #startSend(event: SendEvent): void {
    const carried = contextOf(event.record.headers ?? []);
    const traceId = trace.getSpanContext(carried)?.traceId;
    const sender = trace.getSpanContext(context.active());
    const isForwarded = traceId !== undefined && traceId !== sender?.traceId;
    const parent = isForwarded ? carried : context.active();
    const options = {
      kind: SpanKind.PRODUCER,
      attributes: operationAttributes("send", event.topic),
      links: isForwarded && sender !== undefined ? [{ context: sender }] : [],
    };
    const span = this.#tracer.startSpan(`send ${event.topic}`, options, parent);
    this.#spans.set(event, span);
    propagation.inject(trace.setSpan(parent, span), event.addedHeaders);
  }

  #endSend(event: SendEvent): void {
    if (event.result) this.#spans.get(event)?.setAttributes(positionAttributes(event.result));
    this.#end(event);
  }

  /** Starts a child of the span that sent the record, which may have run in another process. */
  #startProcess(event: ProcessEvent): void {
    const { group, record, wrapHandler = (handle) => handle() } = event;
    const parent = contextOf(record.headers);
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

function bindToRecord(event: ContextEvent): void {
  event.run = context.bind(contextOf(event.headers), event.run);
}

/** Returns the context that headers carry. Of several headers with one name, the last counts. */
function contextOf(headers: HeadersInput): Context {
  const values = new Map(Symbol.iterator in headers ? headers : Object.entries(headers));
  return propagation.extract(ROOT_CONTEXT, values, {
    keys: () => [...values.keys()],
    get(_values, name) {
      const value = values.get(name) ?? undefined;
      return typeof value === "object" ? utf8Decode(value) : value;
    },
  });
}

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
