import { plaintextIdentity } from "@sordini/security";
import { Budget, FairScheduler, type Timers } from "@sordini/base";
import { type BrokerApi } from "@sordini/broker";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { KafkaServer } from "../src/server.ts";

const silent = (): void => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };
const idleMsMax = 10_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function newBudget(): Budget<object> {
  return new Budget({ total: 9_000 });
}

function startServer(): KafkaServer {
  const inbound = new FairScheduler<object>({ timers: { soon: () => undefined } });
  const budgets = { received: newBudget(), unread: newBudget(), inFlight: newBudget(), inbound };
  const clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };
  const timers: Timers = {
    after: (delayMs, callback) => {
      const timer = setTimeout(callback, delayMs);
      return { cancel: () => clearTimeout(timer) };
    },
    soon: silent,
  };
  const options = { listener: "OUTSIDE", log, budgets, requestBytesMax: 1 << 25, idleMsMax };
  const server = new KafkaServer({ ...options, clock, timers });
  const describeCluster = async () => ({
    metadataVersion: 1,
    transactionVersion: 0,
    metadataOffset: 0,
  });
  server.open({ canAccept: () => true, describeCluster } as unknown as BrokerApi);
  return server;
}

/** Connects a client that sends the same bytes every second. */
function connectTo(server: KafkaServer, bytes: Uint8Array) {
  const client = { isOpen: true };
  const transport = {
    write: (_: Uint8Array, sent: () => void) => sent(),
    cork: silent,
    uncork: silent,
    pause: silent,
    resume: silent,
    end: () => (client.isOpen = false),
    destroy: () => (client.isOpen = false),
  };
  const connection = server.serve({
    transport,
    address: "a:1",
    identity: plaintextIdentity,
    onIdle: silent,
  });
  setInterval(() => connection.receive(bytes), 1_000);
  return client;
}

/** An ApiVersions v0 request with an empty client id. */
const apiVersions = Buffer.from("0000000a00120000000000010000", "hex");

test("connections.max.idle.ms closes connections that complete no request", async () => {
  const server = startServer();
  const idle = connectTo(server, Buffer.alloc(0));
  const slow = connectTo(server, Buffer.of(1));
  const active = connectTo(server, apiVersions);
  await vi.advanceTimersByTimeAsync(idleMsMax / 2);
  expect([idle, slow, active].map(({ isOpen }) => isOpen)).toEqual([true, true, true]);
  await vi.advanceTimersByTimeAsync(idleMsMax);
  expect([idle, slow, active].map(({ isOpen }) => isOpen)).toEqual([false, false, true]);
  server.close();
});
