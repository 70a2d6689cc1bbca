import { formatEndpoint } from "@sordini/base";
import { type ChannelOptions, Client, credentials, type ServiceError } from "@grpc/grpc-js";
import {
  CallError,
  callUnary,
  channelOptions,
  type Method,
  openStream,
  type ReceivedResponseOf,
  type RequestOf,
  toCallError,
} from "@sordini/rpc";
import type { Address } from "./address.ts";
import { requestTimeoutMsMax } from "../limits.ts";
import type { Connection, OpenStream, StreamHandlers, Transport } from "./transport.ts";

export interface GrpcTransportOptions {
  /** Identifies the application in the brokers' logs. */
  readonly clientId: string;
  /** A stream fails if it has no connection after this long. */
  readonly connectTimeoutMs: number;
}

/** Implements `Transport` with grpc-js. */
export class GrpcTransport implements Transport {
  readonly #options: ChannelOptions;
  readonly #connectTimeoutMs: number;

  constructor({ clientId, connectTimeoutMs }: GrpcTransportOptions) {
    this.#connectTimeoutMs = connectTimeoutMs;
    this.#options = {
      ...channelOptions,
      "grpc.primary_user_agent": clientId,
      "grpc.enable_retries": 0,
    };
  }

  connect(address: Address): Connection {
    return new GrpcConnection(
      new Client(formatEndpoint(address), credentials.createInsecure(), this.#options),
      this.#connectTimeoutMs,
    );
  }
}

class GrpcConnection implements Connection {
  readonly #client: Client;
  readonly #connectTimeoutMs: number;

  constructor(client: Client, connectTimeoutMs: number) {
    this.#client = client;
    this.#connectTimeoutMs = connectTimeoutMs;
  }

  async unary<M extends Method>(
    method: M,
    request: RequestOf<M>,
    { timeoutMs }: { readonly timeoutMs: number },
  ): Promise<ReceivedResponseOf<M>> {
    const options = { deadline: deadlineIn(timeoutMs) };
    try {
      return await callUnary(this.#client, { method, request, options });
    } catch (error) {
      throw toCallError(error as ServiceError);
    }
  }

  openStream<M extends Method>(method: M, handlers: StreamHandlers<M>): OpenStream<M> {
    const stream = openStream(this.#client, method);
    let open = true;
    const close = (error: CallError): void => {
      if (!open) return;
      open = false;
      handlers.onClosed(error);
    };
    stream.on("data", (message: ReceivedResponseOf<M>) => {
      if (open) handlers.onMessage(message);
    });
    stream.on("drain", () => {
      if (open) handlers.onDrain();
    });
    stream.on("error", (error: ServiceError) => close(toCallError(error)));
    // A refused connection fails the stream, but one that a firewall drops needs this timeout.
    this.#client.waitForReady(deadlineIn(this.#connectTimeoutMs), (error) => {
      if (error === undefined || error === null) {
        if (open) handlers.onConnected?.();
        return;
      }
      close(new CallError("unreachable", `no connection within ${this.#connectTimeoutMs} ms`));
      stream.cancel();
    });
    stream.on("end", () => close(new CallError("broken", "the broker ended the stream")));
    return {
      write: (message) => stream.write(message),
      cancel: () => {
        open = false;
        stream.cancel();
      },
    };
  }

  close(): void {
    this.#client.close();
  }
}

/** Converts a timeout to the wall-clock deadline that grpc-js expects. */
function deadlineIn(ms: number): number {
  return Date.now() + Math.min(ms, requestTimeoutMsMax);
}
