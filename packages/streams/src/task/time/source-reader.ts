import { Fifo } from "@sordini/base";
import {
  clockSkewMsMax,
  type ScopedTimes,
  type SourceTime,
  type TimeAdvice,
} from "../../contracts/time.ts";
import type { Input } from "../input.ts";
import { Job } from "../job.ts";
import { runHead } from "../stage.ts";
import type { ReaderOptions, TimedReader } from "./reader.ts";

const samplesMax = 50;
/** How many of the records after a jump can show that its timestamp is wrong. */
const lookAheadMax = 100;

export interface SourceReaderOptions extends ReaderOptions {
  readonly committed: SourceTime;
  readonly scopes: readonly string[];
  readonly maxJumpMs: number;
  /** The partition pauses when it is this many records ahead of the slowest one. */
  readonly recordsAheadMax: number;
  readonly wallMs: () => number;
}

/**
 * Derives the watermark of a user's partition from its records. A record's sort time is the largest
 * event time so far, so sorting never changes the order within the partition.
 */
export class SourceReader implements TimedReader {
  readonly input: Input;
  advice: TimeAdvice | null = null;
  readonly #options: SourceReaderOptions;
  /** For each scope, the committed watermark, or the later time it was raised to while idle. */
  readonly #raised: Map<string, number>;
  #smallestRaisedMs = -1;
  #timeMs: number;
  /** The unconfirmed jumps of the last record that was processed, and of the next one. */
  #jumpMs: number;
  #nextJumpMs = -1;
  #untimedFrom: number;
  /** The last reading of the wall clock plus the tolerated skew. A later time is in the future. */
  #presentMs = -1;
  /** The smallest time of the last records, if they were all ahead of the wall clock. */
  #aheadMs = Infinity;
  #isNextAhead = false;
  /** The partition's time after every `recordsPerSample` records, if ahead of the slowest one. */
  readonly #samples = new Fifo<number>();
  readonly #recordsPerSample: number;
  #recordCount = 0;

  constructor(options: SourceReaderOptions) {
    this.input = options.input;
    this.#options = options;
    this.#recordsPerSample = Math.ceil(options.recordsAheadMax / samplesMax);
    this.#raised = new Map(options.scopes.map((scope) => [scope, -1]));
    this.#raise(options.committed.watermarks);
    this.#timeMs = options.committed.timeMs;
    this.#jumpMs = options.committed.jumpMs;
    this.#untimedFrom = options.committed.untimedFrom;
  }

  get nextOffset(): number {
    return this.input.position;
  }

  /** The time that the partition's own records have reached. */
  get recordsTimeMs(): number {
    return this.#timeMs;
  }

  get isPaused(): boolean {
    const slowestMs = this.advice?.slowestMs ?? -1;
    while ((this.#samples.first ?? Infinity) <= slowestMs) this.#samples.shift();
    const { length } = this.#samples;
    return length > 0 && length * this.#recordsPerSample >= this.#options.recordsAheadMax;
  }

  watermarkIn(scope: string): number {
    return Math.max(this.#timeMs, this.#raised.get(scope) as number);
  }

  peek(): number | null {
    const { input, advice } = this;
    const head = input.peek();
    if (head === null) {
      if (advice?.idleWatermarks !== undefined && this.#hasNoTimeSince(advice)) {
        this.#raise(advice.idleWatermarks);
      }
      // The next record of an input with lag may be the oldest of the task (KIP-695).
      return input.isAtEnd ? Infinity : null;
    }
    if (head.message === null) return -1;
    const { timeMs } = head.message.meta;
    this.#nextJumpMs = -1;
    this.#isNextAhead = this.#isAhead(timeMs);
    if (this.#isNextAhead) return this.#peekFuture(timeMs);
    if (this.#confirms(timeMs, this.#jumpMs) && !this.#isAhead(this.#jumpMs)) {
      this.#accept(this.#jumpMs);
    }
    const reachedMs = Math.max(this.#timeMs, this.#smallestRaisedMs);
    if (timeMs > reachedMs + this.#options.maxJumpMs) return this.#peekJump(timeMs);
    this.#accept(timeMs);
    return this.#timeMs;
  }

  runNext(): Job {
    const head = this.input.take();
    const job = new Job({ kind: "record", record: head.record });
    if (head.message !== null) {
      const { timeMs } = head.message.meta;
      this.#jumpMs = this.#nextJumpMs;
      this.#aheadMs = this.#isNextAhead ? Math.min(this.#aheadMs, timeMs) : Infinity;
    }
    if (head.message !== null && !this.#isNextAhead) this.#untimedFrom = -1;
    else if (this.#untimedFrom < 0) this.#untimedFrom = head.record.offset;
    job.sourceTime = { timeMs: this.#timeMs, jumpMs: this.#jumpMs, untimedFrom: this.#untimedFrom };
    if (++this.#recordCount === this.#recordsPerSample) {
      this.#recordCount = 0;
      this.#samples.push(this.#timeMs);
    }
    return runHead(job, head, this.#options);
  }

  /** Whether the task has read up to the advice's end offset, and no event time beyond it. */
  #hasNoTimeSince({ endOffset, untimedFrom }: TimeAdvice): boolean {
    const { position } = this.input;
    if (position === endOffset) return true;
    return position > endOffset && this.#untimedFrom >= 0 && this.#untimedFrom === untimedFrom;
  }

  #isAhead(timeMs: number): boolean {
    if (timeMs > this.#presentMs) this.#presentMs = this.#options.wallMs() + clockSkewMsMax;
    return timeMs > this.#presentMs;
  }

  /**
   * A record that is ahead of the wall clock neither advances time nor waits. If all records are
   * ahead, the app's own clock may be the wrong one, so their times count once it has reached them.
   */
  #peekFuture(timeMs: number): number {
    if (this.#aheadMs <= this.#presentMs) {
      this.#accept(this.#aheadMs);
      this.#aheadMs = Infinity;
      this.#untimedFrom = -1;
    }
    // An earlier jump stays unconfirmed, because this record says nothing about it.
    const hasJump = this.#jumpMs > this.#timeMs && this.#jumpMs <= this.#presentMs;
    this.#nextJumpMs = hasJump ? this.#jumpMs : timeMs;
    return hasJump ? this.#jumpMs : Math.max(0, this.#timeMs);
  }

  /** Lets the following records decide whether time has jumped, or some timestamps are wrong. */
  #peekJump(jumpMs: number): number | null {
    let isConfirmed = false;
    for (let index = 0; index < lookAheadMax; index++) {
      const next = this.input.peekAhead(index);
      if (next === null && !this.input.isAtEnd) return null;
      if (next === null) break;
      if (next.message === null || this.#isAhead(next.message.meta.timeMs)) continue;
      if (!this.#confirms(next.message.meta.timeMs, jumpMs)) return Math.max(0, this.#timeMs);
      isConfirmed = true;
    }
    if (isConfirmed) this.#accept(jumpMs);
    else this.#nextJumpMs = jumpMs;
    return jumpMs;
  }

  #confirms(timeMs: number, jumpMs: number): boolean {
    return timeMs >= jumpMs - this.#options.maxJumpMs / 2;
  }

  #accept(timeMs: number): void {
    this.#timeMs = Math.max(this.#timeMs, timeMs);
  }

  #raise(times: ScopedTimes): void {
    for (const [scope, oldMs] of this.#raised) {
      const newMs = times[scope] ?? -1;
      if (newMs <= oldMs) continue;
      this.#raised.set(scope, newMs);
      this.#smallestRaisedMs = Math.min(...this.#raised.values());
    }
  }
}
