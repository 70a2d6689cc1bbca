import { once } from "node:events";
import { Client, credentials } from "@grpc/grpc-js";
import { AssertionError, errorCode, MalformedError, rejectionLogIntervalMs } from "@sordini/base";
import {
  controllerService,
  openStream,
  raftService,
  type ServerStream,
  toCallError,
} from "../src/rpc/index.ts";
import { afterEach, describe, expect, test } from "vitest";
import { InputGuard, silentLog } from "../src/input-guard.ts";
import { Channels } from "../src/outgoing/channels.ts";
import { openSessionStream } from "../src/outgoing/session-stream.ts";
import { GrpcServer } from "../src/server.ts";
import { serving } from "./serving.ts";

const lines: (Readonly<Record<string, unknown>> | undefined)[] = [];
const log = {
  ...silentLog,
  warn: (_: string, fields?: Readonly<Record<string, unknown>>) => void lines.push(fields),
};
const source = { path: "/a/b", peer: "peer:1" };
const closing: (() => void)[] = [];
afterEach(() => {
  lines.length = 0;
  for (const close of closing.splice(0)) close();
});

describe("handling one message", () => {
  test("logs a malformed message and returns the reason", () => {
    const path = new InputGuard(log);
    const reason = path.handleMessage(source, () => {
      throw new MalformedError("7 bytes too many");
    });
    expect(reason).toBe("7 bytes too many");
    expect(lines).toEqual([{ ...source, reason: "7 bytes too many" }]);
    expect(path.handleMessage(source, () => undefined)).toBeNull();
  });

  test("rethrows the error of a broken invariant", () => {
    const path = new InputGuard(log);
    const broken = () => {
      throw new AssertionError("I4: lost");
    };
    expect(() => path.handleMessage(source, broken)).toThrow(AssertionError);
    expect(lines).toEqual([]);
  });

  test("limits the rate of its log lines", () => {
    let now = 0;
    const path = new InputGuard(log, () => now);
    for (; now < 2 * rejectionLogIntervalMs; now += rejectionLogIntervalMs / 10) {
      path.handleMessage(source, () => {
        throw new MalformedError("again");
      });
    }
    expect(lines).toEqual([
      { ...source, reason: "again" },
      { ...source, reason: "again", suppressedCount: 9 },
    ]);
  });
});

type Deliver = ServerStream<typeof raftService.deliver>;

async function clientOf(deliver: (stream: Deliver) => void): Promise<Client> {
  const server = new GrpcServer({ log });
  server.add(raftService, { deliver });
  const listener = await serving(server);
  const { port } = listener;
  closing.push(() => listener[Symbol.dispose]());
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  closing.push(
    () => client.close(),
    () => server.close(),
  );
  return client;
}

describe("a stream on the server", () => {
  test("ends with INVALID_REQUEST at a malformed message, and drops later ones", async () => {
    const received: Uint8Array[] = [];
    const client = await clientOf((stream) => {
      stream.on("data", ({ message }) => {
        received.push(message);
        throw new MalformedError("no such kind");
      });
    });
    const stream = openStream(client, raftService.deliver);
    for (let i = 0; i < 3; i++) stream.write({ message: Uint8Array.of(9) });
    const [error] = (await once(stream, "error")) as [Error];
    expect(toCallError(error).failure).toMatchObject({
      errorCode: errorCode("INVALID_REQUEST"),
      message: "Malformed message: no such kind",
    });
    expect(received).toHaveLength(1);
    expect(lines).toMatchObject([{ path: raftService.deliver.path, reason: "no such kind" }]);
  });

  test("ends at bytes that cannot be decoded, and the next stream is served", async () => {
    const client = await clientOf((stream) => {
      stream.on("data", () => stream.write({ errorCode: 0 }));
    });
    const garbled = client.makeBidiStreamRequest<Buffer, Buffer>(
      raftService.deliver.path,
      (message) => message,
      (bytes) => bytes,
    );
    garbled.write(Buffer.from([0x0a, 0xff, 0xff, 0xff, 0x7f]));
    await once(garbled, "error");
    const valid = openStream(client, raftService.deliver);
    valid.write({ message: Uint8Array.of(1) });
    await once(valid, "data");
    valid.on("error", () => undefined);
    valid.cancel();
  });
});

test("a malformed response closes the client's stream", async () => {
  const server = new GrpcServer();
  server.add(
    { session: controllerService.session },
    {
      session: (stream) => {
        stream.on("data", () => {
          const accepted = { brokerEpoch: 1, sessionTimeoutMs: 3_000, heartbeatIntervalMs: 0 };
          stream.write({ accepted });
        });
      },
    },
  );
  const listener = await serving(server);
  const { port } = listener;
  closing.push(() => listener[Symbol.dispose]());
  const channels = new Channels("controller", "cluster");
  closing.push(
    () => channels.close(),
    () => server.close(),
  );
  const never = (): never => {
    throw new AssertionError("The malformed response was delivered");
  };
  const reason = await new Promise((resolve) => {
    openSessionStream(
      { channels, inputGuard: new InputGuard(log) },
      { nodeId: 1, host: "127.0.0.1", port },
      {
        registration: {
          clusterId: "c",
          brokerId: 1,
          incarnationId: "i",
          directoryIds: [],
          supportedLevel: 1,
          endpoints: [],
          rack: null,
          wasCleanShutdown: true,
          metadataOffset: 0,
          previousBrokerEpoch: -1,
          recordedBrokerEpoch: 0,
        },
        events: {
          onAccepted: never,
          onRejected: never,
          onSnapshot: never,
          onEntries: never,
          onHeartbeatReply: never,
          onClosed: resolve,
        },
      },
    );
  });
  expect(reason).toContain("heartbeat_interval_ms must be from 1 to");
  expect(lines).toHaveLength(1);
});
