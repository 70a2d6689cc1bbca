import type { ReplicationUpdate } from "@sordini/broker";
import { replicationService } from "../../src/rpc/index.ts";
import { expect, onTestFinished, test, vi } from "vitest";
import { createGrpcPeers, GrpcServer, replicationHandlers } from "../../src/index.ts";
import { serving } from "../serving.ts";

const clusterId = "A".repeat(22);
const hello = { clusterId, followerId: 2, brokerEpoch: 5, leaderId: 1, directoryIds: [clusterId] };

test("O11: the leader learns that a follower's directory is full or has failed", async () => {
  const updates: ReplicationUpdate[] = [];
  const acceptReplication = () => ({
    onUpdate: (update: ReplicationUpdate) => void updates.push(update),
    onDrain: vi.fn(),
    onClosed: vi.fn(),
  });
  const timers = { after: () => ({ cancel: vi.fn() }) };
  const server = new GrpcServer({ isForPeers: true });
  server.add(replicationService, replicationHandlers({ acceptReplication }, timers));
  using listener = await serving(server);
  const peers = createGrpcPeers(clusterId);
  onTestFinished(() => peers.close());

  const leader = { host: "127.0.0.1", port: listener.port };
  const stream = peers.openReplication(leader, hello, { onPushes: vi.fn(), onClosed: vi.fn() });
  const outages = ["exhausted", "failed", undefined] as const;
  for (const outage of outages) stream.send({ positions: [], detach: [], creditBytes: 0, outage });
  // The hello arrives as an update too.
  await expect.poll(() => updates.map(({ outage }) => outage)).toEqual([undefined, ...outages]);
  stream.close();
});
