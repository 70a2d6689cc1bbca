import { once } from "node:events";
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from "node:http2";
import { gzipSync } from "node:zlib";
import { setTimeout as sleep } from "node:timers/promises";
import { recordBatchBytesMax } from "@sordini/base";
import {
  channelOptions,
  endWithFailure,
  messageBytesMax,
  nodeService,
  raftService,
  relayService,
  streamsPerConnectionMax,
} from "../../src/rpc/index.ts";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createBudgets } from "../../src/connections/budgets.ts";
import {
  connectionBytesMax,
  controlMessageBytesMax,
  responsesInFlightMax,
} from "../../src/limits.ts";
import { GrpcServer } from "../../src/server.ts";
import { type Serving, serving } from "../serving.ts";

// These tests use a raw HTTP/2 client over real sockets.

const budgets = createBudgets();
let listener: Serving;
let session: ClientHttp2Session;
let respond: () => object | Promise<object>;
let delivered = 0;

beforeEach(async () => {
  respond = () => ({});
  delivered = 0;
  await serve();
});

afterEach(() => endServing());

async function serve({ isForPeers = false } = {}): Promise<void> {
  const server = new GrpcServer({ budgets, isForPeers });
  server.add(raftService, {
    deliver: (stream) => {
      stream.on("data", () => (delivered += 1));
      stream.on("end", () => stream.end());
    },
  });
  server.add(relayService, {
    relay: (stream) => {
      for (let count = 0; count < 50; count++) stream.write({ data: new Uint8Array(10_000) });
      endWithFailure(stream, { errorCode: 42, message: "enough", controllerId: -1 });
    },
  });
  server.add(nodeService, { identify: () => respond() });
  listener = await serving(server);
  session = connect(`http://127.0.0.1:${listener.port}`, { maxSessionMemory: 1000 });
  await once(session, "remoteSettings");
}

function endServing(): void {
  session.destroy();
  listener[Symbol.dispose]();
}

function call(path: string, headers: Record<string, string> = {}): ClientHttp2Stream {
  const stream = session.request({
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
    te: "trailers",
    ...headers,
  });
  stream.on("error", () => undefined);
  return stream;
}

async function statusOf(stream: ClientHttp2Stream): Promise<string> {
  let found = "none";
  const keep = (headers: Readonly<Record<string, unknown>>): void => {
    if (typeof headers["grpc-status"] === "string") {
      found = `${headers["grpc-status"]} ${decodeURI(String(headers["grpc-message"]))}`;
    }
  };
  stream.on("response", keep);
  stream.on("trailers", keep);
  stream.resume();
  if (!stream.closed) await once(stream, "close");
  return found;
}

function header(bytes: number, flag = 0): Buffer {
  const buffer = Buffer.alloc(5);
  buffer.writeUInt8(flag, 0);
  buffer.writeUInt32BE(bytes, 1);
  return buffer;
}

test("an oversized request is rejected by its header, before it is buffered", async () => {
  const stream = call(nodeService.identify.path);
  stream.write(header(controlMessageBytesMax + 1));
  expect(await statusOf(stream)).toBe(
    `8 A message of ${controlMessageBytesMax + 1} bytes exceeds this method's limit of ` +
      `${controlMessageBytesMax}`,
  );
});

test("the largest allowed batch fits into a message, in both directions", () => {
  const envelopeBytes = 60_000; // The other fields need only a few hundred bytes.
  const needed = recordBatchBytesMax + envelopeBytes;
  expect(messageBytesMax).toBeGreaterThan(needed);
  expect(channelOptions["grpc.max_receive_message_length"]).toBeGreaterThan(needed);
});

test("a Raft message may exceed the limit for control messages", async () => {
  const stream = call(raftService.deliver.path);
  const bytes = 4 * controlMessageBytesMax;
  const field = Buffer.of(0xa2, 0x06, 0xfa, 0xff, 0xff, 0x01); // An unknown field fills it.
  stream.end(Buffer.concat([header(bytes), field, Buffer.alloc(bytes - field.length)]));
  expect(await statusOf(stream)).toBe("0 OK");
  expect(delivered).toBe(1);
});

test("a compressed message is rejected without being decompressed", async () => {
  const compressed = gzipSync(Buffer.alloc(1 << 20));
  const announced = call(nodeService.identify.path, { "grpc-encoding": "gzip" });
  announced.end(Buffer.concat([header(compressed.length, 1), compressed]));
  const expected = "12 Compressed messages are not supported: grpc-encoding must be identity";
  expect(await statusOf(announced)).toBe(expected);
  const silent = call(raftService.deliver.path);
  silent.write(header(compressed.length, 1));
  expect(await statusOf(silent)).toBe(expected);
});

test("a connection over its limit loses its largest incomplete message", async () => {
  const part = Buffer.alloc(80 << 20);
  const first = call(raftService.deliver.path);
  const firstStatus = statusOf(first);
  first.write(header(100 << 20));
  first.write(part);
  await until(() => budgets.received.used > 79 << 20);
  const second = call(raftService.deliver.path);
  second.write(header(100 << 20));
  second.write(part.subarray(0, connectionBytesMax - (70 << 20)));
  expect(await firstStatus).toBe(
    `8 Buffered requests exceed ${connectionBytesMax} bytes on this connection`,
  );
  second.destroy();
  await until(() => budgets.received.used === 0);
});

test("the largest batch fits into the budget, with the overhead of its chunks", async () => {
  const stream = call(raftService.deliver.path);
  const field = Buffer.of(0xa2, 0x06, 0xfa, 0xff, 0xff, 0x3f); // An unknown field fills it.
  stream.end(Buffer.concat([header(recordBatchBytesMax), field], 5 + recordBatchBytesMax));
  expect(await statusOf(stream)).toBe("0 OK");
});

test("complete messages are released from the budget", async () => {
  const stream = call(raftService.deliver.path);
  for (let index = 0; index < 100; index++) stream.write(Buffer.concat([header(0), header(0)]));
  await until(() => delivered === 200);
  expect(budgets.received.used).toBe(0);
  stream.end();
  expect(await statusOf(stream)).toBe("0 OK");
});

test("a connection runs a limited number of unary calls at a time, and all complete", async () => {
  const calls = { path: nodeService.identify.path, count: streamsPerConnectionMax };
  const most = responsesInFlightMax;
  expect(await peakConcurrency({ ...calls, heldUntil: most })).toBe(most);
});

// Otherwise the commands that a broker forwards would delay its own ISR changes.
test("calls from other nodes are exempt from the limit on unary calls", async () => {
  endServing();
  await serve({ isForPeers: true });
  const calls = { path: nodeService.identify.path, count: 500 };
  expect(await peakConcurrency({ ...calls, heldUntil: 500 })).toBe(500);
});

/** Returns the peak number of running calls. None completes until `heldUntil` are running. */
async function peakConcurrency(calls: {
  readonly path: string;
  readonly count: number;
  readonly heldUntil: number;
}): Promise<number> {
  const { promise: enough, resolve: onEnough } = Promise.withResolvers<void>();
  let [running, most] = [0, 0];
  respond = async () => {
    running += 1;
    most = Math.max(most, running);
    if (running === calls.heldUntil) onEnough();
    await enough;
    await sleep(5);
    running -= 1;
    return {};
  };
  const statuses = Array.from({ length: calls.count }, () => {
    const stream = call(calls.path);
    stream.end(header(0));
    return statusOf(stream);
  });
  expect(new Set(await Promise.all(statuses))).toEqual(new Set(["0 OK"]));
  return most;
}

test("unread responses are charged until they are read or their stream ends", async () => {
  respond = () => ({ clusterId: "x".repeat(1 << 20) });
  const streams = Array.from({ length: 40 }, () => {
    const stream = call(nodeService.identify.path);
    stream.end(header(0));
    return stream;
  });
  await until(() => budgets.unread.used > 8 << 20);
  await sleep(100);
  expect(budgets.unread.used).toBeLessThanOrEqual(responsesInFlightMax * (1 << 21));
  expect(new Set(await Promise.all(streams.map(statusOf)))).toEqual(new Set(["0 OK"]));
  expect(budgets.unread.used).toBe(0);
});

test("a failed stream is closed even if its client does not read", async () => {
  const stream = call(relayService.relay.path);
  const closed = new Promise<void>((resolve) => stream.once("close", resolve));
  await closed;
  expect(stream.rstCode).toBe(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  await until(() => budgets.received.used + budgets.unread.used === 0);
});

async function until(condition: () => boolean): Promise<void> {
  for (let tries = 0; !condition(); tries++) {
    if (tries === 1000) throw new Error("The condition was not met within 10 s");
    await sleep(10);
  }
}
