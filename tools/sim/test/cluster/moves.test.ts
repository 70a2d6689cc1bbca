import type { NodeId } from "@sordini/base";
import { type AdminCommand, type PartitionState, topicByName } from "@sordini/metadata";
import { expect, test } from "vitest";
import { ReplicationChecker } from "../../src/checkers/replication/replication-checker.ts";
import { keepsAll } from "../../src/cluster/shape.ts";
import { ClusterClient } from "../../src/workload/cluster-client.ts";
import { LoadProducer } from "../../src/workload/load-producer.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { withoutRealWorld } from "../../src/world/forbidden.ts";
import { SmallCluster } from "./small-cluster.ts";

/** Four brokers with one partition on three of them, under load and with a checker. */
async function start() {
  const shape = { brokers: 4, minInsync: 2, retention: keepsAll };
  const small = await SmallCluster.started(shape, {}, [new ReplicationChecker()]);
  const { cluster, world } = small;
  const recorder = new Recorder(world);
  const client = new ClusterClient(cluster);
  const partitions = () => [{ topic: permanentTopic, partition: 0 }];
  new LoadProducer({ client, recorder, partitions, thinkMs: 200, recordsPerBatchMax: 3 }).start();
  await small.pass(1_000);

  const state = () =>
    topicByName(cluster.image, permanentTopic)?.partitions.get(0) as PartitionState;
  const submit = async (command: AdminCommand): Promise<void> => {
    let isDone = false;
    client.process.run(() => void client.submit(command, 5_000).then(() => (isDone = true)));
    await small.until(() => isDone);
  };
  const setRate = (bytesPerSecond: number) => {
    const resource = { type: "cluster", name: "" } as const;
    const change = { resource, key: "sordini.reassignment.throttled.rate" };
    const changes = [{ ...change, value: String(bytesPerSecond) }];
    return submit({ kind: "alterConfigs", changes, validateOnly: false });
  };
  /** Starts to replace the leader by the broker without a replica. */
  const replaceLeader = async (): Promise<{ readonly from: NodeId; readonly to: NodeId }> => {
    const { leader: from, replicas } = state();
    const to = cluster.brokerIds.find((id) => !replicas.includes(id)) as NodeId;
    const target = replicas.map((id) => (id === from ? to : id));
    await submit({
      kind: "alterReassignments",
      partitions: [{ topic: permanentTopic, partition: 0, replicas: target }],
      allowReplicationFactorChange: false,
      validateOnly: false,
    });
    return { from, to };
  };
  return { small, cluster, recorder, state, setRate, replaceLeader };
}

test("O5: a move goes on after the active controller and its target die together", () =>
  withoutRealWorld(async () => {
    const { small, cluster, state, setRate, replaceLeader } = await start();
    await setRate(1);
    const { from, to } = await replaceLeader();
    await small.pass(500);
    expect(state().reassignment?.adding.join()).toBe(String(to));
    const victims = [cluster.active!, cluster.node(to)];
    for (const node of victims) cluster.kill(node);
    await small.pass(1_000);
    for (const node of victims) node.start();
    await small.pass(1_000);
    await setRate(1 << 20);
    await small.until(() => state().reassignment === undefined);
    await small.pass(500);
    expect(state().isr).toContain(to);
    expect(cluster.node(from).logDirectory?.logCount).toBe(0);
  }));

test("a partition keeps every invariant while its leader is replaced again and again", () =>
  withoutRealWorld(async () => {
    const { small, recorder, state, replaceLeader } = await start();
    for (let round = 0; round < 8; round++) {
      const { from, to } = await replaceLeader();
      await small.until(() => !state().replicas.includes(from));
      expect(state().isr).toContain(to);
      const { acknowledged } = recorder;
      await small.until(() => recorder.acknowledged > acknowledged);
    }
  }));
