import { errorName, formatEndpoint } from "@sordini/base";
import { groupService, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";
import { type CoordinatorContext, findCoordinator } from "../cluster/coordinators.ts";
import { openStream, type StreamContext } from "../cluster/stream.ts";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { coordinatorCallMs, silentBrokerMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import type { OpenStream } from "../runtime/transport.ts";

type Request = RequestOf<typeof groupService.session>;
export type SessionResponse = ReceivedResponseOf<typeof groupService.session>;

export interface SessionStreamOptions extends CoordinatorContext, Omit<StreamContext, "timers"> {
  readonly groupId: string;
  readonly address: Address;
  readonly onChange: () => void;
  /** Called before the stream is closed because another broker is the coordinator now. */
  readonly onReplaced: (coordinator: Address) => void;
  /** Called once when the stream ends for any reason. */
  readonly onClosed: () => void;
}

/** A request-response channel over one stream to a group coordinator. */
export class SessionStream {
  readonly #options: SessionStreamOptions;
  readonly #stream: OpenStream<typeof groupService.session>;
  #response: PromiseWithResolvers<SessionResponse> | null = null;
  #closedBy: SordiniError | null = null;

  constructor(options: SessionStreamOptions) {
    this.#options = options;
    const target = { ...options, timers: options.runtime.timers, kind: "session" } as const;
    this.#stream = openStream(target, groupService.session, {
      onMessage: (message) =>
        message.assignmentChanged ? options.onChange() : this.#response?.resolve(message),
      onDrain: () => {},
      onClosed: (error) => this.close(error),
    });
  }

  get isOpen(): boolean {
    return this.#closedBy === null;
  }

  /** Sends a request. Only one may be in flight. Rejects if the stream ends or times out. */
  async send(request: Request): Promise<SessionResponse> {
    if (this.#closedBy !== null) throw this.#closedBy;
    const { timers } = this.#options.runtime;
    let silentMs = 0;
    const onSilence = (): void => {
      silentMs += silentBrokerMs;
      timer = timers.after(silentBrokerMs, onSilence);
      if (silentMs >= coordinatorCallMs) this.#giveUp();
      else void this.#giveUpIfReplaced();
    };
    let timer = timers.after(silentBrokerMs, onSilence);
    this.#response = Promise.withResolvers();
    this.#stream.write(request);
    try {
      const response = await this.#response.promise;
      const isUnavailable = errorName(response.errorCode) === "COORDINATOR_NOT_AVAILABLE";
      if (isUnavailable) void this.#giveUpIfReplaced();
      return response;
    } finally {
      timer.cancel();
    }
  }

  close(reason: SordiniError): void {
    if (this.#closedBy !== null) return;
    this.#closedBy = reason;
    this.#stream.cancel();
    this.#response?.reject(reason);
    this.#options.onClosed();
  }

  /** Checks for a new coordinator, since a frozen or isolated one cannot report its successor. */
  async #giveUpIfReplaced(): Promise<void> {
    const { groupId, address, brokers } = this.#options;
    brokers.avoid([address]);
    // If the lookup fails, keep waiting for the current coordinator.
    const found = await findCoordinator(this.#options, { groupId }).catch(() => address);
    if (formatEndpoint(found) === formatEndpoint(address) || !this.isOpen) return;
    this.#options.onReplaced(found);
    this.#giveUp();
  }

  #giveUp(): void {
    const target = formatEndpoint(this.#options.address);
    this.close(new TimeoutError(`The group coordinator at ${target} is not responding`));
  }
}
