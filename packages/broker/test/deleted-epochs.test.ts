import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

test("an epoch whose records were deleted ends at the log start", async () => {
  const topic = await TransactionalTopic.start([1]);
  const { cluster, ref } = topic;
  await topic.write(null, "read=1");
  const epoch = cluster.state(ref).leaderEpoch;
  await cluster.shutdown(1);
  await topic.rejoin(1);
  await topic.write(null, "unread=1");
  void topic.partitionOn(1).raiseLogStart(1);
  await cluster.time.advance(50);

  const requested = { ...ref, leaderEpoch: -1 };
  const epochs = [epoch, -1, 100].map((each) => ({ ...requested, epoch: each }));
  const unknown = { epoch: -1, end: -1 };
  const ends = await cluster.broker(1).api.findEpochEnds(epochs, callFrom("test"));
  expect(ends).toEqual([{ epoch, end: 1 }, unknown, unknown]);

  const fetchAt = (offset: number) => {
    const partitions = [{ ...requested, offset, lastEpoch: epoch, bytesMax: 1000 }];
    return cluster.at(1).fetch(ref, { partitions });
  };
  expect(await fetchAt(1)).toMatchObject({ nextOffset: 2 });
  expect(await fetchAt(2)).toMatchObject({ diverging: { epoch, end: 1 } });
});

test("a follower whose log is empty accepts the epoch of a deleted record", async () => {
  const topic = await TransactionalTopic.start([1, 2], { "min.insync.replicas": "1" });
  const { cluster, ref } = topic;
  cluster.killAndFence(2);
  await topic.write(null, "read=1");
  const lastEpoch = topic.logOn(1).epochs.epochOf(0);
  void topic.partitionOn(1).raiseLogStart(1);
  await cluster.time.advance(50);
  await topic.rejoin(2);
  const partitions = [{ ...ref, leaderEpoch: -1, offset: 1, lastEpoch, bytesMax: 1000 }];
  expect(await topic.fetch(2, { partitions })).toMatchObject({ logStart: 1, nextOffset: 1 });
});
