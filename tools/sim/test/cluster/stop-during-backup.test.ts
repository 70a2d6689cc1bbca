import { expect, test } from "vitest";
import { ReplicationChecker } from "../../src/checkers/replication/replication-checker.ts";
import { keepsAll } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "./small-cluster.ts";

test("the checker sees the commit of a leader that stops while a backup holds it", async () => {
  const replication = new ReplicationChecker();
  const shape = { brokers: 2, replicationFactor: 1, hasStore: true, retention: keepsAll };
  const small = await SmallCluster.started(shape, {}, [replication]);
  const { cluster } = small;
  const process = cluster.newClient();
  const sdk = createSdk(cluster, process, { worksWithKafka: false });
  const leaders = () =>
    cluster.brokerIds.flatMap((id) =>
      [...(cluster.brokerAt(id)?.replicas ?? [])]
        .filter(({ name, replica }) => name === `${permanentTopic}-0` && replica.role === "leader")
        .map((view) => ({ node: cluster.node(id), view })),
    );
  await small.until(() => leaders().length > 0);
  const { node, view } = leaders()[0]!;
  const producer = sdk.producer({ acks: 1, idempotent: false, lingerMs: 0 });
  const isHeld = () => view.log!.durableEnd > view.replica.highWatermark;
  const stopping = new AbortController();
  const repeat = async (action: () => Promise<unknown>) => {
    while (!stopping.signal.aborted) await Promise.allSettled([action(), process.sleep(0.2)]);
  };
  void repeat(() => producer.send(permanentTopic, { value: "v" }));
  void repeat(() => sdk.admin().createBackup());
  await small.until(isHeld);
  stopping.abort();

  const { durableEnd } = view.log!;
  node.process!.run(() => node.broker!.stop());
  await small.pass(1);
  expect(replication.committedOf(view.ref)?.highWatermark).toBe(durableEnd);
});
