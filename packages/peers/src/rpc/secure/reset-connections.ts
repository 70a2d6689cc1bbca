// An HTTP/2 session over TLS can stop reading for good if a write finds its connection reset. Node
// then emits no event on the session or on its sockets. For example, a broker writes to a
// controller that has just exited. Its channel stays ready, and each call waits for its deadline.

import type { Socket } from "node:net";
import { getSystemErrorName } from "node:util";

const checkIntervalMs = 250;

/** The public `remoteAddress` is cached, so only the socket's handle asks the kernel again. */
interface Handle {
  getpeername?(address: object): number;
}

/** Destroys a connected TCP socket soon after the peer has reset it, even if nothing reads it. */
export function destroyWhenReset(socket: Socket): void {
  const timer = setInterval(() => {
    const handle = Reflect.get(socket, "_handle") as Handle | null | undefined;
    const result = handle?.getpeername?.({}) ?? 0;
    if (result < 0 && getSystemErrorName(result) === "ENOTCONN") socket.destroy();
    if (socket.destroyed) clearInterval(timer);
  }, checkIntervalMs).unref();
}
