import type { Timers } from "@sordini/base";
import type { Method, ReceivedResponseOf } from "@sordini/rpc";
import type { SordiniError } from "../errors.ts";
import type { Guard } from "../runtime/guard.ts";
import type { OpenStream } from "../runtime/transport.ts";
import type { Address } from "../runtime/address.ts";
import type { Connections } from "./connections.ts";
import type { ConnectionKind, PooledConnection } from "./grpc-connections.ts";

export interface StreamEvents<M extends Method> {
  /** Called once connected. Not every transport reports this. */
  onConnected?(): void;
  onMessage(message: ReceivedResponseOf<M>): void;
  /** Called when writing may resume after `write` returned false. */
  onDrain(): void;
  /** Called once, as the last event, when the stream ends for any reason other than `cancel`. */
  onClosed(error: SordiniError): void;
}

export interface StreamContext {
  readonly connections: Connections;
  readonly timers: Timers;
  readonly guard: Guard;
}

interface StreamTarget extends StreamContext {
  readonly address: Address;
  /** Default "data". */
  readonly kind?: ConnectionKind;
}

/**
 * Opens a stream to a broker. Neither this function nor the stream throws: an exception from the
 * transport closes the stream and is reported through `onClosed`.
 */
export function openStream<M extends Method>(
  { connections: { grpc: connections }, timers, guard, address, kind = "data" }: StreamTarget,
  method: M,
  events: StreamEvents<M>,
): OpenStream<M> {
  let isOpen = true;
  let pooled: PooledConnection | undefined;
  const end = (): void => {
    if (isOpen && pooled !== undefined) pooled.streamCount -= 1;
    isOpen = false;
  };
  const onClosed = guard.wrap((error: unknown) => {
    if (!isOpen) return;
    end();
    connections.failed(address, error);
    events.onClosed(connections.explain(pooled?.securityFailures.record(error) ?? error, address));
  });
  const open = (): OpenStream<M> => {
    pooled = connections.to(address, kind);
    pooled.streamCount += 1;
    return pooled.connection.openStream(method, {
      onConnected: guard.wrap(() => {
        connections.reached(address);
        if (isOpen) events.onConnected?.();
      }),
      onMessage: guard.wrap((message) => {
        connections.reached(address);
        pooled?.securityFailures.clear();
        if (isOpen) events.onMessage(message);
      }),
      onDrain: guard.wrap(() => {
        if (isOpen) events.onDrain();
      }),
      onClosed,
    });
  };
  const stream = attempt(open, (error) => timers.soon(() => onClosed(error)));
  return {
    write: (message) =>
      attempt(
        () => stream?.write(message),
        (error) => timers.soon(() => onClosed(error)),
      ) ?? false,
    cancel: () => {
      end();
      attempt(
        () => stream?.cancel(),
        () => undefined, // The stream is abandoned either way.
      );
    },
  };
}

function attempt<T>(act: () => T, onThrown: (error: unknown) => void): T | undefined {
  try {
    return act();
  } catch (error) {
    onThrown(error);
    return undefined;
  }
}
