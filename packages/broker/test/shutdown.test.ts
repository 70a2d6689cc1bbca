import { FileError } from "@sordini/storage";
import { expect, test } from "vitest";
import { shutdownMsMax } from "../src/limits.ts";
import { TestCluster } from "./cluster.ts";

/** Stops the leader of a partition whose other replica runs, but cannot catch up. */
async function stopWithoutSuccessor() {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { "min.insync.replicas": "1" };
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.shutdown(2);
  await cluster.at(1).produce(ref, ["a"]);
  cluster.network.cut(1, 2);
  await cluster.startBroker(2);
  const stop = { outcome: "waiting" };
  cluster
    .broker(1)
    .shutdown()
    .then(
      () => (stop.outcome = "clean"),
      () => (stop.outcome = "failed"),
    );
  await cluster.time.advance(shutdownMsMax / 2);
  expect(stop.outcome).toBe("waiting");
  return { cluster, stop };
}

test("a broker that waits in vain for a successor has time left to close its logs", async () => {
  const { cluster, stop } = await stopWithoutSuccessor();
  await cluster.time.advance(shutdownMsMax / 4);
  expect(stop.outcome).toBe("clean");
  expect(JSON.stringify(cluster.log)).toContain("no other replica has taken over");
});

test.each([
  ["fails", () => Promise.reject(new FileError("EIO", "The disk has failed")), "failed"],
  ["hangs", () => new Promise<void>(() => {}), "waiting"],
])("the stop is not clean if closing the logs %s", async (_, fault, outcome) => {
  const { cluster, stop } = await stopWithoutSuccessor();
  cluster.disks.get(1)!.onOperation = fault;
  await cluster.time.advance(shutdownMsMax / 2);
  expect(stop.outcome).toBe(outcome);
});
