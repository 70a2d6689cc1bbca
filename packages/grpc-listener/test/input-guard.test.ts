import { once } from "node:events";
import { Client, credentials } from "@grpc/grpc-js";
import { AssertionError, errorCode, MalformedError } from "@sordini/base";
import {
  controllerService,
  openStream,
  raftService,
  type ServerStream,
  toCallError,
} from "@sordini/rpc";
import { afterEach, describe, expect, test } from "vitest";
import { DataPath, silentLog } from "../src/input-guard.ts";
import { Channels } from "../src/peers/channels.ts";
import { openSessionStream } from "../src/peers/session-stream.ts";
import { clientErrorLogIntervalMs } from "../src/limits.ts";
import { GrpcServer } from "../src/server.ts";
import { serving } from "./serving.ts";

const lines: (Readonly<Record<string, unknown>> | undefined)[] = [];
const log = {
  ...silentLog,
  warn: (_: string, fields?: Readonly<Record<string, unknown>>) => void lines.push(fields),
};
const source = { path: "/a/b", peer: "somebody" };
const closing: (() => void)[] = [];
afterEach(() => {
  lines.length = 0;
  for (const close of closing.splice(0)) close();
});

describe("one message", () => {
  test("that makes no sense is a line in the log and a reason", () => {
    const path = new DataPath(log);
    const why = path.take(source, () => {
      throw new MalformedError("7 bytes too many");
    });
    expect(why).toBe("7 bytes too many");
    expect(lines).toEqual([{ ...source, reason: "7 bytes too many" }]);
    expect(path.take(source, () => undefined)).toBeNull();
  });

  test("a broken invariant of our own goes on", () => {
    const path = new DataPath(log);
    const broken = () => {
      throw new AssertionError("I4: lost");
    };
    expect(() => path.take(source, broken)).toThrow(AssertionError);
    expect(lines).toEqual([]);
  });

  test("much nonsense is few lines", () => {
    let now = 0;
    const path = new DataPath(log, () => now);
    for (; now < 2 * clientErrorLogIntervalMs; now += clientErrorLogIntervalMs / 10) {
      path.take(source, () => {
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
  const place = await serving(server);
  const { port } = place;
  closing.push(() => place[Symbol.dispose]());
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  closing.push(
    () => client.close(),
    () => server.close(),
  );
  return client;
}

describe("a served stream", () => {
  test("ends with an error that says so, and hears no more", async () => {
    const heard: Uint8Array[] = [];
    const client = await clientOf((stream) => {
      stream.on("data", ({ message }) => {
        heard.push(message);
        throw new MalformedError("no such kind");
      });
    });
    const stream = openStream(client, raftService.deliver);
    for (let i = 0; i < 3; i++) stream.write({ message: Uint8Array.of(9) });
    const [error] = (await once(stream, "error")) as [Error];
    expect(toCallError(error).failure).toMatchObject({
      errorCode: errorCode("INVALID_REQUEST"),
      message: "what arrived makes no sense: no such kind",
    });
    expect(heard).toHaveLength(1);
    expect(lines).toMatchObject([{ path: raftService.deliver.path, reason: "no such kind" }]);
  });

  test("of bytes that are no message ends as well, and the next one is served", async () => {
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
    const sound = openStream(client, raftService.deliver);
    sound.write({ message: Uint8Array.of(1) });
    await once(sound, "data");
    sound.on("error", () => undefined);
    sound.cancel();
  });
});

test("what a server answers is judged as well", async () => {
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
  const place = await serving(server);
  const { port } = place;
  closing.push(() => place[Symbol.dispose]());
  const channels = new Channels();
  closing.push(
    () => channels.close(),
    () => server.close(),
  );
  const never = (): never => {
    throw new AssertionError("it was believed");
  };
  const reason = await new Promise((resolve) => {
    openSessionStream(
      { channels, dataPath: new DataPath(log) },
      { host: "127.0.0.1", port },
      {
        registration: {
          clusterId: "c",
          brokerId: 1,
          incarnationId: "i",
          directoryIds: [],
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
  expect(reason).toContain("the interval of heartbeats in ms is from 1 to");
  expect(lines).toHaveLength(1);
});
