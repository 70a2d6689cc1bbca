import type { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { offsetsDelayMsMax } from "../src/limits.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { TestCluster } from "./cluster.ts";

const rf3 = { replicas: [1, 2, 3], configs: { "min.insync.replicas": "2" } };

describe("three brokers", () => {
  test("acks=all waits until the followers have the records", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    expect(await cluster.at(1).produce(flights, ["a", "b"])).toMatchObject({ baseOffset: 0 });
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({ baseOffset: 2 });
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b", "c"]);
    cluster.killAndFence(1);
    await cluster.time.until(() => cluster.state(flights).leader !== 1);
    const { leader } = cluster.state(flights);
    await cluster.time.advance(50);
    expect(await cluster.at(leader).read(flights)).toEqual(["a", "b", "c"]);
    expect(await cluster.at(leader).produce(flights, ["d"])).toMatchObject({ baseOffset: 3 });
  });

  test("a leader killed under load loses nothing that it acknowledged", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    const acknowledged: string[] = [];
    for (let i = 0; i < 50; i++) {
      const sent = cluster.at(1).send(flights, [`v${i}`]);
      await cluster.time.advance(0.05);
      if (sent.responses.some((response) => "baseOffset" in response)) acknowledged.push(`v${i}`);
    }
    cluster.killAndFence(1);
    const { leader } = cluster.state(flights);
    await cluster.time.advance(100);
    await cluster.at(leader).produce(flights, ["after"]);
    expect(await cluster.at(leader).read(flights)).toEqual(expect.arrayContaining(acknowledged));
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).isr.length === 3);
    cluster.killAndFence(leader);
    await cluster.time.advance(100);
    const next = cluster.state(flights).leader;
    await cluster.at(next).produce(flights, ["last"]);
    const values = await cluster.at(next).read(flights);
    expect(values).toEqual(expect.arrayContaining([...acknowledged, "after", "last"]));
    expect(new Set(values).size).toBe(values.length);
  });

  test("a former leader truncates the records that only it has (I20, B26)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 2);
    cluster.network.cut(1, 3);
    const alone = cluster.at(1).send(flights, ["lost"]);
    await cluster.time.advance(20);
    cluster.kill(1);
    cluster.controller.fence(1);
    cluster.network.heal();
    expect(alone.responses).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
    await cluster.time.advance(100);
    const { leader } = cluster.state(flights);
    await cluster.at(leader).produce(flights, ["b", "c"]);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).isr.includes(1));
    expect(cluster.log.lines.map(({ message }) => message)).toContain(
      "Truncating the log to match the leader",
    );
    const back = { topic: "flights", partition: 0 };
    cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: [back] });
    await cluster.time.advance(100);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b", "c"]);
  });

  test("a deposed leader fails waiting requests and names the new leader (I22)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.network.cut(1, 2);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["a"]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 5000 });
    await cluster.time.advance(50);
    expect(waiting.responses).toEqual([]);
    cluster.controller.fence(1);
    await cluster.time.advance(1);
    const { leader, leaderEpoch } = cluster.state(flights);
    const error = {
      error: "NOT_LEADER_OR_FOLLOWER",
      currentLeader: { leaderId: leader, leaderEpoch },
    };
    expect(waiting.responses).toMatchObject([error]);
    expect(poll.response).toMatchObject([error]);
  });

  test("a lagging follower leaves the ISR and rejoins once it has caught up", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["b"], { timeoutMs: 5000 });
    await cluster.time.advance(500);
    expect(waiting.responses).toEqual([]);
    await cluster.time.until(() => waiting.responses.length > 0);
    expect(waiting.responses).toMatchObject([{ baseOffset: 1 }]);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
    cluster.network.heal();
    await cluster.time.until(() => cluster.state(flights).isr.length === 3);
    expect(cluster.controller.proposals).toHaveLength(2);
  });

  test("below min.insync.replicas acks=all is refused before the append, not acks=1", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.killAndFence(2);
    cluster.killAndFence(3);
    await cluster.time.until(() => cluster.state(flights).isr.length === 1);
    await cluster.time.advance(1);
    expect(await cluster.at(1).produce(flights, ["b"])).toMatchObject({
      error: "NOT_ENOUGH_REPLICAS",
    });
    expect(await cluster.at(1).produce(flights, ["c"], { acks: 1 })).toMatchObject({
      baseOffset: 1,
    });
    expect(await cluster.at(1).read(flights)).toEqual(["a"]); // KIP-966: "c" is not committed
  });

  test("acknowledged records survive a power loss of the last ISR member (B36)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    const acknowledged: string[] = [];
    const inSync = (count: number) => () => cluster.state(flights).isr.length === count;
    for (let round = 0; round < 10; round++) {
      const { leader } = cluster.state(flights);
      const values = Array.from({ length: 10 }, (_, i) => `v${round}.${i}`);
      const sent = values.map((value) => cluster.at(leader).send(flights, [value]));
      await cluster.time.until(() => sent.every(({ responses }) => responses.length > 0));
      expect(sent.every(({ responses: [response] }) => "baseOffset" in response!)).toBe(true);
      acknowledged.push(...values);
      const others = [1, 2, 3].filter((id) => id !== leader);
      for (const id of others) cluster.killAndFence(id);
      cluster.losePower(leader);
      cluster.controller.fence(leader);
      expect(cluster.state(flights)).toMatchObject({ leader: -1, isr: [leader] });
      await cluster.startBroker(leader); // It is the only electable replica.
      for (const id of others) await cluster.startBroker(id);
      await cluster.time.until(inSync(3), 10_000);
      await cluster.time.advance(10);
      expect(await cluster.at(leader).read(flights)).toEqual(acknowledged);
    }
  });

  test("an eligible replica leads alone, but not after it has restarted", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.killAndFence(3);
    cluster.controller.fence(2);
    cluster.killAndFence(1);
    expect(cluster.state(flights)).toMatchObject({ leader: -1, elr: [2] });
    await cluster.time.until(() => cluster.state(flights).leader === 2, 30_000);
    cluster.killAndFence(2);
    await cluster.startBroker(2);
    await cluster.time.advance(30_000);
    expect(cluster.state(flights).leader).toBe(-1);
  });

  test("a smaller ISR counts only once it is committed (I19)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.controller.alterPartitions = "hold";
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["b"], { timeoutMs: 60_000 });
    await cluster.time.advance(10_000);
    expect(cluster.controller.proposals.length).toBeGreaterThan(1);
    expect(waiting.responses).toEqual([]);
    cluster.controller.alterPartitions = "respond";
    await cluster.time.until(() => waiting.responses.length > 0);
    expect(waiting.responses).toMatchObject([{ baseOffset: 1 }]);
  });

  test("a rejection with a newer partition epoch keeps the maximal ISR (I19, B35)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 3);
    const late = cluster.at(1).send(flights, ["b"], { timeoutMs: 5000 });
    await cluster.time.until(() => late.responses.length > 0);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
    // Adding follower 3 commits, but the leader receives a rejection.
    cluster.controller.alterPartitions = "contradict";
    cluster.network.heal();
    await cluster.time.until(() => cluster.state(flights).isr.length === 3);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["c"], { timeoutMs: 60_000 });
    await cluster.time.advance(10_000);
    expect(waiting.responses).toEqual([]);
    // Once the metadata log delivers the new ISR, follower 3 can be removed again.
    cluster.controller.alterPartitions = "respond";
    await cluster.topic("more", rf3);
    await cluster.time.until(() => waiting.responses.length > 0);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
  });

  test("acks=all times out if a follower does not acknowledge", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.controller.alterPartitions = "hold";
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["b"], { timeoutMs: 300 });
    await cluster.time.advance(299);
    expect(waiting.responses).toEqual([]);
    await cluster.time.advance(30);
    expect(waiting.responses).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
  });
});

describe("streams", () => {
  test("a follower far behind catches up from the disk, in bounded messages", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.killAndFence(3);
    const big = "x".repeat(100_000);
    for (let i = 0; i < 120; i++) await cluster.at(1).produce(flights, [big]);
    await cluster.startBroker(3);
    await cluster.time.until(() => cluster.state(flights).isr.includes(3), 60_000);
    cluster.killAndFence(2);
    await cluster.time.advance(100);
    expect(await cluster.at(1).produce(flights, ["after"])).toMatchObject({ baseOffset: 120 });
  });

  test("a full transport holds pushes back until it drains", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.network.hasBackpressure = true;
    await cluster.at(1).produce(flights, ["a"], { acks: 0 });
    const sent = cluster.at(1).send(flights, ["b"]);
    await cluster.time.advance(200);
    expect(sent.responses).toEqual([]);
    cluster.network.hasBackpressure = false;
    cluster.network.drain();
    await cluster.time.advance(20);
    expect(sent.responses).toMatchObject([{ baseOffset: 1 }]);
  });

  test("a broken stream is reopened without losing or duplicating records", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    const values: string[] = [];
    for (let i = 0; i < 5; i++) {
      cluster.at(1).send(flights, [`v${i}`]);
      values.push(`v${i}`);
      cluster.network.cut(1, 2);
      cluster.network.heal();
      await cluster.time.advance(0.3);
    }
    await cluster.at(1).produce(flights, ["end"]);
    expect(await cluster.at(1).read(flights)).toEqual([...values, "end"]);
  });

  // Without new records no other report follows. If this one were dropped, producers would wait
  // until the follower is removed from the ISR for lagging.
  test("a follower reports records that become durable while it attaches again", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    const disk = cluster.disks.get(2) as MemoryFiles;
    const synced = Promise.withResolvers<void>();
    disk.onOperation = ({ kind }) => (kind === "sync" ? synced.promise : undefined);
    const sent = cluster.at(1).send(flights, ["a"]);
    await cluster.time.advance(20); // Appended on both replicas, but durable on only one.
    cluster.network.cut(1, 2);
    cluster.network.heal();
    const [{ replica }] = [...cluster.broker(2).replicas] as [Partition];
    const phase = (): string | null => (replica.role === "follower" ? replica.phase : null);
    await cluster.time.until(() => phase() === "attaching");
    synced.resolve();
    await cluster.time.advance(500); // Half of replica.lag.time.max.ms.
    expect(sent.responses).toMatchObject([{ baseOffset: 0 }]);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
  });

  test("the controller's absence stops neither produce nor fetch", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.network.moveController(-1);
    await cluster.time.advance(100);
    for (let i = 0; i < 10; i++) await cluster.at(1).produce(flights, [`v${i}`]);
    expect(await cluster.at(1).read(flights)).toHaveLength(10);
    cluster.network.activeController = 102;
    await cluster.time.advance(500);
    expect(cluster.broker(1).metadata.controllerId).toBe(102);
    const other = await cluster.topic("other", rf3);
    expect(await cluster.at(1).produce(other, ["a"])).toMatchObject({ baseOffset: 0 });
  });

  test("a thousand idle partitions cause no pushes while another one is busy", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const many = await cluster.topic("many", { partitions: 1000, replicas: [1, 2] });
    const one = { ...many, partition: 0 };
    await cluster.time.advance(2000);
    const before = { pushes: cluster.network.pushes, messages: cluster.network.pushMessages };
    for (let i = 0; i < 20; i++) await cluster.at(1).produce(one, ["v"]);
    await cluster.time.advance(2000);
    const pushes = cluster.network.pushes - before.pushes;
    expect(pushes).toBeGreaterThanOrEqual(20);
    expect(pushes).toBeLessThanOrEqual(3 * 20);
    expect(cluster.network.pushMessages - before.messages).toBeLessThanOrEqual(pushes);
  });

  test("a thousand busy partitions share messages", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const many = await cluster.topic("many", { partitions: 1000, replicas: [1, 2] });
    await cluster.time.advance(2000);
    const before = cluster.network.pushMessages;
    const sent = Array.from({ length: 500 }, (_, i) =>
      cluster.at(1).send({ ...many, partition: 2 * i }, ["v"]),
    );
    await cluster.time.until(() => sent.every(({ responses }) => responses.length === 1));
    expect(sent.every(({ responses: [response] }) => "baseOffset" in response!)).toBe(true);
    expect(cluster.network.pushMessages - before).toBeLessThan(30);
  });

  test("each follower gets one push per record, and none just for the high watermark", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["first"]);
    await cluster.time.advance(2 * offsetsDelayMsMax);
    const [pushesBefore, startMs] = [cluster.network.pushes, cluster.time.monotonicMs()];
    const records = 100;
    for (let i = 0; i < records; i++) await cluster.at(1).produce(flights, [`v${i}`]);
    const delays = Math.ceil((cluster.time.monotonicMs() - startMs) / offsetsDelayMsMax);
    expect(cluster.network.pushes - pushesBefore).toBeLessThanOrEqual(2 * (records + delays));
  });
});
