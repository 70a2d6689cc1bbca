import { formatEndpoint } from "@sordini/base";
import type { Api } from "@sordini/wire";
import { type CoordinatorContext, findCoordinator } from "../cluster/coordinators.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import type { Capabilities } from "../connection/capabilities.ts";
import type { Body, Response, VersionRange } from "../connection/request.ts";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { coordinatorCallMs, silentBrokerMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";

export interface CoordinatorChannelOptions extends CoordinatorContext {
  readonly groupId: string;
  readonly address: Address;
  /** Called before the channel is closed because another broker is the coordinator now. */
  readonly onReplaced: (coordinator: Address) => void;
  /** Called once when the channel ends for any reason. It must not throw. */
  readonly onClosed: () => void;
}

/** A member's own connection to its coordinator, which closes when the coordinator is replaced. */
export class CoordinatorChannel {
  readonly connection: BrokerConnection;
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
    return !this.connection.isClosed;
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

  /** Sends a request that the coordinator responds to without waiting for other members. */
  send<A extends Api>(api: A, body: Body<A>, versions: VersionRange = {}): Promise<Response<A>> {
    const request = { api, body, timeoutMs: coordinatorCallMs, ...versions };
    return this.#watch(this.connection.request(request));
  }

  close(reason: SordiniError): void {
    this.connection.close(reason);
  }

  /** Checks for a new coordinator, since a frozen or isolated one cannot report its successor. */
  async closeIfReplaced(): Promise<void> {
    const { groupId, address, brokers } = this.#options;
    const target = formatEndpoint(address);
    brokers.avoid([address]);
    // If the lookup fails, keep waiting for the current coordinator.
    const found = await findCoordinator(this.#options, { groupId }).catch(() => address);
    if (formatEndpoint(found) === target || !this.isOpen) return;
    this.#options.onReplaced(found);
    this.close(new TimeoutError(`The group coordinator at ${target} is not responding`));
  }

  #watch<Result>(pending: Promise<Result>): Promise<Result> {
    const { timers } = this.#options.runtime;
    const onSilence = (): void => {
      timer = timers.after(silentBrokerMs, onSilence);
      void this.closeIfReplaced();
    };
    let timer = timers.after(silentBrokerMs, onSilence);
    return pending.finally(() => timer.cancel());
  }
}
