// The server's uses of private fields of grpc-js and of Node's sockets. `sendFramesInParts` is an
// optional fast path, and the others check calls and bound memory. The tests in test/connections/
// fail when an upgrade changes the fields.

import type { IncomingHttpHeaders, ServerHttp2Session, ServerHttp2Stream } from "node:http2";
import type { Duplex } from "node:stream";
import type { Server } from "@grpc/grpc-js";
import { frameOf } from "../rpc/index.ts";

export interface Http2Hooks {
  /** Options for Node's `http2.createServer`, for which grpc-js has no equivalent. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly settings: Readonly<Record<string, unknown>>;
  readonly onSession: (session: ServerHttp2Session) => void;
  /** Receives each new stream. grpc-js does not see the stream until `serve` is called. */
  readonly onStream: (
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    serve: () => void,
  ) => void;
}

interface ServerInternals {
  commonServerOptions?: Record<string, unknown> & { settings?: Record<string, unknown> };
  _setupHandlers?: (http2Server: NodeJS.EventEmitter, ...rest: unknown[]) => void;
}

type StreamListener = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void;

/**
 * Installs hooks on the HTTP/2 server that grpc-js will create. grpc-js has no option for the
 * receive window (at the default of 64 KiB, produce streams are three times slower), and its
 * interceptors see a message only after it has been buffered in full.
 *
 * Returns false, and changes nothing, if this version of grpc-js lacks the expected fields.
 */
export function installHttp2Hooks(server: Server, hooks: Http2Hooks): boolean {
  const internals = server as unknown as ServerInternals;
  const { commonServerOptions: common, _setupHandlers: setUpHandlers } = internals;
  if (common === undefined || setUpHandlers === undefined) return false;
  Object.assign(common, hooks.options, { settings: { ...common.settings, ...hooks.settings } });
  internals._setupHandlers = (http2Server, ...rest) => {
    http2Server.on("session", hooks.onSession);
    setUpHandlers.call(server, http2Server, ...rest);
    const [serve] = http2Server.listeners("stream") as StreamListener[];
    if (serve === undefined) return;
    const onStream: StreamListener = (stream, headers) =>
      hooks.onStream(stream, headers, () => serve(stream, headers));
    http2Server.off("stream", serve).on("stream", onStream);
  };
  return true;
}

interface CallInternals {
  serializeMessage?: (message: unknown) => unknown;
  readonly decoder?: {
    /** This is 0 between messages. */
    readonly readState?: number;
    readCompressFlag: Buffer;
    readPartialMessage: Buffer[];
    write: (chunk: Buffer) => Buffer[];
  };
}

const noBytes = Buffer.alloc(0);

/**
 * Makes grpc-js drop the chunks of a message as soon as it has assembled them. It would keep them
 * until the next message starts, so an idle stream could retain 128 MiB that no budget counts.
 *
 * Returns false, and changes nothing, if this version of grpc-js lacks the expected fields.
 */
export function releaseDecodedChunks(call: object): boolean {
  const { decoder } = call as CallInternals;
  if (decoder?.readState !== 0) return false;
  const write = decoder.write.bind(decoder);
  decoder.write = (chunk) => {
    const messages = write(chunk);
    if (decoder.readState === 0) {
      decoder.readCompressFlag = noBytes;
      decoder.readPartialMessage = [];
    }
    return messages;
  };
  return true;
}

/**
 * Stops grpc-js from copying the record batches of a call's responses into a new buffer. grpc-js
 * reads only the length of a frame and passes it to the stream's `write`, which must therefore
 * accept a FrameInParts, as StreamGuard's does. This saves about 12 % of a leader's CPU time,
 * measured with and without it while three brokers replicate 720 MiB in batches of 960 KiB.
 *
 * Returns false, and changes nothing, if this version of grpc-js lacks the expected method.
 */
export function sendFramesInParts(call: object, serialize: (message: unknown) => Buffer): boolean {
  const internals = call as CallInternals;
  if (typeof internals.serializeMessage !== "function") return false;
  internals.serializeMessage = (message) => frameOf(serialize(message));
  return true;
}

/**
 * Stops reading from a stream that an HTTP/2 session uses. A session reads a TCP or TLS socket
 * through its native handle, so `pause` has no effect there. Any other Duplex is simply paused.
 */
export function pauseReading(stream: Duplex): void {
  clearTimeout(polls.get(stream));
  const handle = handleOf(stream);
  if (handle?.readStop === undefined) stream.pause();
  else handle.readStop();
}

/**
 * Undoes `pauseReading` once no write is pending. Resuming earlier would make the session buffer
 * input without limit. A session does not always resume a socket after its write, and the end of
 * that write has no event, so this polls.
 */
export function resumeReading(stream: Duplex): void {
  clearTimeout(polls.get(stream));
  if (stream.destroyed) return;
  const handle = handleOf(stream);
  const pendingBytes = handle?.writeQueueSize ?? stream.writableLength;
  if (pendingBytes > 0) {
    polls.set(stream, setTimeout(() => resumeReading(stream), pendingWritePollMs).unref());
  } else if (handle?.readStart === undefined) stream.resume();
  else handle.readStart();
}

const pendingWritePollMs = 10;
/** One poll for each stream, because a slow reader can keep a write pending for a long time. */
const polls = new WeakMap<Duplex, NodeJS.Timeout>();

interface SocketHandle {
  /** The bytes that the kernel has not accepted yet. */
  readonly writeQueueSize?: number;
  readonly readStop?: () => void;
  readonly readStart?: () => void;
}

/** Only open sockets have a handle. */
function handleOf(stream: Duplex): SocketHandle | null | undefined {
  return (stream as { readonly _handle?: SocketHandle | null })._handle;
}
