import { chunkBytesMax, type Timers } from "@sordini/base";
import { peerCallsPerMessageMax } from "../limits.ts";

/** Collects the items of one event-loop tick, and sends them in as few messages as possible. */
export class MessageBatcher<Item> {
  readonly #timers: Pick<Timers, "soon">;
  readonly #send: (items: readonly Item[]) => void;
  #items: Item[] = [];
  #payloadBytes = 0;

  constructor(timers: Pick<Timers, "soon">, send: (items: readonly Item[]) => void) {
    this.#timers = timers;
    this.#send = send;
  }

  add(item: Item, payloadBytes = 0): void {
    if (this.#payloadBytes + payloadBytes > chunkBytesMax) this.#flush();
    this.#payloadBytes += payloadBytes;
    if (this.#items.push(item) === 1) this.#timers.soon(() => this.#flush());
  }

  /** Drops the items that have not been sent. */
  clear(): void {
    this.#items = [];
  }

  #flush(): void {
    this.#payloadBytes = 0;
    while (this.#items.length > 0) this.#send(this.#items.splice(0, peerCallsPerMessageMax));
  }
}
