import { once } from "node:events";
import { connect, createServer as createHttp2Server, type ServerHttp2Stream } from "node:http2";
import { connect as connectTcp, createServer, type Socket } from "node:net";
import { Duplex, duplexPair } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { Server, ServerCredentials, type ServerInterceptor } from "@grpc/grpc-js";
import { raftService } from "../../src/rpc/index.ts";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  installHttp2Hooks,
  pauseReading,
  releaseDecodedChunks,
  resumeReading,
} from "../../src/connections/internals.ts";

// These tests fail when an upgrade of grpc-js or Node changes the private fields that we use.

async function tcpPair(): Promise<[Duplex, Duplex]> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const client = connectTcp((server.address() as { readonly port: number }).port, "127.0.0.1");
  const [socket] = (await once(server, "connection")) as [Socket];
  server.close();
  return [client, socket];
}

function sessionOver(stream: Duplex) {
  const session = connect("http://localhost", { createConnection: () => stream });
  onTestFinished(() => void stream.destroy());
  return session.on("error", () => undefined);
}

test("the hooks apply their settings and see each stream before grpc-js does", async () => {
  const server = new Server();
  const events: unknown[] = [];
  const isInstalled = installHttp2Hooks(server, {
    options: {},
    settings: { initialWindowSize: 123_456 },
    onSession: () => events.push("session"),
    onStream: (stream, headers, serve) => {
      events.push(headers[":path"], stream.headersSent);
      serve();
    },
  });
  expect(isInstalled).toBe(true);
  const [near, far] = await tcpPair();
  server.createConnectionInjector(ServerCredentials.createInsecure()).injectConnection(far);
  const session = sessionOver(near);
  const call = session.request({ ":path": "/a/b", "content-type": "application/grpc" });
  expect(await once(call, "response")).toContainEqual(
    expect.objectContaining({ "grpc-status": "12" }),
  );
  expect(events).toEqual(["session", "/a/b", false]);
  expect(session.remoteSettings.initialWindowSize).toBe(123_456);
});

test("grpc-js keeps no chunk of a message that it has assembled", async () => {
  const intercepted = Promise.withResolvers<object>();
  const interceptor: ServerInterceptor = (_, call) => {
    intercepted.resolve(call);
    return call as ReturnType<ServerInterceptor>;
  };
  const server = new Server({ interceptors: [interceptor] });
  server.addService({ deliver: raftService.deliver }, { deliver: () => undefined });
  const [near, far] = await tcpPair();
  server.createConnectionInjector(ServerCredentials.createInsecure()).injectConnection(far);
  const headers = { ":path": raftService.deliver.path, "content-type": "application/grpc" };
  sessionOver(near)
    .request(headers)
    .on("error", () => undefined);
  const call = (await intercepted.promise) as { decoder: { write(chunk: Buffer): Buffer[] } };
  expect(releaseDecodedChunks(call)).toBe(true);
  const message = Buffer.alloc(7, "00000000020801", "hex");
  call.decoder.write(message.subarray(0, 6));
  expect(call.decoder.write(message.subarray(6))).toEqual([message]);
  const kept = Object.values<unknown>(call.decoder).flat();
  expect(kept.some((each) => Buffer.isBuffer(each) && each.buffer === message.buffer)).toBe(false);
});

test("a server without the expected fields is left unchanged", () => {
  const server = {};
  expect([installHttp2Hooks(server as Server, {} as never), server]).toEqual([false, {}]);
});

test.each([
  ["a TCP socket", tcpPair],
  ["an in-memory Duplex", async () => duplexPair()],
])("a session on %s receives no streams while reading is paused", async (_, createPair) => {
  const http2 = createHttp2Server();
  const paths: unknown[] = [];
  http2.on("stream", (stream: ServerHttp2Stream, headers) => {
    paths.push(headers[":path"]);
    stream.respond({ ":status": 200 }, { endStream: true });
  });
  const [near, far] = await createPair();
  http2.emit("connection", far);
  const session = sessionOver(near);
  await once(session.request({ ":path": "/first" }), "response");
  await new Promise((resolve) => session.ping(resolve));
  await new Promise(setImmediate); // The session resumes reading when its last write completes.

  pauseReading(far);
  const second = session.request({ ":path": "/second" });
  await sleep(100);
  expect(paths).toEqual(["/first"]);
  resumeReading(far);
  await once(second, "response");
  expect(paths).toEqual(["/first", "/second"]);

  await once(far.destroy(), "close");
  expect(() => resumeReading(far)).not.toThrow();
});

test("a socket's handle counts the bytes of a pending write", async () => {
  const [near, far] = await tcpPair();
  onTestFinished(() => [near, far].forEach((socket) => socket.destroy()));
  const handle = Reflect.get(far, "_handle") as { readonly writeQueueSize?: number };
  expect(handle.writeQueueSize).toBe(0);
  far.write(Buffer.alloc(64 << 20)); // This is more than the kernel's buffers accept.
  expect(handle.writeQueueSize).toBeGreaterThan(0);
});

test("a socket is read again only when its pending write has ended", async () => {
  const handle = { writeQueueSize: 1, readStart: vi.fn() };
  resumeReading(Object.assign(new Duplex(), { _handle: handle }));
  expect(handle.readStart).not.toHaveBeenCalled();
  handle.writeQueueSize = 0;
  await vi.waitFor(() => expect(handle.readStart).toHaveBeenCalledOnce());
});

test("any other Duplex is read again only when its pending write has ended", async () => {
  const [near, far] = duplexPair();
  near.write("unread");
  pauseReading(near);
  resumeReading(near);
  expect(near.isPaused()).toBe(true);
  far.resume();
  await vi.waitFor(() => expect(near.isPaused()).toBe(false));
});

test("a socket has one poll at most, and a pause ends it", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const handle = { writeQueueSize: 1, readStart: vi.fn(), readStop: vi.fn() };
  const socket = Object.assign(new Duplex(), { _handle: handle });
  for (let count = 0; count < 3; count++) resumeReading(socket);
  expect.soft(vi.getTimerCount()).toBe(1);
  pauseReading(socket);
  handle.writeQueueSize = 0;
  vi.runAllTimers();
  expect(handle.readStart).not.toHaveBeenCalled();
});
