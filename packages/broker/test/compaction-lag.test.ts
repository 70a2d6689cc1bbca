import { expect, test } from "vitest";
import { cleanerBackoffMs, TransactionalTopic } from "@sordini/broker/test-transactional-topic";

test("max.compaction.lag.ms erases a value on all replicas without another write", async () => {
  const lagMs = 10 * cleanerBackoffMs;
  const configs = { "cleanup.policy": "compact", "max.compaction.lag.ms": `${lagMs}` };
  const topic = await TransactionalTopic.start([1, 2], configs);
  await topic.write(null, "ann=secret");
  await topic.write(null, "ann=erased");
  await topic.cluster.time.advance(lagMs / 2);
  expect(await topic.contents(1)).toHaveLength(2);
  await topic.cluster.time.advance(lagMs);
  for (const id of [1, 2]) expect(await topic.contents(id)).toEqual(["ann=erased"]);
});
