import { crc32c, isFailure } from "@sordini/base";
import { type Components, findLeaderReplica } from "@sordini/broker/feature";
import { TestCluster } from "@sordini/broker/test-cluster";
import { BatchBuilder } from "@sordini/records";
import { expect, test } from "vitest";
import { appendOnce } from "../src/append-once.ts";
import { settled } from "./queue-member.ts";

const at = (baseOffset: number | null) => ({ baseOffset });

async function start() {
  const cluster = new TestCluster();
  const cores: Components[] = [];
  const capture = (_: unknown, components: Components) => {
    cores.push(components);
    return {};
  };
  cluster.brokerOptions = { features: [capture] };
  await cluster.startBroker(1);
  const partition = await cluster.topic("jobs", { replicas: [1] });
  const host = { ...cores[0]!, produce: cores[0]!.produce.path };
  const leader = findLeaderReplica(host, { ...partition, leaderEpoch: -1 });
  if (isFailure(leader)) throw new Error(leader.message);
  const append = (...epochs: number[]) => {
    const calls = epochs.map((epoch) => {
      const builder = new BatchBuilder({ bytesMax: 1_000 });
      builder.append({ key: null, value: "x".repeat(200) }, cluster.time.wallMs());
      const batch = builder.build({ crc32c, producer: { id: 7, epoch, baseSequence: 0 } });
      return appendOnce(host, { partition, batch, fromOffset: 0 }, 1_000);
    });
    return settled(cluster, Promise.all(calls));
  };
  const set = async (type: "topic" | "cluster", key: string, value: string) => {
    const changes = [{ resource: { type, name: type === "topic" ? "jobs" : "" }, key, value }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    await cluster.time.advance(100);
  };
  return { cluster, leader, append, set };
}

test("concurrent and late copies are dropped, also after the producer has expired", async () => {
  const { cluster, leader, append, set } = await start();
  await append(0, 0);
  // The second copy is not acknowledged before the first has committed.
  expect(await append(1, 1, 0)).toMatchObject([at(1), { error: "REQUEST_TIMED_OUT" }, {}]);
  expect(await append(0, 1)).toEqual([at(null), at(1)]);
  await set("cluster", "producer.id.expiration.ms", "1000");
  await cluster.time.until(() => !leader.producers.has(7), 600_000);
  expect([await append(0, 1), leader.logEnd]).toEqual([[at(0), at(1)], 2]);
  expect([await append(2), leader.logEnd]).toEqual([[at(2)], 3]);
});

test("settings that became stricter after the intent do not block the partition", async () => {
  const { leader, append, set } = await start();
  await set("topic", "max.message.bytes", "100");
  await set("topic", "cleanup.policy", "compact");
  expect(leader.config).toMatchObject({ maxMessageBytes: 100, cleanupPolicy: "compact" });
  expect([await append(0), leader.logEnd]).toEqual([[at(0)], 1]);
});
