import type { Fifo, Millis } from "@sordini/base";
import type { RecordContent } from "@sordini/records";
import type { RecordMetadata } from "../types/producer.ts";
import type { TopicWriter } from "./topic-writer.ts";

/** A send that waits for its topic to be known, or for buffer space. */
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

/** A `sendMany`, of which records are left. */
export interface WaitingMany {
  readonly kind: "many";
  readonly sinceMs: Millis;
  readonly outcome: PromiseWithResolvers<RecordMetadata[]>;
  /** There is room for one more. False: there was none, or no more will be sent. Never throws. */
  readonly putNext: () => boolean;
}

/** A caller of `ready`, in line with the sends. */
export interface WaitingCaller {
  readonly kind: "caller";
  readonly sinceMs: Millis;
  readonly outcome: PromiseWithResolvers<void>;
}

/**
 * What a producer knows of one topic. Sends that wait are taken in their order, before any later
 * one.
 */
export interface TopicEntry {
  readonly name: string;
  /** Null until the topic is known. */
  writer: TopicWriter | null;
  readonly waiting: Fifo<Waiter>;
  isLookedUp: boolean;
  /** Goes on in the next turn. */
  isResting: boolean;
}
