import { expect, test } from "vitest";
import type { ClusterView } from "../../src/checkers/cluster-view.ts";
import { ProducerExpiryChecker } from "../../src/checkers/producer-expiry.ts";

const batch = { producerId: 7, offset: 0, sentMs: 0 };

/** One replica that has committed `batch`. Producers may expire after 1,000 ms. */
function setUp() {
  const table = new Set([batch.producerId]);
  const replica = { highWatermark: 1 };
  const view = { name: "t-0", log: { online: true, logEnd: 1 }, replica, producers: { table } };
  const cluster = { nowMs: 999, nodes: () => [{ nodeId: 1, broker: { replicas: [view] } }] };
  const options = { topic: "t", retainedMs: () => 1_000 };
  const checker = new ProducerExpiryChecker(cluster as unknown as ClusterView, options);
  checker.acknowledged(batch);
  return { table, cluster, checker };
}

test("I30: a producer may expire only after its idle time", () => {
  const { table, cluster, checker } = setUp();
  checker.checkRetained();
  table.clear();
  expect(() => checker.checkRetained()).toThrow(/^I30/);
  cluster.nowMs = 1_000;
  expect(() => checker.checkRetained()).not.toThrow();
});

test("I27: a retry may be stored again only after the idle time", () => {
  const { cluster, checker } = setUp();
  checker.checkRetry(batch, 0);
  expect(() => checker.checkRetry(batch, 1)).toThrow(/^I27/);
  cluster.nowMs = 1_000;
  expect(() => checker.checkRetry(batch, 1)).not.toThrow();
});

test("a broker is reported until its producers have expired", () => {
  const { table, checker } = setUp();
  expect(checker.brokersWithProducers()).toEqual([1]);
  table.clear();
  expect(checker.brokersWithProducers()).toEqual([]);
});
