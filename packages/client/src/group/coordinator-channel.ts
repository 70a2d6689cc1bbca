import { formatEndpoint } from "@sordini/base";
import { type Api, openMemberSession } from "@sordini/wire";
import { type CoordinatorContext, findCoordinator, throwIfError } from "../cluster/coordinators.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import type { Capabilities } from "../connection/capabilities.ts";
import type { Body, Response, VersionRange } from "../connection/request.ts";
import { type SordiniError, TimeoutError } from "../errors.ts";
import {
  coordinatorCallMs,
  requestTimeoutMsMax,
  sessionTimeoutMsDefault,
  silentBrokerMs,
} from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { Deadline } from "../runtime/deadline.ts";
import { abortable } from "../retries/waiting.ts";

export interface CoordinatorChannelOptions extends CoordinatorContext {
  readonly groupId: string;
  readonly address: Address;
  /** Returns the member's session timeout, if it is known. */
  readonly sessionTimeoutMs?: () => number | undefined;
  /** Called before the channel is retired because another broker is the coordinator now. */
  readonly onReplaced: (coordinator: Address) => void;
  /** Called once when the connection closes for any reason. It must not throw. */
  readonly onClosed: () => void;
}

/**
 * A member's own connection to its coordinator. It is open, retired or closed. Closing a connection
 * to which a member is bound tells Sordini that the member is dead. A bound channel that seems
 * broken is therefore only retired, and its owner closes it once the next one is bound.
 */
export class CoordinatorChannel {
  readonly connection: BrokerConnection;
  /** The id that was passed to `bind`, or null if the channel is not bound. */
  boundMemberId: string | null = null;
  /** How long the member keeps its partitions after the connection has closed. */
  graceMs = Infinity;
  readonly #retired = new AbortController();
  readonly #options: CoordinatorChannelOptions;
  readonly #ready = Promise.withResolvers<Capabilities>();
  #joinConnection: BrokerConnection | null = null;

  /** The caller must await `ready`. */
  constructor(options: CoordinatorChannelOptions) {
    this.#options = options;
    this.connection = options.brokers.connections.open(options.address, {
      onReady: this.#ready.resolve,
      onClosed: (error) => {
        this.#ready.reject(error);
        this.#joinConnection?.close(error);
        options.onClosed();
      },
    });
  }

  get isOpen(): boolean {
    return !this.connection.isClosed && !this.#retired.signal.aborted;
  }

  /** How long a request waits. The rest of the session is left for another connection. */
  get timeoutMs(): number {
    const { sessionTimeoutMs, brokers } = this.#options;
    const portionMs = Math.ceil((sessionTimeoutMs?.() ?? sessionTimeoutMsDefault) / 3);
    return Math.max(coordinatorCallMs, Math.min(portionMs, brokers.requestTimeoutMs));
  }

  /** A second connection for JoinGroup and SyncGroup, which would block heartbeats and commits. */
  get joinConnection(): BrokerConnection {
    const { brokers, address } = this.#options;
    if (!this.isOpen) return this.connection;
    if (this.#joinConnection?.isClosed !== false) {
      this.#joinConnection = brokers.connections.open(address);
    }
    return this.#joinConnection;
  }

  ready(): Promise<Capabilities> {
    return this.#watch(this.#ready.promise);
  }

  /** Binds a member to the connection on Sordini, which generates the id if it is empty. */
  async bind(memberId: string): Promise<Response<typeof openMemberSession>> {
    const { groupId } = this.#options;
    this.boundMemberId = memberId;
    const session = await this.send(openMemberSession, { groupId, memberId });
    if (session.errorCode !== 0) this.boundMemberId = null;
    this.graceMs = throwIfError(session).graceMs;
    return session;
  }

  /** Sends a request that the coordinator responds to without waiting for other members. */
  send<A extends Api>(api: A, body: Body<A>, versions: VersionRange = {}): Promise<Response<A>> {
    // The connection would close on its own timeout, so `#watch` times a bound channel.
    const timeoutMs = this.boundMemberId === null ? this.timeoutMs : requestTimeoutMsMax;
    const request = { api, body, timeoutMs, ...versions };
    return this.#watch(this.connection.request(request));
  }

  /** Stops using the channel, and rejects its requests. Only a bound one stays connected. */
  retire(reason: SordiniError): void {
    if (this.boundMemberId === null) this.close(reason);
    this.#retired.abort(reason);
  }

  close(reason: SordiniError): void {
    this.connection.close(reason);
  }

  /** Checks for a new coordinator, since a frozen or isolated one cannot report its successor. */
  async retireIfReplaced(): Promise<void> {
    const { groupId, address, brokers } = this.#options;
    const target = formatEndpoint(address);
    brokers.avoid([address]);
    // If the lookup fails, keep waiting for the current coordinator.
    const found = await findCoordinator(this.#options, { groupId }).catch(() => address);
    if (formatEndpoint(found) === target || !this.isOpen) return;
    this.#options.onReplaced(found);
    this.#giveUp();
  }

  #giveUp(): void {
    const target = formatEndpoint(this.#options.address);
    this.retire(new TimeoutError(`The group coordinator at ${target} is not responding`));
  }

  /** Looks for a successor during a silence, and retires a bound channel after its timeout. */
  #watch<Result>(pending: Promise<Result>): Promise<Result> {
    const { runtime } = this.#options;
    const deadline = new Deadline(runtime, this.timeoutMs, () => {
      if (this.boundMemberId !== null) this.#giveUp();
    });
    const onSilence = (): void => {
      timer = runtime.timers.after(silentBrokerMs, onSilence);
      void this.retireIfReplaced();
    };
    let timer = runtime.timers.after(silentBrokerMs, onSilence);
    return abortable(pending, this.#retired.signal).finally(() => {
      timer.cancel();
      deadline.cancel();
    });
  }
}
