import { once } from "node:events";
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from "node:http2";
import type { Socket } from "node:net";
import type { Timers } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import { authenticationService, bytesOf, type RequestOf } from "../../src/rpc/index.ts";
import { SaslListener } from "@sordini/security/sasl";
import { onTestFinished } from "vitest";
import { silentLog } from "../../src/input-guard.ts";
import type { GrpcServer } from "../../src/server.ts";
import { serving } from "../serving.ts";

export interface SaslServer {
  readonly port: number;
  /** The server's end of each connection, in the order in which they were accepted. */
  readonly sockets: readonly Socket[];
  /** The result of each login so far. */
  readonly logins: readonly AuditEvent["result"][];
  /** Moves the server's clock forward, without running its timers. */
  readonly advanceClock: (ms: number) => void;
}

const timers: Timers = {
  after: (delayMs, callback) => {
    const timer = setTimeout(callback, delayMs).unref();
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (callback) => void setImmediate(callback),
};

/**
 * Serves `server` with SASL until the test ends. PLAIN knows alice and bob, and SCRAM-SHA-256 knows
 * alice. All connections report the same remote address.
 */
export async function servingSasl(
  server: GrpcServer,
  { lifetimeMsMax = Number.POSITIVE_INFINITY } = {},
): Promise<SaslServer> {
  const sockets: Socket[] = [];
  const logins: AuditEvent["result"][] = [];
  let offsetMs = 0;
  const passwords = new Map(["alice", "bob"].map((name) => [name, passwordOf(name)]));
  const mechanisms = [
    { mechanism: "PLAIN", passwords, nodeSecret: null },
    {
      mechanism: "SCRAM-SHA-256",
      nodeSecret: { username: "alice", password: passwordOf("alice") },
    },
  ] as const;
  const sasl = await SaslListener.create(
    { listener: "CLIENTS", mechanisms, lifetimeMsMax, failureDelayMs: 0 },
    {
      users: null,
      saltKey: new Uint8Array(32),
      audit: { record: ({ result }) => void logins.push(result) },
      log: silentLog,
      clock: { monotonicMs: () => performance.now() + offsetMs, wallMs: () => Date.now() },
      timers,
    },
  );
  const listener = await serving(server, (socket) => {
    sockets.push(socket);
    Object.defineProperty(socket, "remotePort", { value: 1 });
    const session = sasl.open({ address: "127.0.0.1:1", close: () => void socket.destroy() });
    socket.once("close", () => session.closed());
    return { isEncrypted: false, certificate: null, sasl: session };
  });
  onTestFinished(() => listener[Symbol.dispose]());
  const advanceClock = (ms: number): void => {
    offsetMs += ms;
  };
  return { port: listener.port, sockets, logins, advanceClock };
}

/** An HTTP/2 client that can send what a gRPC library would not. It closes when the test ends. */
export class RawClient {
  readonly session: ClientHttp2Session;
  readonly closed: Promise<void>;

  constructor(port: number) {
    this.session = connect(`http://127.0.0.1:${port}`).on("error", () => undefined);
    this.closed = new Promise((resolve) => this.session.once("close", resolve));
    onTestFinished(() => this.session.destroy());
  }

  open(path: string, headers: Readonly<Record<string, string>> = {}): RawCall {
    const all = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
    return new RawCall(this.session.request({ ...all, ...headers }));
  }

  /** Makes a call with one message, and resolves to its status. */
  call(path: string, message: Uint8Array = new Uint8Array(0)): Promise<number | null> {
    const call = this.open(path);
    call.stream.end(frame(message));
    return call.status;
  }

  logIn(name: string, password = passwordOf(name)): Promise<number | null> {
    return this.call(authenticationService.authenticate.path, plainRequest(name, password));
  }
}

export class RawCall {
  readonly stream: ClientHttp2Stream;
  /** Resolves to the gRPC status when the stream closes, or to null if there was none. */
  readonly status: Promise<number | null>;

  constructor(stream: ClientHttp2Stream) {
    this.stream = stream;
    let code: number | null = null;
    const onHeaders = (headers: Readonly<Record<string, unknown>>): void => {
      if (headers["grpc-status"] !== undefined) code = Number(headers["grpc-status"]);
    };
    stream
      .on("response", onHeaders)
      .on("trailers", onHeaders)
      .on("error", () => undefined);
    this.status = new Promise((resolve) => stream.once("close", () => resolve(code)).resume());
  }

  /** Sends a message and waits for a response. */
  async exchange(message: Uint8Array): Promise<void> {
    this.stream.write(frame(message));
    await once(this.stream, "data");
  }
}

export function passwordOf(name: string): string {
  return `${name}-secret`;
}

export function frame(message: Uint8Array): Buffer {
  const header = Buffer.alloc(5);
  header.writeUInt32BE(message.length, 1);
  return Buffer.concat([header, message]);
}

export function loginRequest(
  request: RequestOf<typeof authenticationService.authenticate>,
): Uint8Array {
  return bytesOf(authenticationService.authenticate.requestSerialize(request));
}

export function plainRequest(name: string, password: string): Uint8Array {
  return loginRequest({ mechanism: "PLAIN", message: Buffer.from(`\0${name}\0${password}`) });
}
