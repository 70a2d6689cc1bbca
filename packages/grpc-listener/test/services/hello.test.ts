import { once } from "node:events";
import { Client, credentials } from "@grpc/grpc-js";
import { controllerService, openStream, raftService, replicationService } from "@sordini/rpc";
import { afterEach, expect, test } from "vitest";
import { controllerHandlers, raftHandlers, replicationHandlers } from "../../src/index.ts";
import { silentLog } from "../../src/input-guard.ts";
import { GrpcServer } from "../../src/server.ts";
import { serving } from "../serving.ts";

// Streams between nodes on which nobody says who is there: each would keep a place for ever.

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** Time passes when the test says so. */
class Waits {
  readonly pending = new Set<() => void>();
  readonly #begun = Promise.withResolvers<void>();
  /** Somebody waits. */
  readonly begun = this.#begun.promise;

  after(_: number, callback: () => void): { readonly cancel: () => void } {
    this.pending.add(callback);
    this.#begun.resolve();
    return { cancel: () => void this.pending.delete(callback) };
  }
}

function servedBy(timers: Waits): GrpcServer {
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

async function clientOf(waits: Waits): Promise<Client> {
  const place = await serving(servedBy(waits));
  const client = new Client(`127.0.0.1:${place.port}`, credentials.createInsecure());
  closing.push(
    () => client.close(),
    () => place[Symbol.dispose](),
  );
  return client;
}

test.each([
  ["a controller", raftService.deliver],
  ["a follower", replicationService.replicate],
  ["a broker", controllerService.session],
] as const)("a stream of %s that never says who it is ends", async (_, method) => {
  const waits = new Waits();
  const client = await clientOf(waits);
  const stream = openStream(client, method);
  await waits.begun;
  for (const callback of waits.pending) callback();
  const [error] = (await once(stream, "error")) as [Error];
  expect(error.message).toContain("who is there");
  expect(waits.pending.size).toBe(0);
});

test("a controller that says who it is stays", async () => {
  const waits = new Waits();
  const client = await clientOf(waits);
  const stream = openStream(client, raftService.deliver);
  const who = { clusterId: "A".repeat(22), fromNodeId: 2, fromDirectoryId: "A".repeat(22) };
  stream.write({ hello: { ...who, toNodeId: 1 } });
  await once(stream, "data");
  expect(waits.pending.size).toBe(0);
  stream.on("error", () => undefined);
  stream.cancel();
});
