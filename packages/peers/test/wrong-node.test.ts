import { encodeBody, PeerCallTable, readGroups } from "@sordini/broker";
import { plaintextIdentity } from "@sordini/security";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  createGrpcPeers,
  GrpcRaftTransport,
  GrpcServer,
  nodeHandlers,
  peerCallHandlers,
  raftHandlers,
} from "../src/index.ts";
import { silentLog } from "../src/input-guard.ts";
import type { ChannelsOptions } from "../src/outgoing/channels.ts";
import { nodeService, peerCallService, raftService } from "../src/rpc/index.ts";
import { serving } from "./serving.ts";

const clusterId = "A".repeat(22);
const call = { brokerId: 1, method: readGroups.name, body: encodeBody({ onlyQueues: true }) };

/** Serves a node at the address at which the tests expect node 2. */
async function startNode(actual: { readonly clusterId: string; readonly nodeId: number }) {
  const handle = vi.fn(() => ({ groups: [], queues: [], omittedCount: 0 }));
  const table = new PeerCallTable().add([{ method: readGroups, handle }]);
  const timers = { after: () => ({ cancel: vi.fn() }) };
  const events = { receive: vi.fn(), onPeerFound: vi.fn(), onPeerLost: vi.fn() };
  const server = new GrpcServer({ isForPeers: true });
  server.identifyAs(actual);
  server.add(peerCallService, peerCallHandlers(table, actual.clusterId));
  server.add(nodeService, nodeHandlers({ ...actual, role: "broker" }));
  server.add(raftService, raftHandlers({ ...actual, ...events, timers }));
  const onConnection = vi.fn(() => plaintextIdentity);
  const listener = await serving(server, onConnection);
  onTestFinished(() => listener[Symbol.dispose]());
  const address = { host: "127.0.0.1", port: listener.port, nodeId: 2, role: "broker" } as const;
  return { address, handle, onConnection };
}

function openPeers(options: ChannelsOptions = {}) {
  const peers = createGrpcPeers(clusterId, options);
  onTestFinished(() => peers.close());
  return peers;
}

/** Returns a function that sends a Raft message, and resolves when its stream has failed. */
function openRaft(log = silentLog) {
  let failed = Promise.withResolvers<void>();
  const self = { clusterId, nodeId: 1, directoryId: clusterId, endpoint: undefined };
  const transport = new GrpcRaftTransport({
    ...self,
    log,
    onConnectionFailed: () => failed.resolve(),
  });
  onTestFinished(() => transport.close());
  return (to: Parameters<GrpcRaftTransport["send"]>[0]): Promise<void> => {
    failed = Promise.withResolvers();
    transport.send(to, new Uint8Array(1), 0);
    return failed.promise;
  };
}

test.for([
  { clusterId, nodeId: 3 },
  { clusterId: "another", nodeId: 2 },
])("node $nodeId of cluster $clusterId runs no call for another node", async (actual) => {
  const { address, handle } = await startNode(actual);
  const peers = openPeers();
  const message = expect.stringContaining(`leads to node ${actual.nodeId}`) as string;
  expect(await peers.call(address, call, 5_000)).toMatchObject({ message });
  expect(await peers.ping(address, 5_000)).toBe(false);
  expect(handle).not.toHaveBeenCalled();
});

test("a controller does not stay connected to the wrong one", async () => {
  const { address, onConnection } = await startNode({ clusterId, nodeId: 3 });
  const send = openRaft();
  await expect
    .poll(() => send(address).then(() => onConnection.mock.calls.length))
    .toBeGreaterThan(1);
});

test("the right node keeps the connection", async () => {
  const { address, onConnection } = await startNode({ clusterId, nodeId: 2 });
  const peers = openPeers();
  for (let count = 0; count < 3; count++) expect(await peers.ping(address, 5_000)).toBe(true);
  expect(onConnection).toHaveBeenCalledOnce();
});

test("a call that this node cannot secure is not sent in plaintext", async () => {
  const { address, handle } = await startNode({ clusterId, nodeId: 2 });
  const peers = openPeers({ channelTo: () => ({ refusal: "There is no such listener" }) });
  const result = await peers.call(address, call, 5_000);
  expect(result).toEqual({ error: "BROKER_NOT_AVAILABLE", message: "There is no such listener" });
  expect(handle).not.toHaveBeenCalled();
});

test("brokers and controllers log why they have not reached a node for long", async () => {
  const { address } = await startNode({ clusterId, nodeId: 3 });
  const now = vi.spyOn(performance, "now");
  onTestFinished(() => now.mockRestore());
  const logged: unknown[] = [];
  const warn = (message: string, fields: unknown): void => {
    if (message === "Cannot reach another node") logged.push(fields);
  };
  const log = { ...silentLog, warn };
  const [peers, send] = [openPeers({ log }), openRaft(log)];
  // The first failure is unrelated to the others.
  for (const seconds of [0, 100, 120, 140, 160]) {
    now.mockReturnValue(seconds * 1_000);
    await peers.ping(address, 5_000);
    await send(address);
  }
  const fields = { peer: 2, forMs: 40_000, reason: expect.stringContaining("node 3") as string };
  expect(logged).toMatchObject([
    { ...fields, purpose: "probe" },
    { ...fields, purpose: "raft" },
  ]);
});
