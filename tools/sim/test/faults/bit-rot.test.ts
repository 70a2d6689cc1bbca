import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { Nemesis } from "../../src/faults/nemesis.ts";
import {
  liveRot,
  journalRot,
  scatteredRot,
  silentRot,
  unrepairableRot,
} from "../../src/faults/bit-rot.ts";
import { ClusterClient } from "../../src/workload/cluster-client.ts";
import { LoadProducer } from "../../src/workload/load-producer.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic, Topics } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

const smallJournal = { journalFileBytes: 64 << 10, reserveBytes: 0 };

test("a corrupt journal is detected, and the replica is copied from the leader", async () => {
  const small = await SmallCluster.started();
  const { cluster } = small;
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  const replaced = () =>
    cluster.counts.of("Replacing a corrupt replica with a copy from the leader");
  for (let seed = 1; seed <= 30 && replaced() === 0; seed++) {
    // The fault never hits all three replicas.
    expect(journalRot.inject(nemesis, new Chance(seed))).toMatch(/^n\d( n\d)?$/);
    await small.until(() => small.isr().length < 3);
    await small.until(() => small.isr().length === 3);
  }
  expect(replaced()).toBeGreaterThan(0);
});

test.each([silentRot, liveRot, scatteredRot])("$name is repaired without a read", async (fault) => {
  const small = await SmallCluster.started();
  const { cluster, world } = small;
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  const load = new LoadProducer({
    client: new ClusterClient(cluster),
    recorder: new Recorder(world),
    partitions: () => [{ topic: permanentTopic, partition: 0 }],
    thinkMs: 20,
    recordsPerBatchMax: 3,
  });
  load.start();
  await small.pass(500);
  load.stop();
  // Recovery repairs bytes that are still in the journal, so this may take several attempts.
  for (let seed = 1; seed <= 30 && cluster.counts.of("log.repaired") === 0; seed++) {
    if (fault.inject(nemesis, new Chance(seed)) !== null) await small.pass(8_000);
  }
  expect(cluster.counts.of("log.repaired")).toBe(fault === scatteredRot ? 3 : 1);
  expect(cluster.counts.of("Quarantined a corrupt log")).toBe(0);
});

test("a log that cannot be repaired is replaced without a restart", async () => {
  const small = await SmallCluster.started({ storage: { tailBytesMax: 0, ...smallJournal } });
  const { cluster, world } = small;
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  const load = new LoadProducer({
    client: new ClusterClient(cluster),
    recorder: new Recorder(world),
    partitions: () => [{ topic: permanentTopic, partition: 0 }],
    thinkMs: 20,
    recordsPerBatchMax: 3,
  });
  load.start();
  await small.pass(300);
  load.stop();
  expect(unrepairableRot.inject(nemesis, new Chance(1))).toMatch(/^n\d, .*\.log, byte \d+$/);
  await small.until(() => cluster.counts.of("Quarantined a corrupt log") === 1);
  await small.until(() => small.isr().length === 3);
  expect(cluster.nodes().filter(({ incarnation }) => incarnation > 1)).toEqual([]);
});

test("the only replica is never corrupted", async () => {
  const { cluster } = await SmallCluster.started({ brokers: 1, replicationFactor: 1 });
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  expect(journalRot.inject(nemesis, new Chance(1))).toBeNull();
  expect(cluster.nodes()).toHaveLength(4);
});
