import type { Millis } from "@sordini/base";
import type { Framing } from "../preparation/framing.ts";
import type { Wait } from "../retries/wait-reporter.ts";
import type { Owner, Pending } from "./owner.ts";
import type { TopicWriter } from "./topic-writer.ts";

/** A call of `send`, `sendMany` or `ready` that needs metadata, buffer space or its serdes. */
export interface WaitingCall {
  readonly owner: Owner;
  /** The time on the `RunningClock` from which the call's deadline is counted. */
  readonly sinceMs: Millis;
  /** The estimated memory that the call holds while it waits. */
  readonly sizeBytes: number;
  /** Null if the call's serdes need no preparation. */
  readonly framing: Framing | null;
  readonly signal: AbortSignal | undefined;
  readonly outcome: Omit<PromiseWithResolvers<unknown>, "resolve">;
  /** Appends the next record, if any. Returns false once the call is done. Never throws. */
  putNext(): boolean;
}

/** An accumulator's state for one topic. Waiting calls are served in order, before any new one. */
export class TopicEntry {
  readonly name: string;
  /** Null until the topic has been found. */
  writer: TopicWriter | null = null;
  needsLookup = true;
  /** Aborts the running lookup, if there is one. */
  lookup: AbortController | null = null;
  first: Waiter | null = null;
  last: Waiter | null = null;
  waitingBytes = 0;
  /** Whether calls have waited for `stalledTopicMs`, and nothing was acknowledged in that time. */
  isStalled = false;
  /** Whether serving has yielded to the event loop and continues in the next tick. */
  isYielding = false;
  /** The waiter whose serdes are being prepared, if any, and the failed attempts. */
  preparing: { readonly waiter: Waiter; readonly wait: Wait } | null = null;

  constructor(name: string) {
    this.name = name;
  }

  /** Fails the waiting calls in order, up to the first one that is not affected. */
  failWaiting(error: unknown, isAffected: (call: WaitingCall) => boolean = () => true): void {
    while (this.first !== null && isAffected(this.first.call)) this.first.fail(error);
  }
}

/** A call in its topic's wait queue, which is a linked list so that any call can leave it. */
export class Waiter implements Pending {
  readonly call: WaitingCall;
  /** Null once the call has left the queue. */
  #entry: TopicEntry | null;
  #previous: Waiter | null;
  next: Waiter | null = null;

  /** Adds the call to the end of the queue. */
  static enqueue(entry: TopicEntry, call: WaitingCall): void {
    const waiter = new Waiter(entry, call);
    if (entry.last === null) entry.first = waiter;
    else entry.last.next = waiter;
    entry.last = waiter;
    entry.waitingBytes += call.sizeBytes;
    call.owner.add(waiter);
  }

  private constructor(entry: TopicEntry, call: WaitingCall) {
    this.call = call;
    this.#entry = entry;
    this.#previous = entry.last;
  }

  whenSettled(): Promise<unknown> {
    return this.call.outcome.promise;
  }

  fail(error: unknown): void {
    this.leave();
    this.call.outcome.reject(error);
  }

  leave(): void {
    const entry = this.#entry;
    if (entry === null) return;
    if (this.#previous === null) entry.first = this.next;
    else this.#previous.next = this.next;
    if (this.next === null) entry.last = this.#previous;
    else this.next.#previous = this.#previous;
    this.#entry = this.#previous = this.next = null;
    entry.waitingBytes -= this.call.sizeBytes;
    if (entry.first === null) entry.isStalled = false;
    this.call.owner.delete(this);
  }
}
