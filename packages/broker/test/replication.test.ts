import type { MemoryFiles } from "@sordini/storage/testing";
import { describe, expect, test } from "vitest";
import type { Partition } from "../src/replicas/partition.ts";
import { TestCluster } from "./cluster.ts";

const rf3 = { replicas: [1, 2, 3], configs: { "min.insync.replicas": "2" } };

describe("three brokers", () => {
  test("acks=all waits for the followers, who then hold the records", async () => {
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
      if (sent.answers.some((answer) => "baseOffset" in answer)) acknowledged.push(`v${i}`);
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

  test("a follower cuts what a deposed leader wrote alone (I20, B26)", async () => {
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
    expect(alone.answers).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
    await cluster.time.advance(100);
    const { leader } = cluster.state(flights);
    await cluster.at(leader).produce(flights, ["b", "c"]);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).isr.includes(1));
    expect(cluster.facts.facts.map(({ fact }) => fact)).toContain(
      "Truncating the log to match the leader",
    );
    const back = { topic: "flights", partition: 0 };
    cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: [back] });
    await cluster.time.advance(100);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b", "c"]);
  });

  test("a deposed leader fails those who wait, and names the new one (I22)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.network.cut(1, 2);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["a"]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 5000 });
    await cluster.time.advance(50);
    expect(waiting.answers).toEqual([]);
    cluster.controller.fence(1);
    await cluster.time.advance(1);
    const { leader, leaderEpoch } = cluster.state(flights);
    const why = {
      error: "NOT_LEADER_OR_FOLLOWER",
      currentLeader: { leaderId: leader, leaderEpoch },
    };
    expect(waiting.answers).toMatchObject([why]);
    expect(poll.response).toMatchObject([why]);
  });

  test("a follower that lags leaves the ISR, and comes back when it caught up", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["b"], { timeoutMs: 5000 });
    await cluster.time.advance(500);
    expect(waiting.answers).toEqual([]);
    await cluster.time.until(() => waiting.answers.length > 0);
    expect(waiting.answers).toMatchObject([{ baseOffset: 1 }]);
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

  test("the last one in sync loses power, and what was acknowledged is there (B36)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    const acknowledged: string[] = [];
    const inSync = (count: number) => () => cluster.state(flights).isr.length === count;
    for (let round = 0; round < 10; round++) {
      const { leader } = cluster.state(flights);
      const values = Array.from({ length: 10 }, (_, i) => `v${round}.${i}`);
      const sent = values.map((value) => cluster.at(leader).send(flights, [value]));
      await cluster.time.until(() => sent.every(({ answers }) => answers.length > 0));
      expect(sent.every(({ answers: [answer] }) => "baseOffset" in answer!)).toBe(true);
      acknowledged.push(...values);
      const others = [1, 2, 3].filter((id) => id !== leader);
      for (const id of others) cluster.killAndFence(id);
      cluster.losePower(leader);
      cluster.controller.fence(leader);
      expect(cluster.state(flights)).toMatchObject({ leader: -1, isr: [leader] });
      await cluster.startBroker(leader); // it leads again, since nobody else may
      for (const id of others) await cluster.startBroker(id);
      await cluster.time.until(inSync(3), 10_000);
      await cluster.time.advance(10);
      expect(await cluster.at(leader).read(flights)).toEqual(acknowledged);
    }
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
    expect(waiting.answers).toEqual([]);
    cluster.controller.alterPartitions = "answer";
    await cluster.time.until(() => waiting.answers.length > 0);
    expect(waiting.answers).toMatchObject([{ baseOffset: 1 }]);
  });

  test("a refusal with a newer partition epoch shrinks no maximal ISR (I19, B35)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 3);
    const late = cluster.at(1).send(flights, ["b"], { timeoutMs: 5000 });
    await cluster.time.until(() => late.answers.length > 0);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
    // Follower 3 joins: that commits, but leader 1 is told that some other change came before.
    cluster.controller.alterPartitions = "contradict";
    cluster.network.heal();
    await cluster.time.until(() => cluster.state(flights).isr.length === 3);
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["c"], { timeoutMs: 60_000 });
    await cluster.time.advance(10_000);
    expect(waiting.answers).toEqual([]);
    // Once the metadata log says who is in sync, follower 3 can be voted out.
    cluster.controller.alterPartitions = "answer";
    await cluster.topic("more", rf3);
    await cluster.time.until(() => waiting.answers.length > 0);
    expect(cluster.state(flights).isr).toEqual([1, 2]);
  });

  test("a wait that is too long says what is missing", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", rf3);
    cluster.controller.alterPartitions = "hold";
    cluster.network.cut(1, 3);
    const waiting = cluster.at(1).send(flights, ["b"], { timeoutMs: 300 });
    await cluster.time.advance(299);
    expect(waiting.answers).toEqual([]);
    await cluster.time.advance(30);
    expect(waiting.answers).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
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
    cluster.network.holdsSinks = true;
    await cluster.at(1).produce(flights, ["a"], { acks: 1 });
    const sent = cluster.at(1).send(flights, ["b"]);
    await cluster.time.advance(200);
    expect(sent.answers).toEqual([]);
    cluster.network.holdsSinks = false;
    cluster.network.drain();
    await cluster.time.advance(20);
    expect(sent.answers).toMatchObject([{ baseOffset: 1 }]);
  });

  test("a broken stream is opened again, and nothing is lost or doubled", async () => {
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

  // Found by chaos: the report was dropped, and without new records there was no other one, so that
  // producers waited until the follower had left the ISR for its lag.
  test("what becomes durable while a follower attaches again is reported", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    const disk = cluster.disks.get(2) as MemoryFiles;
    const synced = Promise.withResolvers<void>();
    disk.onOperation = ({ kind }) => (kind === "sync" ? synced.promise : undefined);
    const sent = cluster.at(1).send(flights, ["a"]);
    await cluster.time.advance(20); // appended on both, durable on one
    cluster.network.cut(1, 2);
    cluster.network.heal();
    const [{ replica }] = [...cluster.broker(2).replicas] as [Partition];
    const phase = (): string | null => (replica.role === "follower" ? replica.phase : null);
    await cluster.time.until(() => phase() === "attaching");
    synced.resolve();
    await cluster.time.advance(500); // half of what makes a follower leave for its lag
    expect(sent.answers).toMatchObject([{ baseOffset: 0 }]);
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

  test("a thousand idle partitions cost nothing, one that is busy costs only itself", async () => {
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
    await cluster.time.until(() => sent.every(({ answers }) => answers.length === 1));
    expect(sent.every(({ answers: [answer] }) => "baseOffset" in answer!)).toBe(true);
    expect(cluster.network.pushMessages - before).toBeLessThan(30);
  });
});
