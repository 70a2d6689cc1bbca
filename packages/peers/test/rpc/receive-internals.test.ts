import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createSecureServer, createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { Metadata, status } from "@grpc/grpc-js";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import { expect, onTestFinished, test, vi } from "vitest";
import { frameOf, openChannel, receiveWholeFrames } from "../../src/rpc/index.ts";

// These tests fail when an upgrade of grpc-js or Node changes the private fields that we use.

const authority = await createCa();
const node = await issueNodeCertificate(authority, { nodeId: 1, hosts: ["127.0.0.1"] });

/** Opens a call to Node's own server, which sends its headers at once and nothing else. */
async function openCall({ isTls = false, grpcOptions = {} } = {}) {
  const server = isTls ? createSecureServer(node) : createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const security = { tls: isTls && { ca: authority.cert } };
  const client = openChannel({ host: "127.0.0.1", port }, { security, grpcOptions });
  const same = (bytes: Buffer): Buffer => bytes;
  const call = client.makeBidiStreamRequest("/a/b", same, same, new Metadata());
  call.on("error", () => undefined);
  onTestFinished(() => {
    call.cancel();
    client.close();
    server.close();
  });
  const [stream] = (await once(server, "stream")) as [ServerHttp2Stream];
  stream.on("error", () => undefined).resume();
  stream.respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
  stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
  const send = (message: Buffer): void => {
    stream.write(frameOf(message));
  };
  const install = (): Promise<boolean> =>
    new Promise((resolve) => call.once("metadata", () => resolve(receiveWholeFrames(call))));
  return { call, stream, send, install };
}

function hexOf(messages: readonly Buffer[]): string[] {
  return messages.map((message) => message.toString("hex"));
}

test.each([false, true])("messages and the status arrive intact (TLS: %s)", async (isTls) => {
  const { call, stream, send, install } = await openCall({ isTls });
  const messages = [3, 0, 16_379, 16_384, 300_000, 1, 70_000].map((size) => randomBytes(size));
  for (const message of messages) send(message);
  stream.end();
  const ended = once(call, "status");
  expect(await install()).toBe(true);
  expect(hexOf(await call.toArray())).toEqual(hexOf(messages));
  expect(await ended).toMatchObject([{ code: status.OK }]);
});

test("grpc-js does not concatenate the message", async () => {
  const { call, send, install } = await openCall();
  await install();
  const concat = vi.spyOn(Buffer, "concat");
  onTestFinished(() => concat.mockRestore());
  send(Buffer.alloc(100_000));
  await once(call, "data");
  expect(concat.mock.results.filter(({ value }) => value.length >= 100_000)).toHaveLength(0);
});

test("concurrent streams do not mix their bytes", async () => {
  const calls = [];
  for (const message of [randomBytes(200_000), randomBytes(200_000)]) {
    const opened = await openCall();
    await opened.install();
    calls.push({ ...opened, message });
  }
  for (const { send, message } of calls) send(message);
  const received = await Promise.all(calls.map(({ call }) => once(call, "data")));
  expect(hexOf(received.flat())).toEqual(hexOf(calls.map(({ message }) => message)));
});

test("an unread stream applies backpressure, and resumes when it is read", async () => {
  const grpcOptions = { "grpc-node.flow_control_window": 65_535 };
  const { call, stream, send, install } = await openCall({ grpcOptions });
  await install();
  call.read(0); // grpc-js applies backpressure only after the first read.
  const count = 30;
  for (let i = 0; i < count; i++) send(Buffer.alloc(40_000, i));
  stream.end();
  const { session } = stream;
  // Without backpressure, each round trip would let the sender send at least half a window.
  for (let i = 0; i < 60; i++) await new Promise((resolve) => session?.ping(resolve));
  expect(stream.writableLength).toBeGreaterThan(0);
  const received = (await call.toArray()) as Buffer[];
  expect(received.map((message) => message.at(-1))).toEqual([...Array(count).keys()]);
});

test("a message that is larger than the window arrives after a pause", async () => {
  const grpcOptions = { "grpc-node.flow_control_window": 65_535 };
  const { call, stream, send, install } = await openCall({ grpcOptions });
  await install();
  call.read(0);
  // These fill the call's buffer, so that the last ones wait in the HTTP/2 stream.
  for (let i = 0; i < 20; i++) send(Buffer.of(i));
  for (let i = 0; i < 3; i++) await new Promise((resolve) => stream.session?.ping(resolve));
  const received: number[] = [];
  call.on("data", ({ length }: Buffer) => {
    if (received.push(length) === 20) send(Buffer.alloc(500_000));
  });
  await vi.waitFor(() => expect(received.at(-1)).toBe(500_000), { timeout: 10_000 });
});

test("an oversized message fails the call", async () => {
  const grpcOptions = { "grpc.max_receive_message_length": 1_000 };
  const { call, send, install } = await openCall({ grpcOptions });
  await install();
  send(Buffer.alloc(50_000));
  expect(await once(call.resume(), "error")).toMatchObject([{ code: status.RESOURCE_EXHAUSTED }]);
});

test("a message that is truncated by a closed connection is never delivered", async () => {
  const { call, stream, install } = await openCall();
  await install();
  const onData = vi.fn();
  const ended = new Promise((resolve) => call.on("data", onData).once("status", resolve));
  const start = (frameOf(Buffer.alloc(50_000)) as Buffer).subarray(0, 30_000);
  stream.write(start, () => stream.session?.destroy());
  expect(await ended).not.toMatchObject({ code: status.OK });
  expect(onData).not.toHaveBeenCalled();
});

test("a stream that has already received bytes is left to grpc-js", async () => {
  const { call, stream, send } = await openCall();
  send(Buffer.of(1));
  await once(call, "readable");
  expect(receiveWholeFrames(call)).toBe(false);
  send(Buffer.of(2));
  stream.end();
  expect(hexOf(await call.toArray())).toEqual(["01", "02"]);
});

test("a call without the expected fields is left unchanged", () => {
  const call = { call: {} };
  expect([receiveWholeFrames(call), call]).toEqual([false, { call: {} }]);
});
