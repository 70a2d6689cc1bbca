import type { Endpoint, Timer, Timers } from "@sordini/base";
import type { Socket, SocketHandlers, Sockets } from "@sordini/client/internal";
import {
  CallError,
  type ClientStream,
  type Delegation,
  delegationHeader,
  delegationTokenHeader,
  encodeDelegation,
  isDeniedCall,
  openStream,
  relayService,
  portionKeyOf,
  toCallError,
  writeRelayed,
} from "@sordini/peers/rpc";
import { ConnectError } from "@sordini/security";
import { closingMsMax, connectTimeoutMs, idleCheckIntervalMs } from "./limits.ts";
import type { CallSlot, Channel, SharedChannels, Target } from "./shared-channels.ts";

/** How to reach the broker behind an address that the SDK has learned. */
export interface Route {
  readonly target: Target;
  readonly token: string;
}

export interface RelaySocketsOptions {
  readonly user: Delegation;
  readonly channels: SharedChannels;
  readonly timers: Pick<Timers, "after">;
  /** Returns null if no registered broker has the address. */
  readonly routeTo: (address: Endpoint) => Route | null;
}

/**
 * Gives the SDK relay streams instead of sockets. Each one names a user, so the SDK never gets the
 * rights of the node (docs/design/requests.md#http).
 */
export function relaySockets({ user, channels, timers, routeTo }: RelaySocketsOptions): Sockets {
  return {
    // The user knows the brokers by their ids, and not by their inter-broker ports.
    nameOf(address) {
      const route = routeTo(address);
      return route === null ? undefined : `Broker ${route.target.nodeId}`;
    },
    connect(address, handlers) {
      // The route is looked up for each stream, because a restart changes a broker's token.
      const route = routeTo(address);
      if (route === null) throw new ConnectError(null, "no registered broker has this address");
      const slot = channels.acquire(route.target, portionKeyOf(user), () => socket.closeIfIdle());
      if (slot instanceof CallError) throw new ConnectError(null, slot.message);
      const headers = {
        [delegationHeader]: encodeDelegation(user),
        [delegationTokenHeader]: route.token,
      };
      const socket: RelaySocket = new RelaySocket({ slot, headers, handlers, timers });
      return socket;
    },
  };
}

interface RelaySocketOptions {
  readonly slot: CallSlot<Channel>;
  readonly headers: Readonly<Record<string, string>>;
  readonly handlers: SocketHandlers;
  readonly timers: Pick<Timers, "after">;
}

/**
 * One relay stream. It ends when it is idle, so a client that is never closed leaves nothing open.
 * This side decides, because a broker could end the stream while a request is on its way.
 */
class RelaySocket implements Socket {
  readonly #options: RelaySocketOptions;
  readonly #stream: ClientStream<typeof relayService.relay>;
  /** Checks an open stream for idleness, or resets a closing one. */
  #timer: Timer;
  #wasUsed = true;
  #isOpen = true;

  constructor(options: RelaySocketOptions) {
    const { slot, headers, handlers } = options;
    this.#options = options;
    this.#timer = this.#scheduleIdleCheck();
    this.#stream = openStream(slot.channel, relayService.relay, { headers });
    this.#stream.on("data", ({ data }: { readonly data: Uint8Array }) => handlers.onData(data));
    this.#stream.on("error", (error) => this.#onEnded(reasonOf(toCallError(error))));
    this.#stream.on("end", () => this.#onEnded("the connection was closed"));
    // A refused connection fails the stream, but one that a firewall drops needs this timeout.
    slot.channel.waitForReady(Date.now() + connectTimeoutMs, (error) => {
      if (error) this.#report(`no connection within ${connectTimeoutMs} ms`);
      else if (this.#isOpen) handlers.onConnected();
    });
  }

  write(parts: readonly Uint8Array[], onWritten?: () => void): void {
    this.#wasUsed = true;
    if (this.#isOpen) writeRelayed(this.#stream, Buffer.concat(parts), onWritten);
  }

  /** Resets are rate-limited, so the stream is reset only if the broker does not end it. */
  close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#stream.end();
    this.#timer.cancel();
    this.#timer = this.#options.timers.after(closingMsMax, () => {
      this.#options.slot.releaseCancelled();
      this.#stream.cancel();
    });
  }

  closeIfIdle(): void {
    if (this.#options.handlers.isIdle()) this.#report("the connection was idle");
  }

  #scheduleIdleCheck(): Timer {
    return this.#options.timers.after(idleCheckIntervalMs, () => {
      this.#timer = this.#scheduleIdleCheck();
      if (!this.#wasUsed) this.closeIfIdle();
      this.#wasUsed = false;
    });
  }

  #onEnded(reason: string): void {
    this.#report(reason);
    this.#timer.cancel();
    this.#options.slot.release();
  }

  #report(reason: string): void {
    if (!this.#isOpen) return;
    this.close();
    this.#options.handlers.onClosed(new ConnectError(null, reason));
  }
}

/** A refusal concerns the two nodes and not the user. A retry succeeds after a broker's restart. */
function reasonOf(error: CallError): string {
  const isRefusal = isDeniedCall(error) || error.securityProblem !== null;
  return isRefusal ? `the nodes do not trust each other: ${error.message}` : error.message;
}
