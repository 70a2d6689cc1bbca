import type {
  SenderEvents,
  SenderStream,
  ReplicationHello,
  ReplicationUpdate,
} from "../ports/replication-stream.ts";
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
  /** Bounds the buffered positions, in total and for each declared follower id. */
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
  /** The buffered messages that the sender has not received yet, after admission. */
  #backlog: ReplicationUpdate[] = [];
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
    if (this.#admitted !== null) {
      // Each new message pushes the oldest one out, which keeps their order and bounds the backlog.
      this.#backlog.push(update);
      return this.#admitted.onUpdate(this.#backlog.shift() as ReplicationUpdate);
    }
    if (this.#hasEnded) return;
    if (this.#hasCapacity) this.#buffer(update);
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
    this.#backlog = this.#updates;
    this.#end();
    this.#admitted = sender;
    this.#deliverBacklog(sender);
  }

  /** Delivers one message per event-loop tick, since each may attach many partitions (L10). */
  #deliverBacklog(sender: SenderEvents): void {
    const update = this.#backlog.shift();
    if (update !== undefined) sender.onUpdate(update);
    if (this.#backlog.length > 0) this.#options.timers.soon(() => this.#deliverBacklog(sender));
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
