import { once } from "node:events";
import { connect } from "node:http2";
import { connect as connectTcp } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, credentials } from "@grpc/grpc-js";
import { MalformedError } from "@sordini/base";
import { nodeService, callUnary, toServiceError, toStatusError } from "../src/rpc/index.ts";
import { expect, test } from "vitest";
import { receiveWindowBytes } from "../src/limits.ts";
import { GrpcServer } from "../src/server.ts";
import { serving } from "./serving.ts";

const loneSurrogate = "truncated: \ud83d";

// With the default window, large messages are three times slower.
test("a listener announces a large receive window", async () => {
  const server = new GrpcServer();
  using listener = await serving(server);
  const { port } = listener;
  const session = connect(`http://127.0.0.1:${port}`);
  try {
    const [settings] = (await once(session, "remoteSettings")) as [{ initialWindowSize: number }];
    expect(settings.initialWindowSize).toBe(receiveWindowBytes);
  } finally {
    session.destroy();
    server.close();
  }
});

test("the server survives random bytes", async () => {
  const server = new GrpcServer();
  server.add(nodeService, { identify: () => ({}) });
  using listener = await serving(server);
  const { port } = listener;
  try {
    const socket = connectTcp(port, "127.0.0.1");
    socket.on("error", () => undefined); // The server may reset the connection early.
    const closed = once(socket, "close");
    socket.resume(); // A paused socket never emits "close".
    socket.write(new Uint8Array(1 << 20).map((_, index) => (index * 131) % 251));
    await closed;
    const session = connect(`http://127.0.0.1:${port}`);
    await once(session, "remoteSettings");
    session.destroy();
  } finally {
    server.close();
  }
});

// grpc-js percent-encodes the text and throws an uncatchable error on a lone surrogate.
test.each([
  ["a Kafka error", toServiceError({ errorCode: 42, message: loneSurrogate, controllerId: -1 })],
  ["a gRPC status", toStatusError("NOT_FOUND", loneSurrogate)],
  ["a MalformedError", new MalformedError(loneSurrogate)],
])("an error with a lone surrogate fails only its own call: %s", async (_, error) => {
  const server = new GrpcServer();
  const identify = () => Promise.reject(error);
  server.add(nodeService, { identify });
  using listener = await serving(server);
  const client = new Client(`127.0.0.1:${listener.port}`, credentials.createInsecure());
  const options = { deadline: Date.now() + 2_000 };
  const call = callUnary(client, { method: nodeService.identify, request: {}, options });
  await expect(call).rejects.toThrow("truncated: \ufffd");
  client.close();
});

// A Go client sends 292 years for "no timeout", which grpc-js treated as already expired.
test.each(["2592000S", "2562047H", "99999999M"])(
  "a timeout of %s does not expire early",
  async (time) => {
    const server = new GrpcServer();
    const identify = () => sleep(20, { clusterId: "completed" });
    server.add(nodeService, { identify });
    using listener = await serving(server);
    const session = connect(`http://127.0.0.1:${listener.port}`);
    try {
      const call = session.request({
        ":method": "POST",
        ":path": nodeService.identify.path,
        "content-type": "application/grpc",
        "grpc-timeout": time,
        te: "trailers",
      });
      call.end(Buffer.alloc(5));
      const [response] = (await once(call, "data")) as [Buffer];
      expect(response.toString("latin1")).toContain("completed");
    } finally {
      session.destroy();
      server.close();
    }
  },
);
