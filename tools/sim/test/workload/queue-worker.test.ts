import { expect, test } from "vitest";
import { keepsAll } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

test("a queue's worker that starts during an outage waits for its end", async () => {
  const small = await SmallCluster.started({
    controllers: 1,
    brokers: 1,
    replicationFactor: 1,
    retention: keepsAll,
  });
  const { cluster } = small;
  const sdk = createSdk(cluster, cluster.newClient(), { requestTimeoutMs: 1_000 });
  const queue = sdk.queue(permanentTopic, { group: "g" });
  const events: unknown[] = [];
  void queue.add({ value: "a" }).then(() => events.push("added"));
  await small.until(() => events.length === 1);
  cluster.node(1).process?.pause();
  queue.run(() => void events.push("handled")).catch((error: unknown) => events.push(error));
  await small.pass(10_000);
  cluster.node(1).process?.resume();
  await small.until(() => events.length === 2);
  expect(events).toEqual(["added", "handled"]);
});
