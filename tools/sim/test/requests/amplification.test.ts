import { apis } from "@sordini/wire";
import { beforeAll, expect, test } from "vitest";
import { permanentTopic as name } from "../../src/workload/topics.ts";
import { GuardedCluster } from "./guarded-cluster.ts";

// These tests check that a cheap request cannot cause an unbounded amount of work.

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start();
});

test("the audit entries of an offset deletion do not repeat a huge group id", async () => {
  const topics = [{ name, partitions: [{ partitionIndex: 0 }] }];
  await cluster.kafka(apis.offsetDelete, 0, { groupId: "g".repeat(32_000), topics });
  expect(cluster.audited).toMatchObject([{ resource: `group:${"g".repeat(250)}...` }]);
});
