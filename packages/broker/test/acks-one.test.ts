import { describe, expect, test } from "vitest";
import { batchOf, callFrom, type Sent } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const acksOne = { acks: 1, timeoutMs: 60_000 };

/** Starts three brokers with a topic that broker 1 leads, and commits one record. */
async function started(configs: Readonly<Record<string, string>> = {}) {
  const cluster = await TestCluster.start([1, 2, 3]);
  const ref = await cluster.topic("logs", {
    replicas: [1, 2, 3],
    configs: { "min.insync.replicas": "2", ...configs },
  });
  await cluster.at(1).produce(ref, ["a"]);
  return { cluster, ref };
}

function replicaOn(cluster: TestCluster, broker: number) {
  return [...cluster.broker(broker).replicas].find(({ name }) => name === "logs-0");
}

function hasResponse(sent: Sent): () => boolean {
  return () => sent.responses.length > 0;
}

describe("acks=1", () => {
  test("is acknowledged when it is committed, so it survives the leader", async () => {
    const { cluster, ref } = await started();
    await cluster.at(1).produce(ref, ["b"], acksOne);
    expect(replicaOn(cluster, 1)?.replica.highWatermark).toBe(2);
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.at(cluster.state(ref).leader).read(ref)).toEqual(["a", "b"]);
  });

  test("fails if the leader changes before the commit", async () => {
    const { cluster, ref } = await started();
    cluster.network.cut(1, 2);
    cluster.network.cut(1, 3);
    const sent = cluster.at(1).send(ref, ["b"], acksOne);
    await cluster.time.advance(20);
    cluster.controller.fence(1);
    await cluster.time.until(hasResponse(sent));
    expect(sent.responses).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
  });

  test("is refused by a leader that reaches neither a follower nor a controller", async () => {
    const { cluster, ref } = await started();
    for (const node of [2, 3, cluster.network.activeController]) cluster.network.cut(1, node);
    const waiting = cluster.at(1).send(ref, ["b"], acksOne);
    await cluster.time.until(hasResponse(waiting), 30_000);
    const refusal = { error: "NOT_LEADER_OR_FOLLOWER" };
    expect(waiting.responses).toMatchObject([refusal]);
    expect(await cluster.at(1).produce(ref, ["c"], acksOne)).toMatchObject(refusal);
    expect(replicaOn(cluster, 1)?.log?.logEnd).toBe(2);
  });

  test("is acknowledged by the last broker, even if no controller is left", async () => {
    const { cluster, ref } = await started();
    cluster.network.cut(1, cluster.network.activeController);
    for (const node of [2, 3]) cluster.kill(node);
    expect(await cluster.at(1).produce(ref, ["b"], acksOne)).toMatchObject({ baseOffset: 1 });
    await cluster.time.advance(10_000);
    expect(await cluster.at(1).produce(ref, ["c"], acksOne)).toMatchObject({ baseOffset: 2 });
    expect(await cluster.at(1).produce(ref, ["d"])).toMatchObject({
      error: "NOT_LEADER_OR_FOLLOWER",
    });
    expect(cluster.state(ref).isr).toEqual([1, 2, 3]);
  });

  test("is refused without a controller while a silent follower may lead", async () => {
    const { cluster, ref } = await started();
    for (const node of [2, cluster.network.activeController]) cluster.network.cut(1, node);
    cluster.kill(3);
    const refusal = { error: "NOT_LEADER_OR_FOLLOWER" };
    expect(await cluster.at(1).produce(ref, ["b"], acksOne)).toMatchObject(refusal);
  });

  test("waits for a hung follower exactly as long as acks=all", async () => {
    const { cluster, ref } = await started();
    cluster.network.cut(1, 3);
    const all = cluster.at(1).send(ref, ["b"], { timeoutMs: 60_000 });
    const one = cluster.at(1).send(ref, ["c"], acksOne);
    await cluster.time.until(() => hasResponse(all)() || hasResponse(one)(), 60_000);
    expect(cluster.state(ref).isr).toEqual([1, 2]);
    expect([...all.responses, ...one.responses]).toMatchObject([
      { baseOffset: 1 },
      { baseOffset: 2 },
    ]);
  });

  test("is acknowledged once the ISR has fallen to one broker, behind acks=all too", async () => {
    const { cluster, ref } = await started();
    cluster.kill(2);
    cluster.kill(3);
    const all = cluster.at(1).send(ref, ["b"], { timeoutMs: 60_000 });
    const one = cluster.at(1).send(ref, ["c"], acksOne);
    await cluster.time.advance(20);
    expect(one.responses).toEqual([]);
    cluster.controller.fence(2);
    cluster.controller.fence(3);
    await cluster.time.until(hasResponse(one));
    expect(one.responses).toMatchObject([{ baseOffset: 2 }]);
    expect(all.responses).toEqual([]);
  });

  test("is synced before the last broker of three acknowledges it", async () => {
    const { cluster, ref } = await started();
    cluster.killAndFence(2);
    cluster.killAndFence(3);
    await cluster.time.advance(20);
    const durableEnds: unknown[] = [];
    const onResult = () => durableEnds.push(replicaOn(cluster, 1)?.log?.durableEnd);
    const partitions = [{ ...ref, leaderEpoch: -1, batches: batchOf(["b"]) }];
    void cluster.broker(1).api.produce({ acks: 1, partitions, onResult }, callFrom("test"));
    await cluster.time.until(() => durableEnds.length > 0);
    expect(durableEnds).toEqual([2]);
  });

  test("waits for every remaining member of an ISR that is too small", async () => {
    const { cluster, ref } = await started({ "min.insync.replicas": "3" });
    cluster.killAndFence(3);
    cluster.network.cut(1, 2);
    const sent = cluster.at(1).send(ref, ["b"], acksOne);
    await cluster.time.advance(100);
    expect(sent.responses).toEqual([]);
    cluster.network.heal();
    await cluster.time.until(hasResponse(sent));
    expect(sent.responses).toMatchObject([{ baseOffset: 1 }]);
    expect(replicaOn(cluster, 2)?.log?.durableEnd).toBe(2);
  });

  test("acknowledges a retry no earlier than its first copy", async () => {
    const { cluster, ref } = await started();
    cluster.network.cut(1, 3);
    const send = () => {
      const batch = batchOf(["b"], { id: 7, epoch: 0, baseSequence: 0 });
      return cluster.at(1).sendBatches(ref, batch, acksOne);
    };
    const first = send();
    await cluster.time.advance(20);
    const retry = send();
    await cluster.time.advance(20);
    expect(retry.responses).toEqual([]);
    cluster.network.heal();
    await cluster.time.until(hasResponse(retry));
    expect([...first.responses, ...retry.responses]).toMatchObject([
      { baseOffset: 1 },
      { baseOffset: 1 },
    ]);
  });
});

test.each([
  ["acks=1 with page-cache durability", 1, "page-cache"],
  ["acks=0", 0, "fsync"],
])("%s does not wait for the followers", async (_, acks, durability) => {
  const { cluster, ref } = await started({ "sordini.durability": durability });
  cluster.network.cut(1, 2);
  cluster.network.cut(1, 3);
  const sent = cluster.at(1).send(ref, ["b"], { acks });
  await cluster.time.advance(20);
  expect(sent.responses).toMatchObject([{ baseOffset: 1 }]);
});
