// Turns the SDK's events into OpenTelemetry spans. Copy this file and context-manager.ts.

import { tracingChannel } from "node:diagnostics_channel";
import {
  type Context,
  context,
  propagation,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  type TextMapGetter,
  trace,
} from "@opentelemetry/api";
import type { ProcessEvent, RecordHeaders, SendEvent, TransactionEvent } from "@sordini/client";
import type { BindableContextManager } from "./context-manager.ts";

interface TracedEvent {
  readonly error?: unknown;
}

const tracer = trace.getTracer("sordini");

const headerGetter: TextMapGetter<RecordHeaders> = {
  keys: (headers) => Array.from(headers, ([name]) => name),
  get: (headers, name) => headers.get(name) ?? undefined,
};

/** Traces every client in this process. Call it once, after registering the tracer provider. */
export function traceSordini({ storage }: BindableContextManager): void {
  const spans = new WeakMap<TracedEvent, Span>();

  /** `startSpan` returns a context with the new span, which is active during the operation. */
  function traceChannel<Event extends TracedEvent>(
    name: string,
    startSpan: (event: Event) => Context,
  ): void {
    const channel = tracingChannel<Context, Event>(name);
    channel.start.bindStore(storage, (event) => {
      const started = startSpan(event);
      const span = trace.getSpan(started);
      if (span !== undefined) spans.set(event, span);
      return started;
    });
    channel.asyncEnd.subscribe((message) => {
      const event = message as Event;
      const span = spans.get(event);
      if (event.error instanceof Error) span?.recordException(event.error);
      if ("error" in event) span?.setStatus({ code: SpanStatusCode.ERROR });
      span?.end();
    });
  }

  traceChannel("sordini:send", startSend);
  traceChannel("sordini:process", startProcess);
  traceChannel("sordini:transaction", startTransaction);
}

/** Starts a child of the active span, and writes its `traceparent` into the record. */
function startSend({ topic, addedHeaders }: SendEvent): Context {
  const attributes = { "messaging.system": "sordini", "messaging.destination.name": topic };
  const span = tracer.startSpan(`send ${topic}`, { kind: SpanKind.PRODUCER, attributes });
  const started = trace.setSpan(context.active(), span);
  propagation.inject(started, addedHeaders);
  return started;
}

/** Starts a child of the span that sent the record, which may have run in another process. */
function startProcess({ group, record }: ProcessEvent): Context {
  const parent = propagation.extract(ROOT_CONTEXT, record.headers, headerGetter);
  const attributes = {
    "messaging.system": "sordini",
    "messaging.destination.name": record.topic,
    "messaging.destination.partition.id": String(record.partition),
    "messaging.consumer.group.name": group,
  };
  const options = { kind: SpanKind.CONSUMER, attributes };
  return trace.setSpan(parent, tracer.startSpan(`process ${record.topic}`, options, parent));
}

function startTransaction({ transactionalId }: TransactionEvent): Context {
  const attributes = { "sordini.transactional_id": transactionalId };
  return trace.setSpan(context.active(), tracer.startSpan("transaction", { attributes }));
}
