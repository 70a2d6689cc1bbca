import { Fifo } from "@sordini/base";

/** The state of one partition that can wait in a `RoundRobin`. */
export interface Queueable {
  readonly topic: string;
  /** Only the `RoundRobin` changes this. A Set would cost more for each record. */
  isQueued: boolean;
}

/**
 * A queue that alternates between topics, and between the partitions of each. A topic with one
 * partition therefore does not wait for the thousand partitions of another.
 */
export class RoundRobin<Item extends Queueable> {
  /** The queues of the topics that have items. */
  readonly #order = new Fifo<Fifo<Item>>();
  readonly #byTopic = new Map<string, Fifo<Item>>();
  #lastTopic = "";

  get isEmpty(): boolean {
    return this.#order.length === 0;
  }

  /** Adds the item at the back of its topic, unless it is queued already. */
  add(item: Item): void {
    if (item.isQueued) return;
    item.isQueued = true;
    let items = this.#byTopic.get(item.topic);
    if (items === undefined) this.#byTopic.set(item.topic, (items = new Fifo()));
    if (items.length === 0) this.#order.push(items);
    items.push(item);
  }

  shift(): Item | undefined {
    const items = this.#order.shift();
    if (items === undefined) return undefined;
    const item = items.shift() as Item;
    item.isQueued = false;
    if (items.length > 0) this.#order.push(items);
    // An empty queue is deleted one call later, because its item is usually added again at once.
    if (item.topic !== this.#lastTopic && this.#byTopic.get(this.#lastTopic)?.length === 0) {
      this.#byTopic.delete(this.#lastTopic);
    }
    this.#lastTopic = item.topic;
    return item;
  }
}
