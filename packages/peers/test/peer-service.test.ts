import { type Failure, failure, type Timers } from "@sordini/base";
import type { CalleeEvents, CalleeStream, PeerCall, PeerResult, PeerHello } from "@sordini/broker";
import { encodeBody, PeerCallTable, readGroups } from "@sordini/broker";
import { peerCallService, peerStreamService } from "../src/rpc/index.ts";
import { expect, test } from "vitest";
import { createGrpcPeers } from "../src/outgoing/grpc-peers.ts";
import { GrpcServer } from "../src/server.ts";
import { peerCallHandlers, peerStreamHandlers } from "../src/services/peer.ts";
import { serving } from "./serving.ts";

const uuid = "AAAAAAAAAAAAAAAAAAAAAQ";
const hello: PeerHello = {
  clusterId: uuid,
  brokerId: 1,
  brokerEpoch: 12,
  directoryIds: [uuid],
  toBrokerId: 2,
  streamId: 3,
};
const write = {
  partition: { topicId: uuid, partition: 4 },
  producerId: 2 ** 40,
  producerEpoch: 9,
} as const;
const verify: PeerCall = {
  callId: 1,
  timeoutMs: 500,
  request: { kind: "verify", ...write, version: 1, transactionalId: "payments" },
};
const marker = {
  callId: 2,
  timeoutMs: 500,
  request: {
    kind: "marker",
    ...write,
    version: 2,
    result: "abort",
    coordinatorEpoch: 0,
    leaderEpoch: 0,
  },
} as const;
const timers: Pick<Timers, "after"> = { after: () => ({ cancel: () => undefined }) };

/** Sends the calls over a real connection, and returns the first results or why it closed. */
async function exchange(
  acceptPeerStream: (hello: PeerHello, stream: CalleeStream) => CalleeEvents | Failure,
  calls: readonly PeerCall[],
): Promise<readonly PeerResult[] | string> {
  const server = new GrpcServer({ isForPeers: true });
  server.add(peerStreamService, peerStreamHandlers({ acceptPeerStream }, timers));
  using listener = await serving(server);
  const peers = createGrpcPeers(uuid);
  const { promise, resolve } = Promise.withResolvers<readonly PeerResult[] | string>();
  const target = { host: "127.0.0.1", port: listener.port };
  peers.openPeerStream(target, hello, { onResults: resolve, onClosed: resolve }).send(calls);
  return await promise.finally(() => peers.close());
}

test("calls and results cross the stream unchanged", async () => {
  const body = Buffer.from("null\n");
  const call: PeerCall = {
    callId: 3,
    timeoutMs: 500,
    request: { kind: "call", method: "a", body },
  };
  const results = [
    { callId: 3, failure: null, reply: body },
    { callId: 2, failure: failure("NOT_ENOUGH_REPLICAS", "too few") },
    { callId: 1, failure: null },
  ];
  const received: unknown[] = [];
  const accept = (declared: PeerHello, stream: CalleeStream): CalleeEvents => ({
    onCalls: (calls) => {
      if (calls.length === 0) return;
      received.push({ ...declared }, ...calls);
      stream.send(results);
    },
    onClosed: () => undefined,
  });
  expect(await exchange(accept, [verify, marker, call])).toEqual(results);
  expect(received).toEqual([hello, verify, marker, call]);
});

test("a refused hello closes the stream with the reason", async () => {
  const refuse = () => failure("BROKER_ID_NOT_REGISTERED", "Broker 1 is not registered");
  expect(await exchange(refuse, [marker])).toContain("Broker 1 is not registered");
});

test("a marker that no log could store closes the stream", async () => {
  const received: PeerCall[] = [];
  const accept = (): CalleeEvents => ({
    onCalls: (calls) => void received.push(...calls),
    onClosed: () => undefined,
  });
  const invalid = { ...marker, request: { ...marker.request, producerEpoch: 40_000 } };
  expect(await exchange(accept, [invalid])).toContain("producer_epoch must be from 0 to 32767");
  expect(received).toEqual([]);
});

test("a direct call reaches the table only from the same cluster, and until the end", async () => {
  const report = { groups: [], queues: [], omittedCount: 3 };
  const table = new PeerCallTable().add([{ method: readGroups, handle: () => report }]);
  const server = new GrpcServer({ isForPeers: true });
  server.add(peerCallService, peerCallHandlers(table, uuid));
  using listener = await serving(server);
  const node = { host: "127.0.0.1", port: listener.port, nodeId: 2, role: "broker" } as const;
  const call = { brokerId: 1, method: readGroups.name, body: encodeBody({ onlyQueues: true }) };
  const [own, foreign] = [createGrpcPeers(uuid), createGrpcPeers("another")];
  const results = await Promise.all([own, foreign].map((peers) => peers.call(node, call, 30_000)));
  own.close();
  foreign.close();
  expect(JSON.parse(Buffer.from(results[0] as Uint8Array).toString())).toEqual(report);
  expect(results[1]).toMatchObject({ error: "INCONSISTENT_CLUSTER_ID" });
  expect(await own.call(node, call, 30_000)).toMatchObject({ error: "BROKER_NOT_AVAILABLE" });
});
