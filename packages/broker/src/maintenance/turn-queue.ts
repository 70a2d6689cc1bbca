import { Fifo, type Timers, type TopicId } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";

/**
 * Work on many partitions in turns: so much of it in one turn of the event loop, the rest in the
 * next ones, so that heartbeats and requests come in between. What is added again while it waits is
 * worked on once: the work goes by what is so then, not by what was so when it was added.
 */
export class TurnQueue {
  readonly #timers: Timers;
  readonly #perTurnMax: number;
  readonly #work: (ref: PartitionRef) => void;
  readonly #onEmpty: () => void;
  readonly #waiting = new Fifo<PartitionRef>();
  /** The same by topic: thousands are added in one turn, and a text as the key of each is slow. */
  readonly #numbers = new Map<TopicId, Set<number>>();
  #leftThisTurn: number;
  #isDue = false;

  constructor(options: {
    readonly timers: Timers;
    readonly perTurnMax: number;
    readonly work: (ref: PartitionRef) => void;
    /** Called in a later turn than the one in which the queue was filled. */
    readonly onEmpty?: () => void;
  }) {
    this.#timers = options.timers;
    this.#perTurnMax = options.perTurnMax;
    this.#work = options.work;
    this.#onEmpty = options.onEmpty ?? (() => undefined);
    this.#leftThisTurn = options.perTurnMax;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Does it at once while this turn has room, and nothing waits before it. */
  add(ref: PartitionRef): void {
    this.#startTurn();
    if (this.isEmpty && this.#leftThisTurn > 0) {
      this.#leftThisTurn -= 1;
      this.#work(ref);
      return;
    }
    const numbers = this.#numbers.get(ref.topicId) ?? new Set();
    if (numbers.has(ref.partition)) return;
    this.#numbers.set(ref.topicId, numbers.add(ref.partition));
    this.#waiting.push(ref);
  }

  #startTurn(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    this.#timers.soon(() => {
      this.#isDue = false;
      this.#leftThisTurn = this.#perTurnMax;
      if (!this.isEmpty) this.#run();
    });
  }

  #run(): void {
    while (this.#leftThisTurn > 0 && !this.isEmpty) {
      this.#leftThisTurn -= 1;
      const ref = this.#waiting.shift() as PartitionRef;
      const numbers = this.#numbers.get(ref.topicId) as Set<number>;
      numbers.delete(ref.partition);
      if (numbers.size === 0) this.#numbers.delete(ref.topicId);
      this.#work(ref);
    }
    if (this.isEmpty) this.#onEmpty();
    else this.#startTurn();
  }
}
