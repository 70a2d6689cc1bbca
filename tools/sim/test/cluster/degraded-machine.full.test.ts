import { defaultControllerConfig } from "@sordini/controller";
import { brokersOf, topicByName } from "@sordini/metadata";
import { defaultRaftOptions } from "@sordini/raft";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { serverTimeouts } from "../../src/cluster/quorum-shape.ts";
import type { Shape } from "../../src/cluster/shape.ts";
import { endDegradation, degradationNames } from "../../src/faults/degradation-faults.ts";
import { starve } from "../../src/faults/overload-faults.ts";
import { defaultNetwork } from "../../src/network/network.ts";
import { TimedWrites } from "../../src/run/degraded-machine.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { SmallCluster } from "./small-cluster.ts";

const victim = { nodeId: 3, peerId: 1 };

/** Starts three brokers with a server's default timeouts. */
async function start(shape: Partial<Shape> = {}, minInsync = 2, replicas = [1, 2, 3]) {
  const small = await SmallCluster.started({
    controllers: 1,
    controller: { ...defaultControllerConfig, ...serverTimeouts.controller },
    raft: { ...defaultRaftOptions, ...serverTimeouts.raft },
    replicaLagMs: 30_000,
    expiresTransactionalIds: false,
    expiresProducers: false,
    network: { ...defaultNetwork, abortMs: { min: 15_000, max: 15_000 } },
    ...shape,
  });
  const { cluster } = small;
  const client = cluster.newClient();
  const writes = new TimedWrites(cluster, client);
  await writes.prepare(replicas, minInsync);
  const degraded = () =>
    brokersOf(cluster.image).flatMap((each) => (each.degraded ? [each.brokerId] : []));
  const writeFor = async (ms: number) => {
    for (const endMs = cluster.nowMs + ms; cluster.nowMs < endMs; await small.pass(100)) {
      await writes.complete(writes.write());
    }
  };
  return { small, cluster, client, writes, degraded, writeFor };
}

test.each(degradationNames)(
  "%s: writes recover, health says why, and the broker returns",
  async (name) => {
    const { small, cluster, writes, degraded } = await start();
    await writes.withDegradation(name, victim);
    const [avoided] = degraded();
    expect(name === "long one-way cut" ? [[1], [3]] : [[3]]).toContainEqual(degraded());
    // Each partition has changed once, although preferred leaders were elected several times.
    expect(writes.partitions.map((each) => each.partitionEpoch)).toEqual([1, 1, 1]);
    const { findings } = await writes.complete(writes.sdk.admin().checkHealth());
    const reason = name.endsWith("disk") ? "its disk took" : "broker . got no response from broker";
    expect(findings[0]?.message).toMatch(
      new RegExp(`^Broker ${avoided} is degraded because ${reason}`),
    );

    endDegradation(cluster, victim);
    await writes.awaitRecovery(6_000);
    await small.until(() =>
      writes.partitions.every(({ leader, replicas }) => leader === replicas[0]),
    );
  },
);

test.each([1, 2, 3])(
  "writes recover from a cut between combined node %i and the next",
  async (nodeId) => {
    const { writes } = await start({ combined: true, controllers: 3 });
    const ms = await writes.withDegradation("long one-way cut", {
      nodeId,
      peerId: (nodeId % 3) + 1,
    });
    // A broker that cannot reach the active controller gets its whole session timeout.
    expect(ms).toBeLessThan(7_500);
  },
);

test("writes recover when the disk of the active controller hangs", async () => {
  const { cluster, writes } = await start({ combined: true, controllers: 3 });
  const nodeId = cluster.active?.nodeId ?? -1;
  expect(await writes.withDegradation("hung disk", { nodeId, peerId: -1 })).toBeLessThan(5_000);
});

test("writes recover when the client cannot reach the leader's listener either", async () => {
  const { cluster, client, writes } = await start();
  cluster.network.blockListener(client.nodeId, 1);
  const ms = await writes.withDegradation("listener cut from all brokers", {
    nodeId: 1,
    peerId: 2,
  });
  expect(ms).toBeLessThan(5_000);
});

test.each(["hung disk", "isolation"])(
  "%s: offsets and transactions commit within 5 s",
  async (fault) => {
    const { cluster, writes } = await start();
    // These names are spread over all coordinators.
    const names = ["a", "b", "c"];
    const session = { key: "consumer.session.timeout.ms", value: "45000" };
    const changes = names.map((name) => ({
      resource: { type: "group", name } as const,
      ...session,
    }));
    await writes.complete(writes.sdk.admin().alterConfigs(changes));
    const commits = names.flatMap((name) => {
      const sdk = createSdk(cluster, cluster.newClient());
      const consumer = sdk.consumer({ group: name, from: "earliest", autoCommitMs: false });
      const joined = consumer.subscribe("liveness")[Symbol.asyncIterator]().next();
      const producer = sdk.producer({ transactionalId: name });
      return [
        (offset: number) =>
          joined.then(() => consumer.commit([{ topic: "liveness", partition: 0, offset }])),
        async () => {
          const transaction = await producer.transaction();
          await transaction.send("liveness", { partition: 2, value: "x" });
          await transaction.commit();
        },
      ];
    });
    const commitAll = (offset: number) => {
      const startMs = cluster.nowMs;
      return Promise.all(
        commits.map((commit) => commit(offset).then(() => cluster.nowMs - startMs)),
      );
    };
    await writes.complete(commitAll(0));
    if (fault === "hung disk") cluster.node(3).disk.hang();
    else for (const id of cluster.machines.keys()) cluster.network.block(id, 3);
    const times = await writes.complete(commitAll(1));
    expect(times.filter((ms) => ms >= 5_000)).toEqual([]);
  },
);

test("an isolated leader fails a waiting request, so that its client can move", async () => {
  const { cluster, writes } = await start();
  const client = cluster.newClient();
  const errors: unknown[] = [];
  const record = (fields: object) => void errors.push((fields as { code?: string }).code);
  const logger = { debug: record, info: record, warn: record, error: record };
  const producer = createSdk(cluster, client, { logger }).producer();
  const send = () => producer.send("liveness", { partition: 0, value: "x" });
  await writes.complete(send());
  for (const id of cluster.machines.keys()) cluster.network.block(id, 1);
  for (const id of [2, 3]) cluster.network.block(client.nodeId, id);
  const sent = send();
  await cluster.world.run(cluster.nowMs + 7_500);
  expect(errors).toContain("NOT_LEADER_OR_FOLLOWER");
  cluster.network.unblockAll();
  await writes.complete(sent);
});

test("a degraded broker hands over, but stays in an ISR that needs it", async () => {
  const { cluster, writes, writeFor } = await start({}, 3);
  cluster.node(3).disk.slowDown(2_000);
  await writeFor(15_000);
  expect(writes.partitions[2]).toMatchObject({ leader: 1, isr: [1, 2, 3], partitionEpoch: 1 });
});

test("a degraded broker rejoins when another fails, and leaves when that one returns", async () => {
  const { small, cluster, writes, degraded, writeFor } = await start();
  const hasIsr = (ids: string) => writes.partitions.every(({ isr }) => isr.join() === ids);
  cluster.node(3).disk.slowDown(500);
  await writeFor(4_000);
  await small.until(() => hasIsr("1,2"));
  cluster.kill(cluster.node(2));
  await writes.complete(writes.write());
  expect([hasIsr("1,3"), degraded()]).toEqual([true, [3]]);
  cluster.node(2).start();
  await small.until(() => hasIsr("1,2"));
});

test("a broker that has just recovered takes the place of one that degrades", async () => {
  const { small, cluster, writes, degraded } = await start();
  cluster.node(3).disk.hang();
  await small.until(() => degraded().length > 0);
  cluster.node(3).disk.recover();
  await writes.withDegradation("hung disk", { nodeId: 2, peerId: 1 });
  expect(degraded()).toEqual([2]);
});

test("a slow follower stays in an ISR of two, and takes over when the leader dies", async () => {
  const { small, cluster, writes, degraded, writeFor } = await start({}, 1, [2, 3]);
  cluster.node(3).disk.slowDown(400);
  await writeFor(5_000);
  expect([degraded(), writes.partitions[0]?.isr]).toEqual([[3], [2, 3]]);
  cluster.kill(cluster.node(2));
  await small.until(() => writes.partitions.every(({ leader }) => leader === 3));
  await writes.complete(writes.write());
});

test("a hung follower leaves an ISR of two by its lag, and rejoins while slow", async () => {
  const { small, cluster, writes, degraded } = await start({ replicaLagMs: 10_000 }, 1, [2, 3]);
  const { disk } = cluster.node(3);
  const startMs = cluster.nowMs;
  disk.hang();
  await writes.complete(writes.write());
  expect(cluster.nowMs - startMs).toBeGreaterThan(10_000);
  expect(writes.partitions[0]?.isr).toEqual([2]);
  disk.recover();
  disk.slowDown(400);
  await small.until(() => writes.partitions.every(({ isr }) => isr.length === 2));
  expect(degraded()).toEqual([3]);
});

test("a broker returns as quickly after its third fault as after its first", async () => {
  const { small, cluster, writes, degraded } = await start();
  for (let fault = 0; fault < 3; fault++) {
    cluster.node(3).disk.hang();
    await small.until(() => degraded().length > 0);
    cluster.node(3).disk.recover();
    await expect(writes.awaitRecovery(4_000)).resolves.toBeUndefined();
  }
});

test("a slow disk degrades its broker only once commits wait for it", async () => {
  const { small, cluster, degraded, writeFor } = await start();
  cluster.node(3).disk.slowDown(600);
  await small.pass(10_000);
  expect(degraded()).toEqual([]);
  await writeFor(1_500);
  expect(degraded()).toEqual([3]);
});

test("a new controller keeps a broker degraded whose listener is still cut", async () => {
  const { small, cluster, writes } = await start({ controllers: 3 });
  await writes.withDegradation("listener cut from one broker", victim);
  cluster.kill(cluster.node(cluster.active?.nodeId ?? -1));
  await small.pass(10_000);
  expect(writes.partitions.map((each) => each.partitionEpoch)).toEqual([1, 1, 1]);
});

test.each([700, 5_000])("no broker is degraded when all syncs take %i ms", async (syncMs) => {
  const { writes } = await start();
  await writes.withAllDisksSlow(syncMs);
  expect(writes.partitions.map((each) => each.partitionEpoch)).toEqual([0, 0, 0]);
});

test.each([
  { syncMs: [200, 200, 200], expected: [] },
  { syncMs: [2, 2, 200], expected: [3] },
])("a long checkpoint with $syncMs ms syncs degrades $expected", async ({ syncMs, expected }) => {
  const storage = { journalFileCount: 2, journalFileBytes: 96 << 10, reserveBytes: 0 };
  const { cluster, writes, degraded } = await start({ storage, compression: "producer" });
  const assignments = Array.from({ length: 150 }, (_, partition) => ({ partition, replicas: [3] }));
  const config = {
    "min.insync.replicas": "1",
    "max.message.bytes": "200000",
    "segment.bytes": "20000000",
  };
  await writes.complete(writes.sdk.admin().createTopics([{ name: "wide", assignments, config }]));
  const producer = writes.sdk.producer({ compression: "none", idempotent: false });
  const records = assignments.map(({ partition }) => ({ partition, value: "x" }));

  for (const [index, ms] of syncMs.entries()) cluster.node(index + 1).disk.slowDown(ms);
  await writes.complete(producer.sendMany("wide", records));
  const everDegraded = new Set<number>();
  let longestMs = 0;
  // Only the journal of broker 3 fills up, and then waits for the syncs of all its logs.
  for (let i = 0; i < 8; i++) {
    const startMs = cluster.nowMs;
    const sent = producer.send("wide", { partition: 0, value: "x".repeat(30_000) });
    await writes.complete(sent, () => degraded().forEach((id) => everDegraded.add(id)));
    longestMs = Math.max(longestMs, cluster.nowMs - startMs);
  }
  expect(longestMs).toBeGreaterThan(4_000);
  expect([...everDegraded]).toEqual(expected);
});

test("a broker that writes without syncing still reports how slow its syncs are", async () => {
  const { cluster, writes } = await start({ durability: "page-cache" });
  await writes.withAllDisksSlow(300);
  for (const id of cluster.brokerIds) {
    expect(cluster.node(id).logDirectory?.latency.sample().syncMs).toBeGreaterThanOrEqual(300);
  }
});

test("no broker is degraded by one stall, or when all links are slow", async () => {
  const { small, cluster, writes, degraded } = await start();
  cluster.node(3).disk.stall(1_000);
  await writes.complete(writes.write());
  cluster.network.config = { ...cluster.network.config, latencyMs: { min: 300, max: 400 } };
  await small.pass(10_000);
  expect(degraded()).toEqual([]);
});

test("no broker is degraded when all replicas of a topic are slow in a large cluster", async () => {
  const { small, cluster, writes, degraded, writeFor } = await start({ brokers: 6 }, 1);
  const assignments = [{ partition: 0, replicas: [1, 2, 3, 4, 5, 6] }];
  await writes.complete(writes.sdk.admin().createTopics([{ name: "idle", assignments }]));
  for (const id of [1, 2, 3]) cluster.node(id).disk.slowDown(400);
  await writeFor(8_000);
  expect([degraded(), writes.partitions[0]?.isr]).toEqual([[], [1, 2, 3]]);
  cluster.node(3).disk.hang();
  await writes.complete(writes.write());
  await small.pass(5_000);
  expect(degraded()).toEqual([3]);
});

test("a load that follows the leader does not keep moving it, but a hung disk does", async () => {
  const { cluster, writes, writeFor } = await start();
  const leader = () => writes.partitions[0]?.leader ?? -1;
  for (let step = 0; step < 50; step++) {
    for (const id of [1, 2, 3]) cluster.node(id).disk.slowDown(id === leader() ? 400 : 0);
    await writeFor(600);
  }
  expect(writes.partitions[0]?.leaderEpoch).toBeLessThan(5);
  const ms = await writes.withDegradation("hung disk", { nodeId: leader(), peerId: -1 });
  expect(ms).toBeLessThan(5_000);
});

test("slow syncs do not delay writes that need no sync (L16)", async () => {
  const { writes } = await start({ durability: "page-cache" });
  expect(await writes.withDegradation("slow disk", victim)).toBeLessThan(5_000);
});

test("catching up over a slow link neither degrades a broker nor delays other writes", async () => {
  const { small, cluster, writes, degraded } = await start({ pushesInFlightMax: 1_000 });
  const assignments = [{ partition: 0, replicas: [1, 3] }];
  const config = {
    "min.insync.replicas": "1",
    "max.message.bytes": "200000",
    "segment.bytes": "20000000",
  };
  await writes.complete(writes.sdk.admin().createTopics([{ name: "bulk", assignments, config }]));
  const isr = () => topicByName(cluster.image, "bulk")?.partitions.get(0)?.isr.join();
  cluster.kill(cluster.node(3));
  await small.until(() => isr() === "1");
  const producer = writes.sdk.producer({ compression: "none" });
  const value = "x".repeat(100_000);
  for (let i = 0; i < 120; i++) await writes.complete(producer.send("bulk", { value }));

  cluster.network.limitBandwidth(1, 3, 2_000_000);
  cluster.node(3).start();
  await writes.awaitRecovery();
  expect(isr()).toBe("1");
  while (isr() === "1") {
    const startMs = cluster.nowMs;
    await writes.complete(writes.write());
    expect(cluster.nowMs - startMs).toBeLessThan(1_000);
    expect(degraded()).toEqual([]);
    await small.pass(100);
  }
});

test.each(["a", "b", "c", "d"])("overload %s changes no leader and no ISR", async (name) => {
  const { cluster, writes } = await start({ combined: true, controllers: 3 });
  await writes.withOverload(new Chance(cluster.world.stream(name)));
  expect(writes.partitions.map((each) => each.partitionEpoch)).toEqual([0, 0, 0]);
});

test("a hung disk is found although all nodes are short of CPU", async () => {
  const { cluster, writes, degraded } = await start();
  starve(cluster, new Chance(cluster.world.stream("CPU")), { pauseMs: 300, forMs: 60_000 });
  const startMs = cluster.nowMs;
  cluster.node(3).disk.hang();
  await writes.complete(writes.write());
  expect(degraded()).toEqual([3]);
  expect(cluster.nowMs - startMs).toBeLessThan(15_000);
});

test("a topic is created although each round trip takes more than a second", async () => {
  const { cluster, writes } = await start({ controllers: 3 });
  cluster.network.config = { ...cluster.network.config, latencyMs: { min: 600, max: 700 } };
  const created = writes.sdk.admin().createTopics([{ name: "late" }]);
  expect(await writes.complete(created)).toMatchObject([{ name: "late" }]);
});

test("transactions complete although every commit takes seven seconds", async () => {
  const { cluster, writes } = await start();
  const producer = writes.sdk.producer({ transactionalId: "slow", transactionTimeoutMs: 120_000 });
  const transact = async () => {
    const transaction = await writes.complete(producer.transaction());
    await writes.complete(transaction.send("liveness", { partition: 2, value: "x" }));
    await writes.complete(transaction.commit());
  };
  await transact();
  for (const id of cluster.brokerIds) cluster.node(id).disk.slowDown(7_000);
  await transact();
  await expect(transact()).resolves.toBeUndefined();
});

test("health waits for a voter that is busy for two seconds, but reports a dead one", async () => {
  const { cluster, writes } = await start({ controllers: 3 });
  const voter = cluster.nodes().find((node) => node.controller && node !== cluster.active)!;
  const codes = async () => {
    const { findings } = await writes.complete(writes.sdk.admin().checkHealth());
    return findings.map(({ code }) => code);
  };
  voter.process?.pause();
  cluster.world.after(2_000, "the voter continues", () => voter.process?.resume());
  expect(await codes()).not.toContain("voters-down");
  cluster.kill(voter);
  expect(await codes()).toContain("voters-down");
});
