import { TestCluster } from "@sordini/broker/test-cluster";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { withStore } from "./with-store.ts";

const partitions = 20;

test("by default, a slowly written partition costs twelve puts an hour", async () => {
  const cluster = new TestCluster();
  const { time } = cluster;
  const store = new MemoryObjectStore({ timers: time });
  cluster.brokerOptions = withStore(store);
  await cluster.startBroker(1);
  const ref = await cluster.topic("slow", { partitions });
  const writeFor = async (minutes: number) => {
    for (let round = 0; round < 3 * minutes; round++) {
      for (let partition = 0; partition < partitions; partition++) {
        cluster.at(1).send({ ...ref, partition }, ["x".repeat(100)]);
      }
      await time.advance(20_000);
    }
  };
  await writeFor(7);
  const puts = { partitions: 0, others: 0 };
  store.onCall = ({ operation, name }) => {
    if (operation === "put") puts[name.includes("/topics/") ? "partitions" : "others"] += 1;
  };
  await writeFor(60);
  expect(puts.partitions).toBe(12 * partitions);
  expect(puts.others).toBeLessThan(120);
}, 120_000);
