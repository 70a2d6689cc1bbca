import { connect, type OnReadOpts, type Socket as NetSocket } from "node:net";
import { type ClientSecurity, ConnectError, secureStepMsMax } from "@sordini/security";
import { apis, encodeRequest } from "@sordini/wire";
import { keepAliveMs, silentBrokerMs } from "../limits.ts";
import type { Address } from "./address.ts";
import { Deadline } from "./deadline.ts";
import type { Socket, SocketHandlers, Sockets } from "./sockets.ts";
import { realTime } from "./real-time.ts";

export interface NodeSocketsOptions extends Pick<ClientSecurity, "tls"> {
  /** The time limit of the TCP handshake, for an address whose packets are dropped. */
  readonly connectTimeoutMs: number;
}

const readBufferBytes = 256 << 10;
/** All sockets share it, because Node fills it and calls back in one synchronous step. */
let readBuffer: Uint8Array | undefined;

/** Implements `Sockets` with TCP, and with TLS if `options` asks for it. */
export function nodeSockets(options: NodeSocketsOptions): Sockets {
  return { connect: (address, handlers) => open(address, handlers, options) };
}

function open(
  { host, port }: Address,
  handlers: SocketHandlers,
  { tls = false, connectTimeoutMs }: NodeSocketsOptions,
): Socket {
  const tcpSocket = connect({
    host,
    port,
    onread: tls === false ? readsOf(handlers) : undefined,
  }).unref();
  let socket = tcpSocket;
  let isClosed = false;
  const onClosed = (cause?: unknown): void => handlers.onClosed(reasonOf(cause));
  const deadline = new Deadline(realTime, connectTimeoutMs, () =>
    onClosed(new Error(`no connection within ${connectTimeoutMs} ms`)),
  );
  const start = (connected: NetSocket): void => {
    socket = connected.unref().on("data", (chunk: Buffer) => handlers.onData(chunk));
    handlers.onConnected();
  };
  tcpSocket.on("error", onClosed).once("connect", () => {
    deadline.cancel();
    tcpSocket.setNoDelay(true).setKeepAlive(true, keepAliveMs);
    if (tls === false) return start(tcpSocket.once("end", onClosed).once("close", onClosed));
    tcpSocket.off("error", onClosed).on("error", () => undefined); // The TLS socket reports it.
    const onOutcome = (reason: ConnectError | null): void => {
      if (socket !== tcpSocket) onClosed(reason);
    };
    const startTimer = (onLate: () => void) =>
      new Deadline(realTime, Math.max(connectTimeoutMs, secureStepMsMax), onLate);
    import("@sordini/security/tls-client")
      .then(({ startTls }) => startTls(tcpSocket, { host, tls, startTimer }, onOutcome))
      .then(start, async (cause: unknown) => {
        const isUnexplained = !isClosed && reasonOf(cause).problem === null;
        if (!isUnexplained || !(await respondsInPlaintext({ host, port }))) return onClosed(cause);
        onClosed(new ConnectError("tlsUnsupported", "its listener does not use TLS"));
      });
  });
  return {
    write(parts, onWritten) {
      const onLast =
        onWritten && ((error?: Error | null) => (error ? onClosed(error) : onWritten()));
      if (parts.length === 1) return void socket.write(parts[0] as Uint8Array, onLast);
      socket.cork();
      for (const [index, part] of parts.entries()) {
        socket.write(part, index === parts.length - 1 ? onLast : undefined);
      }
      socket.uncork();
    },
    close() {
      isClosed = true;
      deadline.cancel();
      socket.destroy();
    },
  };
}

/**
 * A plaintext listener closes a TLS connection without a response, as a restarting broker does. An
 * empty ApiVersions request tells them apart. It carries no data, and only selects the error.
 */
function respondsInPlaintext(address: Address): Promise<boolean> {
  const header = { apiVersion: 0, correlationId: 1, clientId: null };
  const probe = connect(address).unref();
  probe.write(Buffer.concat(encodeRequest(apis.apiVersions, header, {})));
  return new Promise<boolean>((resolve) => {
    const giveUp = (): void => resolve(false);
    probe.setTimeout(silentBrokerMs, giveUp).on("error", giveUp).once("close", giveUp);
    // The size of a response begins with a zero byte, and a TLS alert does not.
    probe.once("data", (chunk: Buffer) => resolve(chunk[0] === 0));
  }).finally(() => probe.destroy());
}

/** Replaces "data" events, for which Node allocates 64 KiB in each read. */
function readsOf(handlers: SocketHandlers): OnReadOpts {
  return {
    buffer: (readBuffer ??= new Uint8Array(readBufferBytes)),
    callback(length, buffer) {
      handlers.onData(buffer.subarray(0, length));
      return true;
    },
  };
}

function reasonOf(cause: unknown): ConnectError {
  if (cause instanceof ConnectError) return cause;
  // The error for a host with several addresses has no message of its own.
  const { message, errors } = (cause ?? {}) as { message?: string; errors?: Error[] };
  return new ConnectError(null, message || errors?.at(-1)?.message || "the connection was closed");
}
