import { Socket } from "node:net";

/** Called with what has come; the memory is used again after it returns. */
export type Receive = (bytes: Uint8Array) => void;

/** Of one read. Larger ones bring nothing more. */
const bufferBytes = 256 << 10;

/**
 * All sockets of a process read into the same memory, since what was read is taken before the next
 * one reads; not so on Windows, where reads begin before there is anything.
 */
const shared = process.platform === "win32" ? null : Buffer.allocUnsafeSlow(bufferBytes);

interface SocketInternals {
  _handle: unknown;
}

/**
 * Goes on with an accepted connection so that it reads into a fixed buffer: a fifth of the CPU time
 * of streams, and no memory while it is idle. Node offers that to sockets that connect, and to
 * accepted ones only by their handle, which the new socket takes over: `socket` is of no more use.
 */
export function readIntoFixedBuffer(socket: Socket, receive: Receive): Socket {
  const internals = socket as unknown as SocketInternals;
  const handle = internals._handle;
  internals._handle = null;
  const buffer = shared ?? Buffer.allocUnsafeSlow(bufferBytes);
  const callback = (bytes: number): boolean => {
    receive(buffer.subarray(0, bytes));
    return true;
  };
  const options = { handle, noDelay: true, onread: { buffer, callback } };
  const taken = new Socket(options as ConstructorParameters<typeof Socket>[0]);
  taken.on("error", ignore); // it closes as well
  return taken;
}

function ignore(): void {
  // Told otherwise.
}
