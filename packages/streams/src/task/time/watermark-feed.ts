import type { TimeAdvice, Watermarks } from "../../contracts/time.ts";
import { type Job, timeJob } from "../job.ts";
import type { Feed } from "../stage.ts";
import type { TimedReader } from "./reader.ts";
import { RepartitionReader } from "./repartition-reader.ts";
import { SortingReader } from "./sorting-reader.ts";
import { SourceReader } from "./source-reader.ts";

/**
 * Feeds the first stage with the records of all inputs, by their sort times. Whenever a watermark
 * rises, it inserts a job that carries the new watermarks through the stages.
 */
export class WatermarkFeed implements Feed {
  readonly #readers: readonly TimedReader[];
  readonly #sorters: readonly SortingReader[];
  /** For each processor with timers that has several inputs, the readers of those inputs. */
  readonly #merges: readonly (readonly TimedReader[])[];
  #watermarks: Watermarks;
  #isEmpty = false;

  constructor(
    readers: readonly TimedReader[],
    committed: Watermarks,
    merges: readonly (readonly TimedReader[])[],
  ) {
    this.#merges = merges;
    this.#readers = readers;
    this.#sorters = readers.filter((reader) => reader instanceof SortingReader);
    this.#watermarks = committed;
  }

  get isScanning(): boolean {
    return this.#sorters.some((sorter) => sorter.isScanning);
  }

  /** Whether the last `runNext` found neither a record nor a watermark that has to wait. */
  get isDrained(): boolean {
    return this.#isEmpty && !this.#canAdvance(Infinity);
  }

  advise(topic: string, advice: TimeAdvice): void {
    for (const reader of this.#readers) {
      if (reader.input.source.topicName === topic) reader.advice = advice;
    }
  }

  runNext(): Job | null {
    let next: TimedReader | null = null;
    let sortMs = Infinity;
    let isBlocked = false;
    for (const reader of this.#readers) {
      const ownMs = reader.peek();
      isBlocked ||= ownMs === null;
      if (ownMs === null || ownMs >= sortMs) continue;
      next = reader;
      sortMs = ownMs;
    }
    this.#isEmpty = next === null && !isBlocked;
    if (isBlocked) return null;
    const completeBeforeMs = this.#completeBeforeMs(next);
    // No watermark passes a record of another input, so a timer sees a table as of its own time.
    const limitMs = Math.min(sortMs, completeBeforeMs);
    if (this.#canAdvance(limitMs)) return this.#advance(limitMs);
    if (next === null || sortMs >= Math.max(0, completeBeforeMs)) return this.#receive();
    if (next.isPaused) return null;
    if (this.#merges.length > 0) {
      if (!this.#isFirstOfMerges(next, sortMs)) return null;
      if (this.#canAdvance(limitMs)) return this.#advance(limitMs);
    }
    const job = next.runNext();
    job.sortMs = sortMs;
    return job;
  }

  /**
   * Timers follow the slowest input of their processor. A record waits for that input too, because
   * it could otherwise cancel a timer that should have fired before it.
   */
  #isFirstOfMerges(next: TimedReader, sortMs: number): boolean {
    if (next instanceof RepartitionReader) return true;
    for (const readers of this.#merges) {
      if (!readers.includes(next)) continue;
      if (next instanceof SourceReader) for (const peer of readers) next.confirmBy(peer, sortMs);
      for (const peer of readers) {
        if (peer instanceof SourceReader && !peer.yieldTo(next, sortMs)) return false;
      }
    }
    return true;
  }

  /** Returns the time before which no sorted input can receive a record that precedes `next`. */
  #completeBeforeMs(next: TimedReader | null): number {
    // An unsorted repartition topic beside sorted ones is fed by this subtopology, and never waits.
    if (this.#sorters.length === 0 || next instanceof RepartitionReader) return Infinity;
    let smallestMs = Infinity;
    let isUpstreamIdle = next === null || next.nextOffset < (next.advice?.endOffset ?? 0);
    for (const { watermarkMs, advice, input } of this.#sorters) {
      smallestMs = Math.min(smallestMs, watermarkMs);
      const beyondEnd = advice?.isUpstreamIdle ? input.position - advice.endOffset : -1;
      isUpstreamIdle &&= next === null ? beyondEnd === 0 : beyondEnd >= 0;
    }
    return isUpstreamIdle ? Infinity : smallestMs;
  }

  #canAdvance(limitMs: number): boolean {
    return this.#readers.some(
      ({ watermarkMs }, i) => Math.min(watermarkMs, limitMs) > (this.#watermarks[i] as number),
    );
  }

  #advance(limitMs: number): Job {
    this.#watermarks = this.#readers.map(({ watermarkMs }, i) =>
      Math.max(Math.min(watermarkMs, limitMs), this.#watermarks[i] as number),
    );
    const job = timeJob();
    job.watermarks = this.#watermarks;
    return job;
  }

  /** Reads from the sorted input that is furthest behind, which keeps the stores small. */
  #receive(): Job | null {
    let slowest: SortingReader | null = null;
    for (const sorter of this.#sorters) {
      if (sorter.input.peek() === null) continue;
      if (slowest === null || sorter.watermarkMs < slowest.watermarkMs) slowest = sorter;
    }
    return slowest?.receive() ?? null;
  }
}
