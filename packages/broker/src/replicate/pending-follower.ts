import type {
  SenderEvents,
  SenderStream,
  ReplicationHello,
  ReplicationUpdate,
} from "../replication-stream.ts";
import {
  type Budget,
  type Failure,
  failure,
  readinessWaitMsMax,
  type Timer,
  type Timers,
} from "@sordini/base";
import { pendingUpdatesMax } from "../limits.ts";

export interface PendingFollowerOptions {
  readonly timers: Timers;
  /** Bounds the buffered positions, in total and for each claimed follower id. */
  readonly positions: Budget;
  /** Called when the follower is admitted, is refused or disconnects. */
  readonly onEnd: (follower: PendingFollower) => void;
}

/**
 * The stream of a follower whose registration is not in this broker's metadata yet. A real
 * follower's registration arrives shortly, and otherwise the stream times out. Messages are
 * buffered meanwhile and passed to the sender on admission.
 */
export class PendingFollower implements SenderEvents {
  readonly hello: ReplicationHello;
  readonly stream: SenderStream;
  readonly #options: PendingFollowerOptions;
  readonly #timer: Timer;
  #updates: ReplicationUpdate[] = [];
  #positionCount = 0;
  #admitted: SenderEvents | null = null;
  #hasEnded = false;

  constructor(hello: ReplicationHello, stream: SenderStream, options: PendingFollowerOptions) {
    this.hello = hello;
    this.stream = stream;
    this.#options = options;
    this.#timer = options.timers.after(readinessWaitMsMax, () => {
      this.refuse(failure("BROKER_ID_NOT_REGISTERED", unknownRegistration(hello)));
    });
  }

  onUpdate(update: ReplicationUpdate): void {
    if (this.#admitted !== null) this.#admitted.onUpdate(update);
    else if (this.#hasEnded) return;
    else if (this.#hasCapacity) this.#buffer(update);
    else
      this.refuse(failure("INVALID_REQUEST", "The follower sent too much before it was admitted"));
  }

  get #hasCapacity(): boolean {
    return (
      this.#updates.length < pendingUpdatesMax && this.#options.positions.hasCapacity(this.#caller)
    );
  }

  #buffer(update: ReplicationUpdate): void {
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

  /** Hands the stream and its buffered messages to the sender. */
  admit(sender: SenderEvents): void {
    const updates = this.#updates;
    this.#end();
    this.#admitted = sender;
    for (const update of updates) sender.onUpdate(update);
  }

  refuse(error: Failure): void {
    this.#end();
    this.stream.close(error);
  }

  #end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#timer.cancel();
    this.#updates = [];
    this.#options.positions.release(this.#caller, this.#positionCount);
    this.#options.onEnd(this);
  }
}

/** Returns the error message for a follower that is not in this broker's metadata. */
export function unknownRegistration({ followerId, brokerEpoch }: ReplicationHello): string {
  return `Broker ${followerId} is not registered with broker epoch ${brokerEpoch}`;
}
