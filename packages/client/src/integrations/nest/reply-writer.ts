import { Logger } from "@nestjs/common";
import type { WritePacket } from "@nestjs/microservices";
import type { Observable, Subscription } from "rxjs";

/** Sends the values of one handler's observable as replies, in order. */
export class ReplyWriter {
  readonly subscription: Subscription;
  readonly #respond: (packet: WritePacket) => unknown;
  readonly #ended = Promise.withResolvers<void>();
  /** Resolves once the last reply is stored or has failed. */
  readonly done: Promise<void> = this.#ended.promise.then(() => this.#sending);
  #sending = Promise.resolve();
  /** The latest packet, until its send begins. */
  #unsent: WritePacket | null = null;
  #hasFailed = false;

  constructor(values: Observable<unknown>, respond: (packet: WritePacket) => unknown) {
    this.#respond = respond;
    this.subscription = values.subscribe({
      next: (response) => this.#add({ response }),
      error: (err: unknown) => this.#add({ err, isDisposed: true }),
      complete: () => {
        // A client before Nest 12 mistakes a separate final message for another value.
        if (this.#unsent === null) this.#add({ isDisposed: true });
        else this.#unsent.isDisposed = true;
      },
    });
    this.subscription.add(this.#ended.resolve);
  }

  /** Ends an observable that has not completed, and sends the requester an error. */
  interrupt(): void {
    if (this.subscription.closed) return;
    this.#add(errorPacket("The server shut down before its last reply"));
    this.subscription.unsubscribe();
  }

  #add(packet: WritePacket): void {
    this.#unsent = packet;
    this.#sending = this.#sending.then(async () => {
      // An interceptor can delay the completion by a few microtasks after the last value.
      await new Promise((resolve) => process.nextTick(resolve));
      if (this.#unsent === packet) this.#unsent = null;
      if (this.#hasFailed || (await this.#trySend(packet))) return;
      // The requester gets an error rather than a stream with a gap.
      this.#hasFailed = true;
      this.subscription.unsubscribe();
      await this.#trySend(errorPacket("Internal server error"));
    });
  }

  async #trySend(packet: WritePacket): Promise<boolean> {
    try {
      await this.#respond(packet);
      return true;
    } catch (error) {
      new Logger("Sordini").error(error);
      return false;
    }
  }
}

function errorPacket(message: string): WritePacket {
  return { err: { status: "error", message }, isDisposed: true };
}
