import { Fifo } from "@sordini/base";
import type { SourceTime, TimeAdvice } from "../../contracts/time.ts";
import type { Input } from "../input.ts";
import { Job } from "../job.ts";
import { runHead } from "../stage.ts";
import type { ReaderOptions, TimedReader } from "./reader.ts";

const samplesMax = 50;
/** How many records without an event time the search for the successor of a jump skips. */
const lookAheadMax = 100;

export interface SourceReaderOptions extends ReaderOptions {
  readonly committed: SourceTime;
  readonly maxJumpMs: number;
  /** The partition pauses when it is this far ahead of the slowest one. It may be infinite. */
  readonly recordsAheadMax: number;
}

/**
 * Derives the watermark of a user's partition from its records. A record's sort time is the largest
 * event time so far, so sorting never changes the order within the partition.
 */
export class SourceReader implements TimedReader {
  readonly input: Input;
  advice: TimeAdvice | null = null;
  watermarkMs: number;
  readonly #options: SourceReaderOptions;
  #timeMs: number;
  /** The unconfirmed jumps of the last record that was processed, and of the next one. */
  #jumpMs: number;
  #nextJumpMs = -1;
  /** The partition's time after every `recordsPerSample` records, if ahead of the slowest one. */
  readonly #samples = new Fifo<number>();
  readonly #recordsPerSample: number;
  #recordCount = 0;

  constructor(options: SourceReaderOptions) {
    this.input = options.input;
    this.#options = options;
    this.#recordsPerSample = Math.ceil(options.recordsAheadMax / samplesMax);
    this.watermarkMs = options.committed.watermarkMs;
    this.#timeMs = options.committed.timeMs;
    this.#jumpMs = options.committed.jumpMs;
  }

  get nextOffset(): number {
    return this.input.position;
  }

  get isPaused(): boolean {
    const slowestMs = this.advice?.slowestMs ?? -1;
    while ((this.#samples.first ?? Infinity) <= slowestMs) this.#samples.shift();
    const { length } = this.#samples;
    return length > 0 && length * this.#recordsPerSample >= this.#options.recordsAheadMax;
  }

  peek(): number | null {
    const { input, advice } = this;
    const head = input.peek();
    if (head === null) {
      if (advice?.endOffset === input.position) {
        this.watermarkMs = Math.max(this.watermarkMs, advice.idleWatermarkMs ?? -1);
      }
      // The next record of an input with lag may be the oldest of the task (KIP-695).
      return input.isAtEnd ? Infinity : null;
    }
    if (head.message === null) return -1;
    const { timeMs } = head.message.meta;
    this.#nextJumpMs = -1;
    if (this.#confirms(timeMs, this.#jumpMs)) this.#accept(this.#jumpMs);
    if (timeMs > this.watermarkMs + this.#options.maxJumpMs) return this.#peekJump(timeMs);
    this.#accept(timeMs);
    return this.#timeMs;
  }

  runNext(): Job {
    const head = this.input.take();
    const job = new Job({ kind: "record", record: head.record });
    if (head.message !== null) this.#jumpMs = this.#nextJumpMs;
    job.sourceTime = { timeMs: this.#timeMs, jumpMs: this.#jumpMs };
    if (++this.#recordCount === this.#recordsPerSample) {
      this.#recordCount = 0;
      this.#samples.push(this.#timeMs);
    }
    return runHead(job, head, this.#options);
  }

  /**
   * Returns false if this partition may still receive a record that precedes the next record of
   * `other`. If it was written before this partition became idle, the watermark follows it.
   */
  yieldTo(other: TimedReader, sortMs: number): boolean {
    const timeMs = Math.min(sortMs, other.watermarkMs);
    if (this.watermarkMs >= timeMs) return true;
    const isOlder = other.nextOffset < (other.advice?.earlierEndOffset ?? -1);
    if (!isOlder || !this.#isSilent()) return false;
    this.watermarkMs = timeMs;
    return true;
  }

  /** Accepts the time of the next record, even if it is a jump, if `other` has come close to it. */
  confirmBy(other: TimedReader, sortMs: number): void {
    if (other === this) return;
    const jumpMs = other instanceof SourceReader ? other.#jumpMs : -1;
    const reachedMs = Math.max(other.watermarkMs, jumpMs);
    if (sortMs <= reachedMs + this.#options.maxJumpMs) this.#accept(sortMs);
  }

  #isSilent(): boolean {
    const { input, advice } = this;
    if (advice === null) return false;
    if (input.peek() === null) return advice.isIdle === true && advice.endOffset === input.position;
    // The partition ends with an unconfirmed jump, which waits for all other records.
    return advice.earlierEndOffset === advice.endOffset && input.position < advice.endOffset;
  }

  /** Lets the following record decide whether time has jumped, or one timestamp is wrong. */
  #peekJump(jumpMs: number): number | null {
    for (let index = 0; index < lookAheadMax; index++) {
      const next = this.input.peekAhead(index);
      if (next === null && !this.input.isAtEnd) return null;
      if (next === null) break;
      if (next.message === null) continue;
      if (this.#confirms(next.message.meta.timeMs, jumpMs)) this.#accept(jumpMs);
      return Math.max(0, this.#timeMs);
    }
    this.#nextJumpMs = jumpMs;
    return jumpMs;
  }

  #confirms(timeMs: number, jumpMs: number): boolean {
    return timeMs >= jumpMs - this.#options.maxJumpMs / 2;
  }

  #accept(timeMs: number): void {
    this.#timeMs = Math.max(this.#timeMs, timeMs);
    this.watermarkMs = Math.max(this.watermarkMs, timeMs);
  }
}
