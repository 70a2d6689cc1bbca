import { once } from "node:events";
import { Client, credentials } from "@grpc/grpc-js";
import {
  controllerService,
  openStream,
  raftService,
  replicationService,
} from "../../src/rpc/index.ts";
import { afterEach, expect, test } from "vitest";
import { controllerHandlers, raftHandlers, replicationHandlers } from "../../src/index.ts";
import { silentLog } from "../../src/input-guard.ts";
import { GrpcServer } from "../../src/server.ts";
import { serving } from "../serving.ts";

// A peer that never identifies itself must not occupy a connection forever.

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** Timers that fire only when the test calls them. */
class ManualTimers {
  readonly pending = new Set<() => void>();
  readonly #begun = Promise.withResolvers<void>();
  /** Resolves when the first timer is set. */
  readonly begun = this.#begun.promise;

  after(_: number, callback: () => void): { readonly cancel: () => void } {
    this.pending.add(callback);
    this.#begun.resolve();
    return { cancel: () => void this.pending.delete(callback) };
  }
}

function servedBy(timers: ManualTimers): GrpcServer {
  const server = new GrpcServer({ isForPeers: true });
  const nothing = (): void => undefined;
  const raft = { receive: nothing, onPeerFound: nothing, onPeerLost: nothing, timers };
  const self = { clusterId: "A".repeat(22), nodeId: 1 };
  server.add(raftService, raftHandlers({ ...raft, ...self }));
  server.add(replicationService, replicationHandlers({} as never, timers));
  server.add(
    controllerService,
    controllerHandlers({} as never, { ...self, log: silentLog, timers }),
  );
  return server;
}

async function clientOf(timers: ManualTimers): Promise<Client> {
  const listener = await serving(servedBy(timers));
  const client = new Client(`127.0.0.1:${listener.port}`, credentials.createInsecure());
  closing.push(
    () => client.close(),
    () => listener[Symbol.dispose](),
  );
  return client;
}

test.each([
  ["a controller", raftService.deliver],
  ["a follower", replicationService.replicate],
  ["a broker", controllerService.session],
] as const)("the stream of %s is ended without a hello", async (_, method) => {
  const timers = new ManualTimers();
  const client = await clientOf(timers);
  const stream = openStream(client, method);
  await timers.begun;
  for (const callback of timers.pending) callback();
  const [error] = (await once(stream, "error")) as [Error];
  expect(error.message).toContain("did not identify itself");
  expect(timers.pending.size).toBe(0);
});

test("the stream of a controller that identifies itself stays open", async () => {
  const timers = new ManualTimers();
  const client = await clientOf(timers);
  const stream = openStream(client, raftService.deliver);
  const sender = { clusterId: "A".repeat(22), fromNodeId: 2, fromDirectoryId: "A".repeat(22) };
  stream.write({ hello: { ...sender, toNodeId: 1 } });
  await once(stream, "data");
  expect(timers.pending.size).toBe(0);
  stream.on("error", () => undefined);
  stream.cancel();
});
