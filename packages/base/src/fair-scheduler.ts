import { Fifo } from "./fifo.ts";
import type { Clock, Timers } from "./ports.ts";
import type { Millis } from "./types.ts";

const shortSliceFraction = 0.1;

/** Each limit is optional. At least one queued task starts per tick, if a slot is free. */
export interface FairSchedulerOptions {
  readonly timers: Pick<Timers, "soon">;
  /** The work per event-loop tick. A queued task costs 1 plus what it passes to `charge`. */
  readonly costPerTick?: number;
  /**
   * The time per tick. It applies once to work that starts immediately and once to queued tasks.
   */
  readonly timeSlice?: { readonly clock: Pick<Clock, "monotonicMs">; readonly ms: Millis };
  /**
   * The number of slots for asynchronous work. With this option, work occupies a slot until
   * `finish` is called, and each client can occupy only one.
   */
  readonly concurrency?: number;
  /**
   * Calls `next` within the same tick, once the microtasks of the previous task have run, so that
   * they count against the time slice. By default the next task starts synchronously.
   */
  readonly afterTask?: (next: () => void) => void;
}

/**
 * Bounds the work of one event-loop tick, so that Raft messages and heartbeats never wait long
 * behind client requests (docs/design/requests.md#budgets). Work over the limit is queued for later
 * ticks. Clients are served round robin, and the tasks of one client start in order.
 *
 * The queues are unbounded. Their owner bounds them with a `Budget`, or stops reading from a client
 * that has queued tasks.
 */
export class FairScheduler<Client = string> {
  readonly #options: FairSchedulerOptions;
  readonly #costPerTick: number;
  /** Clients without queued tasks have no entry. */
  readonly #queues = new Map<Client, Fifo<() => void>>();
  /** The clients that have queued tasks and occupy no slot, in the order of service. */
  readonly #ready = new Fifo<Client>();
  /** The clients that occupy a slot. */
  readonly #running = new Set<Client>();
  #cost = 0;
  #sliceStartMs = 0;
  #sliceEndMs = Number.POSITIVE_INFINITY;
  #isTickScheduled = false;
  #shortSlicesLeft = 0;

  constructor(options: FairSchedulerOptions) {
    this.#options = options;
    this.#costPerTick = options.costPerTick ?? Number.POSITIVE_INFINITY;
  }

  /** The cost that the current tick still allows. It is negative after an overrun. */
  get remainingCost(): number {
    return this.#costPerTick - this.#cost;
  }

  /** Whether the current tick has used up its cost or its time. */
  get isExhausted(): boolean {
    if (this.#cost >= this.#costPerTick) return true;
    const { timeSlice } = this.#options;
    return timeSlice !== undefined && timeSlice.clock.monotonicMs() >= this.#sliceEndMs;
  }

  /** Returns whether the client has tasks that have not started yet. */
  hasQueued(client: Client): boolean {
    return this.#queues.has(client);
  }

  /**
   * Returns true, and charges `cost`, if the client may start work immediately. This is the fast
   * path: it allocates nothing. After false, the caller usually calls `enqueue`.
   */
  tryStart(client: Client, cost = 1): boolean {
    this.#scheduleTick();
    if (this.#queues.has(client) || this.isExhausted) return false;
    if (this.#options.concurrency !== undefined) {
      // A slot that has just become free belongs to the clients that are waiting for it.
      if (!this.#hasFreeSlot || this.#ready.length > 0 || this.#running.has(client)) return false;
      this.#running.add(client);
    }
    this.#cost += cost;
    return true;
  }

  /** Queues a task for the end of this tick or a later one. Never calls it synchronously. */
  enqueue(client: Client, task: () => void): void {
    let queue = this.#queues.get(client);
    if (queue === undefined) {
      queue = new Fifo();
      this.#queues.set(client, queue);
      if (!this.#running.has(client)) this.#ready.push(client);
    }
    queue.push(task);
    this.#scheduleTick();
  }

  /** Adds to the cost of the current tick. Work that has started calls this as it proceeds. */
  charge(cost: number): void {
    this.#cost += cost;
  }

  /**
   * Shortens the two time slices of one tick, for the sake of work that advances once per tick.
   * Queued tasks still get half as long as they have waited for their slice. Otherwise a flood of
   * TLS handshakes of 4 ms each would leave them 0.3 ms per tick.
   */
  shortenTick(): void {
    this.#shortSlicesLeft = 2;
  }

  /** Frees the slot that the client occupies. See `concurrency`. */
  finish(client: Client): void {
    if (this.#running.delete(client) && this.#queues.has(client)) this.#ready.push(client);
    if (this.#canStartTask) this.#scheduleTick();
  }

  get #hasFreeSlot(): boolean {
    return this.#running.size < (this.#options.concurrency ?? Number.POSITIVE_INFINITY);
  }

  get #canStartTask(): boolean {
    return this.#ready.length > 0 && this.#hasFreeSlot;
  }

  #scheduleTick(): void {
    if (this.#isTickScheduled) return;
    this.#isTickScheduled = true;
    this.#startTimeSlice();
    this.#options.timers.soon(this.#onTick);
  }

  #startTimeSlice({ isForQueue } = { isForQueue: false }): void {
    const { timeSlice } = this.#options;
    if (timeSlice === undefined) return;
    const fraction = this.#shortSlicesLeft > 0 ? shortSliceFraction : 1;
    this.#shortSlicesLeft = Math.max(0, this.#shortSlicesLeft - 1);
    const now = timeSlice.clock.monotonicMs();
    const waitedMs = isForQueue ? now - this.#sliceStartMs : 0;
    this.#sliceStartMs = now;
    this.#sliceEndMs =
      now + Math.min(Math.max(timeSlice.ms * fraction, waitedMs / 2), timeSlice.ms);
  }

  readonly #onTick = (): void => {
    this.#cost = 0;
    this.#startTimeSlice({ isForQueue: true });
    this.#runTasks({ isFirst: true });
  };

  #runTasks({ isFirst }: { readonly isFirst: boolean }): void {
    const { afterTask } = this.#options;
    let mustRun = isFirst;
    while (this.#canStartTask && (mustRun || !this.isExhausted)) {
      mustRun = false;
      this.#runNextTask();
      if (afterTask !== undefined) return afterTask(() => this.#runTasks({ isFirst: false }));
    }
    this.#isTickScheduled = false;
    if (this.#canStartTask) this.#scheduleTick();
  }

  #runNextTask(): void {
    const client = this.#ready.shift() as Client;
    const queue = this.#queues.get(client) as Fifo<() => void>;
    const task = queue.shift() as () => void;
    if (queue.length === 0) this.#queues.delete(client);
    if (this.#options.concurrency !== undefined) this.#running.add(client);
    else if (queue.length > 0) this.#ready.push(client);
    this.#cost += 1;
    task();
  }
}
