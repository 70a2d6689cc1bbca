import { type TracingChannel, tracingChannel } from "node:diagnostics_channel";
import type { ProcessEvent, SendEvent, TransactionEvent } from "../types/diagnostics.ts";

// Callers check `hasSubscribers` before they create an event, so unused channels allocate nothing.

export const sendChannel = tracingChannel<SendEvent>("sordini:send");
export const processChannel = tracingChannel<ProcessEvent>("sordini:process");
export const transactionChannel = tracingChannel<TransactionEvent>("sordini:transaction");

/**
 * Publishes the events of an operation that is not a single function call, in the same order as
 * `tracePromise`. Call `end` exactly once.
 */
export class Trace<Event extends { result?: unknown; error?: unknown }> {
  readonly event: Event;
  readonly #channel: TracingChannel<Event>;

  constructor(channel: TracingChannel<Event>, event: Event) {
    this.event = event;
    this.#channel = channel;
    channel.start.runStores(event, () => channel.end.publish(event));
  }

  end(outcome: Pick<Event, "result" | "error">): void {
    const channel = this.#channel;
    const event = Object.assign(this.event, outcome);
    if ("error" in outcome) channel.error.publish(event);
    channel.asyncStart.runStores(event, () => channel.asyncEnd.publish(event));
  }
}
