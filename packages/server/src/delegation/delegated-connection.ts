import type { Endpoint } from "@sordini/base";
import {
  type Connection,
  GrpcConnection,
  type OpenStream,
  type StreamHandlers,
} from "@sordini/client/internal";
import {
  CallError,
  type Delegation,
  delegated,
  delegationHeader,
  delegationTokenHeader,
  encodeDelegation,
  isDeniedCall,
  type Method,
  type ReceivedResponseOf,
  type RequestOf,
  shareKeyOf,
} from "@sordini/rpc";
import { connectTimeoutMs } from "./limits.ts";
import type { CallSlot, Channel, SharedChannels, Target } from "./shared-channels.ts";

/** How to reach the broker behind an address that the SDK has learned. */
export interface Route {
  readonly target: Target;
  readonly token: string;
}

export interface DelegatedConnectionOptions {
  readonly user: Delegation;
  readonly channels: SharedChannels;
  /** Returns null if no registered broker has the address. */
  readonly routeTo: (address: Endpoint) => Route | null;
}

/**
 * What the SDK sees as its connection to one broker. It owns no socket: each call borrows a slot
 * on a shared channel. It can make no call but a delegated one, so the SDK never gets the rights of
 * the node.
 */
export class DelegatedConnection implements Connection {
  readonly #address: Endpoint;
  readonly #options: DelegatedConnectionOptions;
  /** The functions that end the open streams. */
  readonly #streams = new Set<() => void>();

  constructor(address: Endpoint, options: DelegatedConnectionOptions) {
    this.#address = address;
    this.#options = options;
  }

  async unary<M extends Method>(
    method: M,
    request: RequestOf<M>,
    options: { readonly timeoutMs: number },
  ): Promise<ReceivedResponseOf<M>> {
    const call = this.#startCall();
    if (call instanceof CallError) throw call;
    try {
      return await call.connection.unary(delegated(method), request, options);
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      if (error.kind === "timedOut") call.slot.releaseCancelled();
      throw toUserError(error);
    } finally {
      call.slot.release();
    }
  }

  openStream<M extends Method>(method: M, handlers: StreamHandlers<M>): OpenStream<M> {
    const call = this.#startCall();
    if (call instanceof CallError) return failedStream(() => handlers.onClosed(call));
    const stream = call.connection.openStream(delegated(method), {
      onConnected: () => handlers.onConnected?.(),
      onMessage: (message) => handlers.onMessage(message),
      onDrain: () => handlers.onDrain(),
      onClosed: (error) => {
        this.#streams.delete(end);
        call.slot.release();
        handlers.onClosed(toUserError(error));
      },
    });
    const cancel = (): void => {
      this.#streams.delete(end);
      call.slot.releaseCancelled();
      stream.cancel();
    };
    const end = (): void => {
      cancel();
      handlers.onClosed(new CallError("cancelled", "the connection was closed"));
    };
    this.#streams.add(end);
    return { write: (message) => stream.write(message), cancel };
  }

  close(): void {
    for (const end of this.#streams) end();
  }

  /** The route is looked up for each call, because a restart changes a broker's token. */
  #startCall(): { readonly connection: Connection; readonly slot: CallSlot<Channel> } | CallError {
    const { user, channels, routeTo } = this.#options;
    const route = routeTo(this.#address);
    if (route === null) {
      return new CallError("unreachable", "no registered broker has this address");
    }
    const slot = channels.acquire(route.target, shareKeyOf(user), () => undefined);
    if (slot instanceof CallError) return slot;
    const headers = {
      [delegationHeader]: encodeDelegation(user),
      [delegationTokenHeader]: route.token,
    };
    return { connection: new GrpcConnection(slot.channel, { connectTimeoutMs, headers }), slot };
  }
}

/** Rewords the errors that concern the two nodes, and not the user's request. */
function toUserError(error: CallError): CallError {
  const { message, cause, securityProblem } = error;
  if (!isDeniedCall(error) && securityProblem === null) return error;
  // The call was not executed. A retry succeeds if the broker has only restarted.
  const reason = `the nodes do not trust each other: ${message}`;
  return new CallError("unreachable", reason, { cause });
}

/** Returns a stream that reports its failure in a later tick, as `Transport` requires. */
function failedStream<M extends Method>(report: () => void): OpenStream<M> {
  const immediate = setImmediate(report);
  return { write: () => true, cancel: () => clearImmediate(immediate) };
}
