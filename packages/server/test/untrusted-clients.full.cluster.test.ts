import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import type { ReplicaPush } from "@sordini/broker";
import { encodeMessage } from "@sordini/controller";
import { createGrpcPeers, GrpcRaftTransport } from "@sordini/peers";
import type { Registration } from "@sordini/metadata";
import type { Message } from "@sordini/raft";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

// An attacker who can reach the peer listeners sends forged messages
// (docs/design/requests.md#nodes).

const lines: string[] = [];
const forgedId = "AAAAAAAAAAAAAAAAAAAAAA";
const silent = { debug: ignore, info: ignore, warn: ignore, error: ignore };
let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, onLogLine: (_, line) => lines.push(line) });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "t", partitions: 1, replicationFactor: 3 }]);
});
afterAll(async () => {
  await client.close();
  await cluster.close();
});

function ignore(): void {
  // The attacker's client does not log.
}

function setting(nodeId: number, pattern: RegExp): string {
  const text = readFileSync(join(cluster.directory, `node-${nodeId}`, "server.properties"), "utf8");
  return pattern.exec(text)?.[1] ?? "";
}

const clusterId = () => setting(1, /^sordini\.cluster\.id=(.*)$/m);
const controllerAt = (nodeId: number) => ({
  nodeId,
  host: "127.0.0.1",
  port: Number(setting(nodeId, /^listeners=.*CONTROLLER:\/\/127\.0\.0\.1:(\d+)/m)),
});

/** Returns the address of a broker's replication listener, from its startup log. */
function replicationEndpointOf(nodeId: number): { host: string; port: number } {
  const log = readFileSync(join(cluster.directory, `node-${nodeId}`, "server.log"), "utf8");
  const port = Number(/"INTER\.BROKER","host":"127\.0\.0\.1","port":(\d+)/.exec(log)?.[1]);
  return { host: "127.0.0.1", port };
}

function forgedRaftTransport(nodeId: number): GrpcRaftTransport {
  return new GrpcRaftTransport({
    clusterId: clusterId(),
    nodeId,
    directoryId: forgedId,
    endpoint: undefined,
    onConnectionFailed: ignore,
    log: silent,
  });
}

async function expectHealthy(): Promise<void> {
  await using producer = client.producer({ acks: "all" });
  await producer.send("t", { value: "after" });
  const topics = await client.admin().describeTopics(["t"]);
  expect(topics.map(({ name }) => name)).toEqual(["t"]);
  expect(cluster.nodes.map((node) => node.isRunning)).toEqual([true, true, true]);
}

test("a malformed Raft message closes its stream without crashing a process", async () => {
  const raft = forgedRaftTransport(2);
  for (const to of [1, 3]) raft.send(controllerAt(to), Uint8Array.of(9), Date.now());
  await expect.poll(() => lines.join("\n")).toContain("it carried a malformed message");
  raft.close();
  await expectHealthy();
});

test("a forged leader cannot delete a topic", async () => {
  const removed = [{ kind: "topicRemoved", v: 1, topicId: forgedId }];
  const payload = Buffer.from(JSON.stringify(removed));
  const message: Message = {
    ...({ kind: "append", term: 1_000, prev: { index: 0, term: 0 }, commit: 1, round: 0 } as const),
    entries: [{ index: 1, term: 1_000, body: { kind: "records", payload } }],
  };
  for (const declaredId of [9, 1, 2, 3]) {
    const raft = forgedRaftTransport(declaredId);
    for (const to of [1, 2, 3]) {
      const bytes = (directoryId: string | null) =>
        encodeMessage({ to: { nodeId: to, directoryId }, message });
      raft.send(controllerAt(to), bytes(null), Date.now());
      raft.send(controllerAt(to), bytes(forgedId), Date.now());
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
    raft.close();
  }
  const { leaderEpoch } = await client.admin().describeQuorum();
  expect(leaderEpoch).toBeLessThan(1_000);
  await expectHealthy();
});

test("clients see only a prefix of each directory id", async () => {
  const { voters } = await client.admin().describeQuorum();
  for (const { directoryId } of voters) expect(directoryId).toHaveLength(8);
});

const wrong: [string, Partial<Registration>][] = [
  ["a broker id below 0", { brokerId: -5 }],
  ["an incarnation id that is not a UUID", { incarnationId: "me" }],
  ["a directory id that is not a UUID", { directoryIds: ["here"] }],
  ["a port that is out of range", { endpoints: [{ listener: "A", host: "b", port: 70_000 }] }],
];
test.each(wrong)("%s is never registered", async (_, part) => {
  const registration: Registration = {
    clusterId: clusterId(),
    brokerId: 7,
    incarnationId: forgedId,
    directoryIds: [forgedId],
    supportedLevel: 1,
    endpoints: [],
    rack: null,
    wasCleanShutdown: true,
    metadataOffset: 0,
    previousBrokerEpoch: -1,
    recordedBrokerEpoch: 0,
    ...part,
  };
  const peers = createGrpcPeers(clusterId());
  const { leaderId } = await client.admin().describeQuorum();
  const rejected = await new Promise((settle) => {
    peers.openSession(controllerAt(leaderId), registration, {
      onRejected: ({ error }) => settle(error),
      onAccepted: () => settle("NONE"),
      onClosed: settle,
      onSnapshot: ignore,
      onEntries: ignore,
      onHeartbeatReply: ignore,
    });
  });
  peers.close();
  expect(rejected).toBe("INVALID_REQUEST");
  await expectHealthy();
});

test("a forged broker epoch acknowledges nothing", async () => {
  const [description] = await client.admin().describeTopics(["t"]);
  const [partition] = description?.partitions ?? [];
  const leaderId = partition?.leader ?? -1;
  const peers = createGrpcPeers(clusterId());
  const pushes: ReplicaPush[] = [];
  const forge = (followerId: number, endpoint: { host: string; port: number }) => {
    const hello = { clusterId: clusterId(), followerId, brokerEpoch: 1_000, leaderId };
    const closed = Promise.withResolvers<string>();
    const stream = peers.openReplication(
      endpoint,
      { ...hello, directoryIds: [forgedId] },
      { onPushes: (more) => pushes.push(...more), onClosed: closed.resolve },
    );
    const topicId = description?.topicId ?? "";
    const leaderEpoch = partition?.leaderEpoch ?? 0;
    const cleaning = { cleanedEnd: 0, heldTombstoneEnd: 0, storedCleanedByAll: 0 };
    const attach = { topicId, partition: 0, leaderEpoch, attachId: 1, lastEpoch: -1, cleaning };
    const positions = [{ ...attach, logStart: 0, logEnd: 0, durableEnd: 0 }];
    stream.send({ positions, detach: [], creditBytes: 1 << 20 });
    return closed.promise;
  };
  const others = [1, 2, 3].filter((nodeId) => nodeId !== leaderId);
  const clients = { host: "127.0.0.1", port: Number(cluster.bootstrap.split(/[:,]/)[1]) };
  expect(await forge(others[0] ?? -1, clients)).toMatch(/method/i);
  const closeReasons = others.map((follower) => forge(follower, replicationEndpointOf(leaderId)));
  await expectHealthy();
  expect(await Promise.all(closeReasons)).toEqual([
    expect.stringContaining("is not registered with broker epoch"),
    expect.stringContaining("is not registered with broker epoch"),
  ]);
  expect(pushes).toEqual([]);
  peers.close();
});

test("only a registered broker can write markers", async () => {
  const [description] = await client.admin().describeTopics(["t"]);
  const { leader = -1, leaderEpoch = 0 } = description?.partitions[0] ?? {};
  const toBrokerId = leader ?? -1;
  const sender = { clusterId: clusterId(), brokerId: (toBrokerId % 3) + 1, brokerEpoch: 1_000 };
  const hello = { ...sender, directoryIds: [forgedId], toBrokerId, streamId: 1 };
  const request = {
    kind: "marker",
    partition: { topicId: description?.topicId ?? "", partition: 0 },
    leaderEpoch,
    producerId: 0,
    producerEpoch: 0,
    coordinatorEpoch: 0,
    result: "abort",
    version: 2,
  } as const;
  const peers = createGrpcPeers(clusterId());
  const forge = (endpoint: { host: string; port: number }) =>
    new Promise((settle) => {
      const events = { onResults: settle, onClosed: settle };
      const stream = peers.openPeerStream(endpoint, hello, events);
      stream.send([{ callId: 1, timeoutMs: 1_000, request }]);
    });
  const clients = { host: "127.0.0.1", port: Number(cluster.bootstrap.split(/[:,]/)[1]) };
  expect(await forge(clients)).toMatch(/method/i);
  expect(await forge(replicationEndpointOf(toBrokerId))).toContain("is not registered");
  peers.close();
});
