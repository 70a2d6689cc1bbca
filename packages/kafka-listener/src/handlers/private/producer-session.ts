import { errorCode, type Failure, failure, isFailure, type Timer } from "@sordini/base";
import type { ProducerSession } from "@sordini/broker";
import { producerSession, type RequestOf } from "@sordini/wire";
import type { ConnectionLogin } from "../../connections/login.ts";
import { producerPollMs } from "../../limits.ts";
import { type Context, handler } from "../handler.ts";

/** ProducerSession binds one transactional producer to its connection, and reports its fencing. */
export const producerSessionHandler = handler({
  api: producerSession,
  versions: [0, 0],
  operations: ["openProducerSession"],
  async handle(request, context) {
    const known = boundProducers.get(context.login);
    const bound = known ?? new BoundProducer(context);
    boundProducers.set(context.login, bound);
    await (known === undefined ? bound.open(request) : bound.poll());
    if (bound.ended === null) return { errorCode: 0 };
    boundProducers.delete(context.login);
    return { errorCode: errorCode(bound.ended.error), errorMessage: bound.ended.message };
  },
});

/** Each connection has its own login, and at most one producer. */
const boundProducers = new WeakMap<ConnectionLogin, BoundProducer>();

class BoundProducer {
  /** Why the session has ended, or null. */
  ended: Failure | null = null;
  readonly #context: Context<"openProducerSession">;
  #session: ProducerSession | null = null;
  /** Ends the waiting request. */
  #timer: Timer | null = null;
  #respond: (() => void) | null = null;

  constructor(context: Context<"openProducerSession">) {
    this.#context = context;
  }

  async open(request: RequestOf<typeof producerSession>): Promise<void> {
    const context = this.#context;
    const events = { onEnded: (reason: Failure) => this.#end(reason) };
    const opened = await context.broker.openProducerSession({ ...request, events }, context);
    if (isFailure<ProducerSession>(opened)) return this.#end(opened);
    this.#session = opened;
    if (this.ended !== null || context.isClosed()) return this.cancel();
    context.pending?.add(this);
  }

  async poll(): Promise<void> {
    if (this.ended !== null) return;
    await new Promise<void>((resolve) => {
      this.#respond = resolve;
      this.#timer = this.#context.timers.after(producerPollMs, resolve);
    });
  }

  /** Called when the connection closes. */
  cancel(): void {
    this.#end(failure("NETWORK_EXCEPTION", "The producer's connection was closed"));
  }

  #end(reason: Failure): void {
    this.ended ??= reason;
    this.#timer?.cancel();
    this.#context.pending?.delete(this);
    this.#session?.close();
    this.#session = null;
    this.#respond?.();
  }
}
