import type {
  SenderEvents,
  SenderStream,
  ReplicationHello,
  ReplicationUpdate,
} from "../replication-stream.ts";
import { type Budget, type Failure, failure, type Timer, type Timers } from "@sordini/base";
import { waitingFollowerMs, waitingUpdatesMax } from "../limits.ts";

export interface PendingFollowerOptions {
  readonly timers: Timers;
  /** What all that wait may say; the caller is who a follower says it is. */
  readonly positions: Budget;
  /** It was admitted, refused or has gone. */
  readonly onEnd: (waiting: PendingFollower) => void;
}

/**
 * A follower whose hello names a registration that this broker's metadata does not have yet. The
 * controllers told the follower first, so that the news is on its way here; a stranger's never
 * comes. What it says meanwhile is kept for the sender that it gets.
 */
export class PendingFollower implements SenderEvents {
  readonly hello: ReplicationHello;
  readonly stream: SenderStream;
  readonly #options: PendingFollowerOptions;
  readonly #timer: Timer;
  #updates: ReplicationUpdate[] = [];
  #positionCount = 0;
  #admitted: SenderEvents | null = null;
  #isOver = false;

  constructor(hello: ReplicationHello, stream: SenderStream, options: PendingFollowerOptions) {
    this.hello = hello;
    this.stream = stream;
    this.#options = options;
    this.#timer = options.timers.after(waitingFollowerMs, () => {
      this.refuse(failure("BROKER_ID_NOT_REGISTERED", notKnown(hello)));
    });
  }

  onUpdate(update: ReplicationUpdate): void {
    if (this.#admitted !== null) this.#admitted.onUpdate(update);
    else if (this.#isOver) return;
    else if (this.#hasRoom) this.#keep(update);
    else this.refuse(failure("INVALID_REQUEST", "too much was sent before an answer"));
  }

  get #hasRoom(): boolean {
    return (
      this.#updates.length < waitingUpdatesMax && this.#options.positions.hasCapacity(this.#caller)
    );
  }

  #keep(update: ReplicationUpdate): void {
    const count = update.positions.length + update.detach.length;
    this.#positionCount += count;
    this.#options.positions.acquire(this.#caller, count);
    this.#updates.push(update);
  }

  get #caller(): string {
    return String(this.hello.followerId);
  }

  onDrain(): void {
    this.#admitted?.onDrain();
  }

  onClosed(): void {
    this.#end();
    this.#admitted?.onClosed();
  }

  /** The metadata has come: from now on it is that sender's. */
  admit(sender: SenderEvents): void {
    const updates = this.#updates;
    this.#end();
    this.#admitted = sender;
    for (const update of updates) sender.onUpdate(update);
  }

  refuse(why: Failure): void {
    this.#end();
    this.stream.close(why);
  }

  #end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#timer.cancel();
    this.#updates = [];
    this.#options.positions.release(this.#caller, this.#positionCount);
    this.#options.onEnd(this);
  }
}

export function notKnown({ followerId, brokerEpoch }: ReplicationHello): string {
  return `this broker knows of no registration of broker ${followerId} in epoch ${brokerEpoch}`;
}
