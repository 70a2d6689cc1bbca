import { formatEndpoint } from "@sordini/base";
import { groupService, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";
import { type CoordinatorContext, findCoordinator } from "../cluster/coordinators.ts";
import { openStream, type StreamContext } from "../cluster/stream.ts";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { coordinatorCallMs, silentCoordinatorMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import type { OpenStream } from "../runtime/transport.ts";

type Request = RequestOf<typeof groupService.session>;
export type Answer = ReceivedResponseOf<typeof groupService.session>;

export interface SessionStreamOptions extends CoordinatorContext, Omit<StreamContext, "timers"> {
  readonly groupId: string;
  readonly address: Address;
  readonly onNews: () => void;
  /** Called once, however it ends. */
  readonly onClosed: () => void;
}

/** One stream to one coordinator, as questions and answers. */
export class SessionStream {
  readonly #options: SessionStreamOptions;
  readonly #stream: OpenStream<typeof groupService.session>;
  #answer: PromiseWithResolvers<Answer> | null = null;
  #closedBy: SordiniError | null = null;

  constructor(options: SessionStreamOptions) {
    this.#options = options;
    const place = { ...options, timers: options.runtime.timers, kind: "session" } as const;
    this.#stream = openStream(place, groupService.session, {
      onMessage: (message) => (message.hasNews ? options.onNews() : this.#answer?.resolve(message)),
      onDrain: () => {},
      onClosed: (error) => this.close(error),
    });
  }

  get isOpen(): boolean {
    return this.#closedBy === null;
  }

  /** One at a time. Rejects when the stream ends, which it also does when no answer comes. */
  async ask(request: Request): Promise<Answer> {
    if (this.#closedBy !== null) throw this.#closedBy;
    const { timers } = this.#options.runtime;
    let silentMs = 0;
    const onSilence = (): void => {
      silentMs += silentCoordinatorMs;
      timer = timers.after(silentCoordinatorMs, onSilence);
      if (silentMs >= coordinatorCallMs) this.#giveUp();
      else void this.#giveUpIfReplaced();
    };
    let timer = timers.after(silentCoordinatorMs, onSilence);
    this.#answer = Promise.withResolvers();
    this.#stream.write(request);
    try {
      return await this.#answer.promise;
    } finally {
      timer.cancel();
    }
  }

  close(why: SordiniError): void {
    if (this.#closedBy !== null) return;
    this.#closedBy = why;
    this.#stream.cancel();
    this.#answer?.reject(why);
    this.#options.onClosed();
  }

  /** A coordinator that is frozen, or cut off, does not say that it has a successor. */
  async #giveUpIfReplaced(): Promise<void> {
    const { groupId, address } = this.#options;
    // While nobody knows a better one, this one is waited for.
    const found = await findCoordinator(this.#options, groupId).catch(() => address);
    if (formatEndpoint(found) !== formatEndpoint(address)) this.#giveUp();
  }

  #giveUp(): void {
    const target = formatEndpoint(this.#options.address);
    this.close(new TimeoutError(`the group's coordinator at ${target} does not answer`));
  }
}
