import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import type { Seaweed } from "@sordini/toolkit/seaweedfs";
import { untilWithRetries } from "@sordini/toolkit/until";
import { errorMessageOf } from "../support/errors.ts";
import { group, groupTopics, Load, tieredTopic, topics, waitMsMax } from "./load.ts";
import { log, sordini } from "./programs.ts";
import { compactedTopic, type History } from "./verdict.ts";

export const settings = {
  "offsets.topic.num.partitions": "2",
  "transaction.state.log.num.partitions": "2",
  "group.initial.rebalance.delay.ms": "0",
  "log.retention.check.interval.ms": "1000",
  "log.cleaner.backoff.ms": "1000",
  "sordini.backup.interval.ms": "0",
};

export interface LostCluster extends History {
  /** The group's committed offsets, by the names of the partitions. */
  readonly offsets: ReadonlyMap<string, number>;
}

interface Source {
  readonly cluster: Cluster;
  readonly admin: Admin;
  readonly seaweed: Seaweed;
  readonly load: Load;
}

/** Runs three brokers under load and kills, backs them up, kills them and deletes their disks. */
export async function backUpAndDestroy(seaweed: Seaweed, url: string): Promise<LostCluster> {
  await using cluster = await startCluster({ brokers: 3, objectStore: url, settings });
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.createTopics(topics.map((topic) => ({ ...topic, replicationFactor: 3 })));
  log("Three brokers are running");
  await using load = new Load(client);
  await using consumer = client.consumer({ group, from: "earliest" });
  await Promise.all([
    consumer.run(groupTopics, () => {}),
    injectFaults({ cluster, admin, seaweed, load }).then(() => consumer.close()),
  ]);
  const positions = await admin.listGroupOffsets(group);
  assert.equal(positions.filter(({ offset }) => offset > 0).length, 3, "The group lacks offsets");
  await load.progress();
  await untilTieredAndCompacted(client, load);
  const requiredCount = load.committed.length;
  await sordini(`backup create --bootstrap ${cluster.bootstrap}`);
  await load[Symbol.asyncDispose]();
  log(
    `Committed ${requiredCount} records before it, and aborted ${load.abortedCount} transactions`,
  );
  const offsets = new Map(positions.map((at) => [`${at.topic}-${at.partition}`, at.offset]));
  return { committed: load.committed, requiredCount, offsets };
}

async function injectFaults({ cluster, admin, seaweed, load }: Source): Promise<void> {
  const killLeaderOf = async (topic: string): Promise<void> => {
    const [described] = await admin.describeTopics([topic]);
    const node = cluster.node(described?.partitions[0]?.leader ?? -1);
    log(`kill -9 broker ${node.nodeId}, the leader of ${topic}`);
    await node.kill();
    await load.progress();
    await node.start();
    await untilWithRetries({ what: "all replicas are in sync", maxMs: waitMsMax }, async () => {
      const all = await admin.describeTopics(topics.map(({ name }) => name));
      return all.flatMap(({ partitions }) => partitions).every(({ isr }) => isr.length === 3);
    });
  };
  // The load is too small to cause uploads. A backup causes them, and may fail because of a kill.
  const duringBackup = async (fault: () => Promise<void>): Promise<void> => {
    await load.progress();
    const backup = errorMessageOf(async () => void (await admin.createBackup()));
    await sleep(Math.random() * 100);
    await fault();
    log(`The concurrent backup has ended: ${(await backup) ?? "no error"}`);
  };
  await load.progress();
  await admin.createBackup();
  await duringBackup(() => killLeaderOf(compactedTopic));
  await duringBackup(async () => {
    log("kill -9 the store");
    await seaweed.kill();
    await load.progress();
    await Promise.all([killLeaderOf(tieredTopic), seaweed.restart()]);
  });
}

async function untilTieredAndCompacted(client: Client, { committed }: Load): Promise<void> {
  await untilWithRetries(
    { what: "some records are only in the store", maxMs: waitMsMax },
    async () => {
      const brokers = await client.admin().describeObjectStore({ topic: tieredTopic });
      return brokers.some(({ partitions }) => partitions.some((each) => each.localStartOffset > 0));
    },
  );
  await untilWithRetries(
    { what: "the cleaner has removed records", maxMs: waitMsMax },
    async () => {
      const sent = committed.filter(({ partition }) => partition.startsWith(compactedTopic));
      await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
      const kept: number[] = [];
      for await (const { offset } of consumer.subscribe(compactedTopic)) kept.push(offset);
      return sent.some(({ offset }) => offset < (kept.at(-1) ?? 0) && !kept.includes(offset));
    },
  );
}
