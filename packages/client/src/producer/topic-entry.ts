import type { Fifo, Millis } from "@sordini/base";
import type { RecordContent } from "@sordini/records";
import type { RecordMetadata } from "../types/producer.ts";
import type { TopicWriter } from "./topic-writer.ts";

/** A send that is waiting for topic metadata or buffer space. */
export interface WaitingSend {
  readonly kind: "send";
  readonly sinceMs: Millis;
  readonly content: RecordContent;
  readonly timestampMs: number;
  readonly partition: number | undefined;
  readonly signal: AbortSignal | undefined;
  readonly outcome: PromiseWithResolvers<RecordMetadata>;
}

export type Waiter = WaitingSend | WaitingMany | WaitingCaller;

/** A `sendMany` call that still has records to append. */
export interface WaitingMany {
  readonly kind: "many";
  readonly sinceMs: Millis;
  readonly outcome: PromiseWithResolvers<RecordMetadata[]>;
  /** Appends the next record. Returns false if none is left or the call failed. Never throws. */
  readonly putNext: () => boolean;
}

/** A `ready` call, which waits in the same queue as sends. */
export interface WaitingCaller {
  readonly kind: "caller";
  readonly sinceMs: Millis;
  readonly outcome: PromiseWithResolvers<void>;
}

/** A producer's state for one topic. Waiting sends are served in order, before any new send. */
export interface TopicEntry {
  readonly name: string;
  /** Null until the topic's metadata is known. */
  writer: TopicWriter | null;
  readonly waiting: Fifo<Waiter>;
  isLookupRunning: boolean;
  /** Whether serving has yielded to the event loop and continues in the next tick. */
  isYielding: boolean;
}
