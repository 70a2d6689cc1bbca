import type { Client, ServiceError } from "@grpc/grpc-js";
import {
  CallError,
  callUnary,
  healthService,
  type Method,
  openChannel,
  openStream,
  type ReceivedResponseOf,
  type RequestOf,
  toCallError,
} from "@sordini/rpc";
import { type ClientSecurity, secureStepMsMax } from "@sordini/security";
import type { Address } from "./address.ts";
import { requestTimeoutMsMax } from "../limits.ts";
import type { Connection, OpenStream, StreamHandlers, Transport } from "./transport.ts";

export interface GrpcTransportOptions {
  /** Identifies the application in the brokers' logs. */
  readonly clientId: string;
  /** A stream fails if it has no connection after this long. */
  readonly connectTimeoutMs: number;
  /** Default: plaintext, without a login. */
  readonly security?: ClientSecurity;
}

/** Implements `Transport` with grpc-js. */
export class GrpcTransport implements Transport {
  readonly #options: GrpcTransportOptions;

  constructor(options: GrpcTransportOptions) {
    this.#options = options;
  }

  connect(address: Address): Connection {
    const { clientId, connectTimeoutMs, security = {} } = this.#options;
    const grpcOptions = { "grpc.primary_user_agent": clientId, "grpc.enable_retries": 0 };
    const channel = openChannel(address, { security, grpcOptions });
    const needsLogin = security.sasl !== undefined;
    return new GrpcConnection(channel, { connectTimeoutMs, needsLogin });
  }
}

export interface GrpcConnectionOptions extends Pick<GrpcTransportOptions, "connectTimeoutMs"> {
  /** Whether a stream reports that it is connected only after the SASL login. Default: false. */
  readonly needsLogin?: boolean;
  /** Headers that every call carries. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Implements `Connection` on a channel of grpc-js. */
export class GrpcConnection implements Connection {
  readonly #client: Client;
  readonly #connectTimeoutMs: number;
  readonly #needsLogin: boolean;
  readonly #headers: GrpcConnectionOptions["headers"];

  constructor(
    channel: Client,
    { connectTimeoutMs, needsLogin = false, headers }: GrpcConnectionOptions,
  ) {
    this.#client = channel;
    this.#connectTimeoutMs = connectTimeoutMs;
    this.#needsLogin = needsLogin;
    this.#headers = headers;
  }

  async unary<M extends Method>(
    method: M,
    request: RequestOf<M>,
    { timeoutMs }: { readonly timeoutMs: number },
  ): Promise<ReceivedResponseOf<M>> {
    const options = { deadline: deadlineIn(timeoutMs), headers: this.#headers };
    try {
      return await callUnary(this.#client, { method, request, options });
    } catch (error) {
      throw toCallError(error as ServiceError);
    }
  }

  openStream<M extends Method>(method: M, handlers: StreamHandlers<M>): OpenStream<M> {
    const stream = openStream(this.#client, method, { headers: this.#headers });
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
        if (!open) return;
        this.#afterLogin(() => {
          if (open) handlers.onConnected?.();
        });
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

  /** The channel is ready before it has logged in, but it sends a call only afterwards. */
  #afterLogin(callback: () => void): void {
    if (!this.#needsLogin) return callback();
    const timeoutMs = secureStepMsMax;
    // If the login fails, the stream that waits for it reports the error.
    this.unary(healthService.check, {}, { timeoutMs }).then(callback, () => undefined);
  }
}

/** Converts a timeout to the wall-clock deadline that grpc-js expects. */
function deadlineIn(ms: number): number {
  return Date.now() + Math.min(ms, requestTimeoutMsMax);
}
