import { Fifo } from "@sordini/base";

/** What `KeyQueues` needs to know of a task. */
export interface KeyedTask {
  /** Tasks with the same order key run sequentially. A task without one never waits for another. */
  readonly orderKey: string | null;
  readonly work: { isHeld: boolean };
}

const noTasks: readonly never[] = [];

/**
 * Keeps the tasks of one partition in the order of their keys, and knows which keys are held. It
 * uses no clock and does no I/O.
 *
 * A key is held from a failure, a `RetryAfter` or a slow call until it has no tasks left. The tasks
 * of held keys alternate with all others, so that keys which catch up cannot take every slot
 * (docs/design/sdk.md#failing-keys).
 */
export class KeyQueues<Task extends KeyedTask> {
  /** For each order key with a running or ready task, the tasks that are queued behind it. */
  readonly #queuesByKey = new Map<string, Fifo<Task> | null>();
  readonly #heldKeys = new Set<string | null>();
  readonly #ready = new Fifo<Task>();
  readonly #readyHeld = new Fifo<Task>();
  #prefersHeld = false;
  readonly #postponed = new Set<Task>();

  /** Whether every task that has an order key has ended. */
  get isEmpty(): boolean {
    return this.#queuesByKey.size === 0;
  }

  get hasHeldKeys(): boolean {
    return this.#heldKeys.size > 0;
  }

  /** Whether a task is ready, not counting the tasks of held keys. */
  get hasReady(): boolean {
    return this.#ready.length > 0;
  }

  /** Whether `take` would prefer a newly admitted task to all that are ready. */
  get wantsNewTask(): boolean {
    return this.#ready.length === 0 && !(this.#prefersHeld && this.#readyHeld.length > 0);
  }

  /** The tasks that have had to wait for a retry, until they end. */
  get postponed(): ReadonlySet<Task> {
    return this.#postponed;
  }

  isHeld(key: string | null): boolean {
    return this.#heldKeys.size > 0 && this.#heldKeys.has(key);
  }

  /**
   * Queues a new task behind the earlier ones of its key. Returns true if there are none, and the
   * caller must then pass the task to `take` or `keepReady`.
   */
  admit(task: Task): boolean {
    const { orderKey } = task;
    if (orderKey === null) return true;
    if (!this.#queuesByKey.has(orderKey)) {
      this.#queuesByKey.set(orderKey, null);
      return true;
    }
    const waiting = this.#queuesByKey.get(orderKey) ?? new Fifo();
    this.#queuesByKey.set(orderKey, waiting);
    waiting.push(task);
    return false;
  }

  /** Keeps an admitted task for a later `take`. */
  keepReady(task: Task): void {
    this.#ready.push(task);
  }

  /** Returns the task to start, or null. `admitted` must be null unless `wantsNewTask` is true. */
  take(admitted: Task | null): Task | null {
    const preferred = this.#prefersHeld ? this.#readyHeld.shift() : undefined;
    const task = preferred ?? admitted ?? this.#ready.shift() ?? this.#readyHeld.shift();
    if (task === undefined) return null;
    this.#prefersHeld = preferred === undefined;
    return task;
  }

  /** Holds a key. Unless it was held already, it returns the tasks that are queued behind it. */
  hold(key: string | null): Iterable<Task> {
    if (key === null || this.#heldKeys.has(key)) return noTasks;
    this.#heldKeys.add(key);
    const waiting = this.#queuesByKey.get(key) ?? noTasks;
    for (const task of waiting) task.work.isHeld = true;
    return waiting;
  }

  /** Notes that a held task waits for a retry. It keeps blocking its key. */
  postpone(task: Task): void {
    this.#postponed.add(task);
  }

  /** Lets `take` return a postponed task again. */
  retry(task: Task): void {
    this.#readyHeld.push(task);
  }

  /** Makes the next task of the key ready. A key without further tasks is no longer held. */
  end(task: Task): void {
    const { orderKey, work } = task;
    if (work.isHeld) this.#postponed.delete(task);
    if (orderKey === null) return;
    const next = this.#queuesByKey.get(orderKey)?.shift();
    if (next !== undefined) return (next.work.isHeld ? this.#readyHeld : this.#ready).push(next);
    this.#queuesByKey.delete(orderKey);
    if (work.isHeld) this.#heldKeys.delete(orderKey);
  }
}
