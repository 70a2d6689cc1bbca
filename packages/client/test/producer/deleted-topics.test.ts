import { expect, onTestFinished, test, vi } from "vitest";
import { Client } from "../../src/index.ts";
import { deletedTopicIdleMs } from "../../src/limits.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

/** Returns a producer that has written one record to the topic "t". */
async function start() {
  const now = performance.now.bind(performance);
  let skippedMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + skippedMs);
  const cluster = await FakeCluster.start(1);
  const client = new Client({ bootstrap: cluster.bootstrap });
  onTestFinished(async () => {
    await client.close({ timeoutMs: 0 });
    cluster.close();
    clock.mockRestore();
  });
  cluster.createTopic("t", 50);
  const producer = client.producer();
  await producer.send("t", { value: "first", partition: 0 });
  /** Lets time pass, and then causes a refresh of the metadata by using a new topic. */
  const refreshLater = async () => {
    skippedMs += deletedTopicIdleMs;
    cluster.createTopic(`other-${skippedMs}`, 1);
    await producer.ready(`other-${skippedMs}`);
  };
  return { cluster, producer, refreshLater };
}

// A topic stays in the refreshes for as long as any producer has state for it.
test("a client frees a deleted topic, and stops requesting its metadata", async () => {
  const { cluster, refreshLater } = await start();
  cluster.deleteTopic("t");
  await refreshLater();
  await refreshLater();
  const lookUp = vi.spyOn(cluster.topics, "get");
  await refreshLater();
  expect(lookUp).toHaveBeenCalled();
  expect(lookUp).not.toHaveBeenCalledWith("t");
});

test("no record is taken for a retry if a freed topic was never deleted (I27)", async () => {
  const { cluster, producer, refreshLater } = await start();
  const topic = cluster.topics.get("t")!;
  cluster.topics.delete("t");
  await refreshLater();
  cluster.topics.set("t", topic);
  await producer.send("t", { value: "second", partition: 0 });
  expect(topic.partitions[0]!.values()).toEqual(["first", "second"]);
});
