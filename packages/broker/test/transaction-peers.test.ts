import { type Failure, isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import type { CalleeEvents, PeerMarker, PeerResult, PeerHello } from "../src/index.ts";
import { TransactionCluster } from "./transaction-cluster.ts";

/** Opens a stream to broker 2 in the name of broker 3. */
function open(cluster: TransactionCluster, changes: Partial<PeerHello> = {}) {
  const { brokerEpoch, directoryIds } = cluster.controller.image.brokers.get(3)!;
  const { clusterId } = cluster.broker(2).metadata;
  const hello = { clusterId, brokerId: 3, brokerEpoch, directoryIds, toBrokerId: 2, streamId: 5 };
  const results: PeerResult[] = [];
  const closings: Failure[] = [];
  const events = cluster
    .broker(2)
    .acceptPeerStream(
      { ...hello, ...changes },
      { send: (more) => results.push(...more), close: (reason) => closings.push(reason) },
    );
  return { events, results, closings };
}

async function sendMarker(
  cluster: TransactionCluster,
  events: CalleeEvents | Failure,
  changes: Partial<PeerMarker> = {},
): Promise<void> {
  if (isFailure(events)) throw new Error(events.message);
  const request: PeerMarker = {
    kind: "marker",
    partition: cluster.a,
    leaderEpoch: cluster.state(cluster.a).leaderEpoch,
    producerId: 7,
    producerEpoch: 0,
    coordinatorEpoch: 0,
    result: "commit",
    version: 1,
    ...changes,
  };
  events.onCalls([{ callId: 1, timeoutMs: 1_000, request }]);
  await cluster.time.advance(10);
}

test("only a registered broker can open a stream", async () => {
  const cluster = await TransactionCluster.create();
  const forgeries: [Partial<PeerHello>, string][] = [
    [{ clusterId: "another" }, "INCONSISTENT_CLUSTER_ID"],
    [{ toBrokerId: 1 }, "NOT_LEADER_OR_FOLLOWER"],
    [{ brokerId: 9 }, "BROKER_ID_NOT_REGISTERED"],
    [{ brokerEpoch: 1_000 }, "BROKER_ID_NOT_REGISTERED"],
    [{ brokerEpoch: 0 }, "STALE_BROKER_EPOCH"],
    [{ directoryIds: ["guessed"] }, "INELIGIBLE_REPLICA"],
  ];
  const genuine = open(cluster);
  for (const [changes, error] of forgeries) {
    expect(open(cluster, { streamId: 6, ...changes }).events).toMatchObject({ error });
  }
  await sendMarker(cluster, genuine.events);
  expect(genuine.results).toEqual([{ callId: 1, failure: null }]);
});

test("a later stream ends the earlier ones of the same broker", async () => {
  const cluster = await TransactionCluster.create();
  const earlier = open(cluster);
  open(cluster, { streamId: 7 });
  expect(earlier.closings).toMatchObject([{ error: "NETWORK_EXCEPTION" }]);
  expect(open(cluster, { streamId: 6 }).events).toMatchObject({ error: "NETWORK_EXCEPTION" });
  await sendMarker(cluster, earlier.events);
  expect(await cluster.contentOf(cluster.a)).toEqual([]);
});

test("the stream of a broker that has restarted serves no more calls", async () => {
  const cluster = await TransactionCluster.create();
  const { events, closings } = open(cluster);
  cluster.killAndFence(3);
  await cluster.startBroker(3);
  await sendMarker(cluster, events);
  expect(closings).toMatchObject([{ error: "STALE_BROKER_EPOCH" }]);
  expect(await cluster.contentOf(cluster.a)).toEqual([]);
});

test("a marker is refused in a later leader epoch, and by the transaction log", async () => {
  const cluster = await TransactionCluster.create();
  const alone = await cluster.named("alone", [2]);
  cluster.killAndFence(2);
  await cluster.startBroker(2);
  await cluster.time.advance(50);
  const { events, results } = open(cluster);
  await sendMarker(cluster, events, { partition: alone, leaderEpoch: 0 });
  await sendMarker(cluster, events, { partition: cluster.stateLog });
  const errors = results.map(({ failure }) => failure?.error);
  expect(errors).toEqual(["FENCED_LEADER_EPOCH", "INVALID_TOPIC_EXCEPTION"]);
});
