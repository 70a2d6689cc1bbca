// The only module of this package that uses private fields of Node's sockets. It is an optional
// fast path, which avoids an allocation for each read. It saves about 12 % of a broker's CPU time,
// with or without TLS, measured with and without it while one broker stores 1 GiB in batches of
// 256 KiB. acceptor.test.ts and serve-tls.full.test.ts fail when Node changes those fields.

import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { supports } from "@sordini/platform";

/** Receives the bytes of one read. Their memory is reused after it returns. */
export type Receive = (bytes: Uint8Array) => void;

/** The size of one read. Larger reads were no faster. */
const bufferBytes = 256 << 10;

/**
 * All sockets can share one buffer, because each read is consumed before the next one starts. That
 * is not true for plaintext on Windows, where a read starts before data has arrived.
 */
const sharedBuffer = Buffer.allocUnsafeSlow(bufferBytes);

interface SocketInternals {
  _handle?: { readonly useUserBuffer?: unknown } | null;
}

/**
 * Moves a TCP connection to a new socket that reads into a fixed buffer. Node offers its `onread`
 * option only for new sockets, so the new socket takes over the native handle, and `stream` becomes
 * unusable. The caller must handle the new socket's errors.
 *
 * Returns null, and leaves `stream` untouched, unless it is an open plaintext socket with the
 * expected internals. For a TLSSocket, see `readTlsIntoFixedBuffer`.
 */
export function readIntoFixedBuffer(stream: Duplex, receive: Receive): Socket | null {
  if (!(stream instanceof Socket) || "encrypted" in stream) return null;
  const internals = stream as SocketInternals;
  const handle = internals._handle;
  if (typeof handle?.useUserBuffer !== "function") return null;
  internals._handle = null;
  const buffer = supports.nonBlockingIo ? sharedBuffer : Buffer.allocUnsafeSlow(bufferBytes);
  const callback = (bytes: number): boolean => {
    receive(buffer.subarray(0, bytes));
    return true;
  };
  const options = { handle, noDelay: true, onread: { buffer, callback } };
  return new Socket(options as unknown as ConstructorParameters<typeof Socket>[0]);
}

/**
 * Makes a TLSSocket decrypt into the fixed buffer. Unlike a TCP socket it stays in use, because
 * Node's TLS callbacks throw if their handle has another owner. This sets the fields that the
 * `onread` option would set.
 *
 * Returns false, and leaves `stream` untouched, unless it is an open TLSSocket with the expected
 * internals.
 */
export function readTlsIntoFixedBuffer(stream: Duplex, receive: Receive): boolean {
  if (!("encrypted" in stream)) return false;
  const handle = (stream as SocketInternals)._handle;
  const symbols = Object.getOwnPropertySymbols(stream);
  const bufferKey = symbols.find(({ description }) => description === "kBuffer");
  const callbackKey = symbols.find(({ description }) => description === "kBufferCb");
  if (typeof handle?.useUserBuffer !== "function" || !bufferKey || !callbackKey) return false;
  const callback = (bytes: number): boolean => {
    receive(sharedBuffer.subarray(0, bytes));
    return true;
  };
  Object.assign(stream, { [bufferKey]: sharedBuffer, [callbackKey]: callback });
  handle.useUserBuffer(sharedBuffer);
  stream.resume();
  return true;
}
