import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { assert, type Timers } from "@sordini/base";
import { GrpcServer } from "@sordini/peers";
import type { Accepted } from "@sordini/kafka-listener";
import { openChannel } from "@sordini/peers/rpc";
import { plaintextIdentity } from "@sordini/security";
import { expect, onTestFinished, test, vi } from "vitest";
import { callsPerUserMax, closingMsMax, idleCheckIntervalMs } from "../../src/delegation/limits.ts";
import { relayHandlers } from "../../src/delegation/relay-handlers.ts";
import { relaySockets } from "../../src/delegation/relay-sockets.ts";
import { SharedChannels } from "../../src/delegation/shared-channels.ts";

// These tests connect both ends of a relay over real gRPC. The Kafka listener echoes its input.

const nodeIdentity = { ...plaintextIdentity, certificate: { principal: "User:node", node: null } };
const waitFor = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 10_000 });

async function startServer() {
  const served: (Accepted & { isClosed: boolean })[] = [];
  const serve = (accepted: Accepted) => {
    const connection = { ...accepted, isClosed: false };
    served.push(connection);
    return {
      receive: (bytes: Uint8Array) => void accepted.transport.write(bytes, () => undefined),
      closed: () => void (connection.isClosed = true),
    };
  };
  const server = new GrpcServer({ isForPeers: true });
  const handlers = relayHandlers(() => Promise.resolve({ serve }));
  server.addRelay(handlers, (token) => (token === "token" ? null : "wrong token"));
  const listener = createServer((stream) => {
    server.serve({ stream, identity: nodeIdentity, onIdle: () => undefined });
  }).listen(0, "127.0.0.1");
  await once(listener, "listening");
  onTestFinished(() => {
    server.close();
    listener.close();
  });
  return { served, port: (listener.address() as AddressInfo).port };
}

async function setUp(token = "token") {
  const { served, port } = await startServer();
  const target = { nodeId: 1, host: "127.0.0.1", port };
  const pending = new Set<{ readonly delayMs: number; readonly callback: () => void }>();
  const timers: Pick<Timers, "after"> = {
    after(delayMs, callback) {
      const timer = { delayMs, callback };
      pending.add(timer);
      return { cancel: () => void pending.delete(timer) };
    },
  };
  const fireTimers = (delayMs: number): void => {
    for (const timer of [...pending].filter((each) => each.delayMs === delayMs)) {
      if (pending.delete(timer)) timer.callback();
    }
  };
  const channels = new SharedChannels((endpoint) => openChannel(endpoint), timers);
  onTestFinished(() => channels.close());
  const connect = (principal: string) => {
    const user = { principal, address: "192.0.2.1:1", listener: "HTTP", clientId: "" };
    const sockets = relaySockets({ user, channels, timers, routeTo: () => ({ target, token }) });
    const state = { isIdle: false, reason: "", chunks: [] as Uint8Array[] };
    const socket = sockets.connect(target, {
      onConnected: () => undefined,
      onData: (chunk) => void state.chunks.push(chunk),
      onClosed: ({ message }) => void (state.reason = message),
      isIdle: () => state.isIdle,
    });
    return Object.assign(state, { socket });
  };
  /** Connects, and also returns the broker's end. */
  const open = async (principal: string) => {
    const [index, near] = [served.length, connect(principal)];
    await waitFor(() => expect(served).toHaveLength(index + 1));
    const far = served[index];
    assert(far !== undefined, "the stream has arrived");
    return Object.assign(near, { far });
  };
  return { served, connect, open, fireTimers };
}

test("a stream has its user's principal and share, and not the node's identity", async () => {
  const { open } = await setUp();
  const { far } = await open("User:ada");
  const relayed = { principal: "User:ada", listener: "HTTP" };
  expect(far).toMatchObject({ relayed, address: "192.0.2.1:1", identity: plaintextIdentity });
  expect((await open("User:ada")).far.relayed?.portion).toBe(far.relayed?.portion);
  expect((await open("User:bob")).far.relayed?.portion).not.toBe(far.relayed?.portion);
});

test("a refused token never reaches the Kafka listener", async () => {
  const { connect, served } = await setUp("guessed");
  const ada = connect("User:ada");
  await waitFor(() => expect(ada.reason).toBe("the nodes do not trust each other: wrong token"));
  expect(served).toEqual([]);
});

test("a paused stream holds back its sender, and no other user", async () => {
  const { open } = await setUp();
  const [slow, ada] = [await open("User:slow"), await open("User:ada")];
  const [bytes, onWritten] = [randomBytes(6 << 20), vi.fn()];
  const echoOf = async ({ chunks }: typeof ada) => {
    await waitFor(() => expect(chunks.reduce((sum, { length }) => sum + length, 0)).toBe(6 << 20));
    return Buffer.concat(chunks);
  };
  slow.far.transport.pause();
  slow.socket.write([bytes], onWritten);
  ada.socket.write([bytes]);
  expect(bytes.equals(await echoOf(ada))).toBe(true);
  expect(onWritten).not.toHaveBeenCalled();
  slow.far.transport.resume();
  expect(bytes.equals(await echoOf(slow))).toBe(true);
  expect(onWritten).toHaveBeenCalledOnce();
});

test("an idle stream ends, and one that awaits a response stays open", async () => {
  const { open, fireTimers } = await setUp();
  const [idle, waiting] = [await open("User:ada"), await open("User:ada")];
  idle.isIdle = true;
  fireTimers(idleCheckIntervalMs);
  expect(idle.reason).toBe("");
  fireTimers(idleCheckIntervalMs);
  await waitFor(() => expect(idle.far.isClosed).toBe(true));
  expect([idle.reason, waiting.reason]).toEqual(["the connection was idle", ""]);
});

test("either side can close a stream, even while it is paused", async () => {
  const { open, fireTimers } = await setUp();
  const [first, second] = [await open("User:ada"), await open("User:ada")];
  for (const { far, socket } of [first, second]) {
    far.transport.pause();
    socket.write([new Uint8Array(1 << 20)]);
  }
  first.far.transport.destroy();
  await waitFor(() => expect(first.reason).toBe("the connection was closed"));
  second.socket.close();
  fireTimers(closingMsMax);
  await waitFor(() => expect([first.far.isClosed, second.far.isClosed]).toEqual([true, true]));
});

test("idle streams give way when their user has reached its limit", async () => {
  const { connect } = await setUp();
  const streams = Array.from({ length: callsPerUserMax }, () => connect("User:ada"));
  expect(() => connect("User:ada")).toThrow("one user may have only");
  for (const stream of streams) stream.isIdle = true;
  await waitFor(() => void connect("User:ada"));
});
