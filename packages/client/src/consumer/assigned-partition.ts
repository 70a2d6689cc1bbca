import type { Millis } from "@sordini/base";
import type { SordiniError } from "../errors.ts";
import type { TopicDefinition, TopicPartition } from "../types/topic.ts";
import type { Stuck } from "../waits.ts";

/** Brings batches of partitions, until it is told to leave one out. */
interface BatchSource {
  unassign(partition: AssignedPartition): void;
}

/** The program said so; its group is moving it; handlers are far behind with it. */
export type PauseReason = "program" | "rebalance" | "backlog";

/** One partition that is read, and how far. */
export class AssignedPartition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  /** How keys and values are read; undefined: as bytes. */
  readonly definition: TopicDefinition | undefined;
  /** Of the topic whose offsets these are: another one of this name counts anew. */
  topicId: string;
  /** Reading began, or begins anew, at the first record of the topic, whichever that is. */
  isAtStart = false;
  /** Offset of the next record that the program gets. */
  position: number;
  /** Offset after the last batch that was given to the program: where fetching begins anew. */
  nextOffset: number;
  /** A leader of an earlier epoch may lack what was read, here or by its group (KIP-320). */
  leaderEpoch = -1;
  /** With `stopAtEnd`: nothing is read from here on. */
  readonly endOffset: number;
  /** Batches that arrive under another id belong to the time before a seek or a move. Grows. */
  assignmentId = 0;
  /** Grows when the rest of a batch that the program is reading must not be given out. */
  version = 0;
  /** How often the program has called `seek`: the last call counts, whichever ends last. */
  seeks = 0;
  /** Nothing is fetched while there is one. */
  readonly pauses = new Set<PauseReason>();
  /** The stream that brings its batches; null while it waits to be placed on one. */
  stream: BatchSource | null = null;
  /** Of which topic and under which leader it was placed last: a stream knows it by that. */
  placedAt: { readonly topicId: string; readonly leaderEpoch: number } | null = null;
  placedAtMs: Millis = 0;
  retryAtMs = 0;
  failures = 0;
  unknownSinceMs: Millis | null = null;
  lastError: SordiniError | null = null;
  #stuckSinceMs: Millis | null = null;

  constructor(
    { topic, partition }: TopicPartition,
    start: {
      readonly definition: TopicDefinition | undefined;
      readonly topicId: string;
      readonly offset: number;
      readonly endOffset: number;
    },
  ) {
    this.topic = topic;
    this.partition = partition;
    this.definition = start.definition;
    this.topicId = start.topicId;
    this.position = start.offset;
    this.nextOffset = start.offset;
    this.endOffset = start.endOffset;
  }

  get isFinished(): boolean {
    return this.nextOffset >= this.endOffset;
  }

  /** What there is to tell while nothing can be read; null while something may come. */
  get stuck(): Stuck | null {
    const sinceMs = this.#stuckSinceMs;
    if (sinceMs === null) return null;
    const { failures: attempts, lastError: error } = this;
    return { place: this, sinceMs, attempts, error };
  }

  failed(error: SordiniError, nowMs: Millis): void {
    this.failures++;
    this.lastError = error;
    this.#stuckSinceMs ??= nowMs;
  }

  recovered(): void {
    this.failures = 0;
    this.lastError = null;
    this.#stuckSinceMs = null;
    this.unknownSinceMs = null;
  }

  /** Another topic has this name now: its first record is the next one. */
  startAnew(topicId: string): void {
    this.topicId = topicId;
    this.leaderEpoch = -1;
    this.unknownSinceMs = null;
    this.retryAtMs = 0;
  }

  /** Continues at another offset, whatever was given out before. */
  moveTo(offset: number): void {
    if (offset > this.nextOffset) this.leaderEpoch = -1;
    this.position = offset;
    this.nextOffset = offset;
    this.isAtStart = false;
    this.version++;
  }
}
