import { type Millis, Prng } from "@sordini/base";
import { type QueuedEvent, EventQueue } from "./event-queue.ts";
import { RollingHash } from "./rolling-hash.ts";
import { MicrotaskDrainer } from "./ticks.ts";

/** A scheduled event. Cancelling it after it has run has no effect. */
export interface Scheduled {
  cancel(): void;
}

interface WorldEvent extends QueuedEvent, Scheduled {
  /** A short description for the timeline. */
  readonly what: string;
  readonly run: () => void;
  isCancelled: boolean;
}

export interface WorldOptions {
  readonly seed: number;
  /** Receives a timeline line for each event. Tracing costs one string per event. */
  readonly trace?: ((line: string) => void) | undefined;
  /** Called after each event, once its microtasks have run. */
  readonly afterEvent?: () => void;
}

const startMs = 1_000;
/** The resolution of virtual time. It is a power of two, so that sums are exact. */
const resolutionMs = 1 / 1_024;

/**
 * Virtual time and the queue of all future events. Microtasks are drained between events, so that a
 * seed always produces the same run. Randomness comes from named streams, so that removing one
 * fault does not change all the others.
 */
export class World {
  readonly seed: number;
  readonly hash = new RollingHash();
  /** True if any clock has been wrong during this run, so timestamps cannot be compared. */
  hasClockFaults = false;
  readonly #options: WorldOptions;
  readonly #queue = new EventQueue<WorldEvent>();
  readonly #microtasks = new MicrotaskDrainer();
  readonly #scheduling: Prng;
  #nowMs: Millis = startMs;
  #sequence = 0;
  #events = 0;
  #isInTick = false;
  #failure: { readonly error: unknown } | null = null;

  constructor(options: WorldOptions) {
    this.#options = options;
    this.seed = options.seed;
    this.#scheduling = this.stream("scheduling");
  }

  get nowMs(): Millis {
    return this.#nowMs;
  }

  /** The number of events that have run. */
  get events(): number {
    return this.#events;
  }

  /** True while an event or its microtasks run, which corresponds to one event-loop tick. */
  get isInTick(): boolean {
    return this.#isInTick;
  }

  /** Returns a random stream that is independent of those for other purposes. */
  stream(purpose: string): Prng {
    let hash = this.seed % 0x1_0000_0000;
    for (let i = 0; i < purpose.length; i++) {
      hash = Math.imul(hash ^ purpose.charCodeAt(i), 0x01000193) >>> 0;
    }
    return new Prng(hash * 0x10_0000 + (this.seed % 0x10_0000));
  }

  /** Schedules `run` after `delayMs`. Simultaneous events run in random order. */
  after(delayMs: Millis, what: string, run: () => void): Scheduled {
    const event: WorldEvent = {
      atMs: delayMs > 0 ? this.#nowMs + roundUp(delayMs) : this.#nowMs,
      order: this.#scheduling.uint32(),
      sequence: this.#sequence++,
      what,
      run,
      isCancelled: false,
      cancel: () => {
        event.isCancelled = true;
      },
    };
    this.#queue.push(event);
    return event;
  }

  /** Ends the run with this error after the current event. Only the first error is kept. */
  fail(error: unknown): void {
    this.#failure ??= { error };
  }

  /** Adds a line to the timeline and to the hash. `detail` is not hashed. */
  note(line: string, detail = ""): void {
    this.hash.add(line);
    this.#options.trace?.(`${this.#nowMs.toFixed(3).padStart(12)}  ${line} ${detail}`);
  }

  /**
   * Runs events in order. Returns true as soon as `isDone` holds after an event. Otherwise it
   * advances to `untilMs` and returns false. Throws the error that was passed to `fail`.
   */
  async run(untilMs: Millis, isDone: () => boolean = () => false): Promise<boolean> {
    for (;;) {
      const next = this.#queue.peek();
      if (next === undefined || next.atMs > untilMs) break;
      this.#queue.pop();
      if (next.isCancelled) continue;
      this.#nowMs = next.atMs;
      this.#begin(next);
      await this.#microtasks.drain();
      this.#end();
      if (isDone()) return true;
    }
    this.#nowMs = Math.max(this.#nowMs, untilMs);
    return false;
  }

  #begin(event: WorldEvent): void {
    this.#events += 1;
    this.hash.addNumber(this.#nowMs);
    this.note(event.what);
    this.#isInTick = true;
    event.run();
  }

  #end(): void {
    this.#isInTick = false;
    this.#options.afterEvent?.();
    if (this.#failure !== null) throw this.#failure.error;
  }
}

/** Rounds a delay up, because a wait that is rounded to zero would be repeated forever. */
function roundUp(delayMs: Millis): Millis {
  return Math.ceil(delayMs / resolutionMs) * resolutionMs;
}
