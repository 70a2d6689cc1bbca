import { expect, test } from "vitest";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

test.each([
  ["some", 2],
  ["all", 3],
])("a replica that deleted %s of its replaced records stores no retry", async (_, beforeOffset) => {
  const cluster = await TestCluster.start([1, 2]);
  const { time } = cluster;
  const configs = { "unclean.leader.election.enable": "true", "min.insync.replicas": "1" };
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  const send = async (broker: number) => {
    const batch = batchOf(["once"], { id: 7, epoch: 0, baseSequence: 0 });
    const { responses } = cluster.at(broker).sendBatches(ref, batch);
    await time.until(() => responses.length > 0);
    return responses[0];
  };
  await cluster.at(1).produce(ref, ["a"]);
  await cluster.shutdown(2, 100);
  for (const value of ["replaced", "too"]) await cluster.at(1).produce(ref, [value]);
  void cluster.at(1).deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset }], callFrom("a"));
  await time.advance(50);
  await cluster.shutdown(1, 100);
  cluster.killAndFence(1);

  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).leader === 2, 25_000);
  await time.advance(50);
  expect(await send(2)).toMatchObject({ baseOffset: 1 });
  await cluster.at(2).produce(ref, ["b"]);

  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.shutdown(2, 100);
  await time.advance(50);
  expect(await send(1)).toMatchObject({ baseOffset: 1 });
  expect(await cluster.at(1).read(ref)).toEqual(["a", "once", "b"]);
});
