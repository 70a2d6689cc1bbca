import { formatEndpoint } from "@sordini/base";
import type { ConnectError } from "@sordini/security";
import type { Address } from "./address.ts";

/**
 * The client's view of the network: ordered bytes. It is implemented by node-sockets.ts, by the
 * simulator, and by brokers that relay requests on behalf of a user.
 */
export interface Sockets {
  /**
   * Starts to connect. Handlers are called only after this has returned. It throws if the attempt
   * cannot start, such as Node's ERR_SOCKET_BAD_PORT for an advertised port above 65535. Failures
   * of DNS, TCP and TLS go to `onClosed`.
   */
  connect(address: Address, handlers: SocketHandlers): Socket;
  /** Returns what errors call an address, if the address itself means nothing to the user. */
  nameOf?(address: Address): string | undefined;
}

/** The handlers never throw, and they ignore every event after the socket has been closed. */
export interface SocketHandlers {
  /** Called when bytes may be written, which is after any TLS handshake. */
  onConnected(): void;
  /** The memory of `chunk` may be reused after this call. */
  onData(chunk: Uint8Array): void;
  /** Reports that the socket has failed or that the peer has closed it. `close` follows. */
  onClosed(reason: ConnectError): void;
  /** Returns true if no request would fail if the socket were closed now. */
  isIdle(): boolean;
}

/** An open socket does not keep the process alive. The timer of a pending request does. */
export interface Socket {
  /** Sends the parts in order. They must not change until `onWritten` has been called. */
  write(parts: readonly Uint8Array[], onWritten?: () => void): void;
  close(): void;
}

/** Returns the name of an address in errors, which is usually `host:port`. */
export function targetOf({ sockets }: { readonly sockets: Sockets }, address: Address): string {
  return sockets.nameOf?.(address) ?? formatEndpoint(address);
}
