import { Client, credentials } from "@grpc/grpc-js";
import type { Caller } from "@sordini/broker";
import { callUnary, clientService, openStream } from "@sordini/rpc";
import { expect, test } from "vitest";
import { GrpcServer } from "../../src/server.ts";
import { contextsOn } from "../../src/services/request-context.ts";
import { serving } from "../serving.ts";

/** Returns the callers of a unary call and of a stream from one client with this client id. */
async function callersOf(clientId: string | undefined): Promise<readonly Caller[]> {
  const callers: Caller[] = [];
  const contextOf = contextsOn("CLIENTS");
  const { getMetadata, consume } = clientService;
  const server = new GrpcServer();
  server.add(
    { getMetadata, consume },
    {
      getMetadata: (_, origin) => {
        callers.push(contextOf(origin).caller);
        return {};
      },
      consume: (stream) => {
        callers.push(contextOf(stream).caller);
        stream.end();
      },
    },
  );
  using listener = await serving(server);
  const options = clientId === undefined ? {} : { "grpc.primary_user_agent": clientId };
  const insecure = credentials.createInsecure();
  const client = new Client(`127.0.0.1:${listener.port}`, insecure, options);
  try {
    await callUnary(client, { method: getMetadata, request: {} });
    const stream = openStream(client, consume);
    stream.on("error", () => undefined);
    await expect.poll(() => callers.length).toBe(2);
    stream.cancel();
  } finally {
    client.close();
  }
  return callers;
}

test("the calls and streams of a connection have the same caller and client id", async () => {
  const [ofCall, ofStream] = await callersOf("billing 2.0");
  expect(ofCall).toEqual({
    address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
    listener: "CLIENTS",
    clientId: "billing 2.0",
    principal: "User:ANONYMOUS",
  });
  expect(ofStream).toEqual(ofCall);
});

test("the client id is empty if the client sets none", async () => {
  expect((await callersOf(undefined))[0]?.clientId).toBe("");
});
