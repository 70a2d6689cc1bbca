import { describe, expect, test } from "vitest";
import { batchOf, callerAt, callFrom } from "./client.ts";
import { retentionCheckMs, TestCluster } from "./cluster.ts";

describe("one broker", () => {
  test("records are read back in the order of their offsets", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    expect(await cluster.at(1).produce(flights, ["a", "b"])).toEqual({
      baseOffset: 0,
      logStart: 0,
      appendTimeMs: -1,
    });
    expect(await cluster.at(1).produce(flights, ["c"], { acks: 1 })).toMatchObject({
      baseOffset: 2,
    });
    expect(await cluster.at(1).produce(flights, ["d"], { acks: 0 })).toMatchObject({
      baseOffset: 3,
    });
    await cluster.time.advance(10);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b", "c", "d"]);
  });

  test("no request completes before its records are written", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const silent = cluster.at(1).send(flights, ["a"], { acks: 0 });
    const written = cluster.at(1).send(flights, ["b"], { acks: 1 });
    const durable = cluster.at(1).send(flights, ["c"]);
    expect([...silent.responses, ...written.responses, ...durable.responses]).toEqual([]);
    await cluster.time.settle();
    expect(silent.responses).toMatchObject([{ baseOffset: 0 }]);
    expect(written.responses).toMatchObject([{ baseOffset: 1 }]);
    expect(durable.responses).toMatchObject([{ baseOffset: 2 }]);
  });

  test("acknowledged records survive a power loss", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a", "b"]);
    cluster.losePower(1);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).leader === 1);
    await cluster.time.advance(10);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b"]);
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({ baseOffset: 2 });
  });
});

describe("produce is refused", () => {
  const refusals: [string, string, Parameters<typeof attempt>[1]][] = [
    ["an invalid acks value", "INVALID_REQUIRED_ACKS", { acks: 2 }],
    ["an older leader epoch", "FENCED_LEADER_EPOCH", { leaderEpoch: -5 }],
    ["a newer leader epoch", "UNKNOWN_LEADER_EPOCH", { leaderEpoch: 99 }],
    ["an unknown topic", "UNKNOWN_TOPIC_ID", { topicId: "AAAAAAAAAAAAAAAAAAAAAA" }],
    ["an unknown partition", "UNKNOWN_TOPIC_OR_PARTITION", { partition: 7 }],
    ["a batch that is too large", "MESSAGE_TOO_LARGE", { value: "x".repeat(2000) }],
    ["a batch with a flipped bit", "CORRUPT_MESSAGE", { flipAt: 66 }],
    ["a truncated batch", "CORRUPT_MESSAGE", { cut: 65 }],
    ["no batch", "INVALID_RECORD", { cut: 0 }],
  ];

  test.each(refusals)("%s: %s", async (_, error, how) => {
    expect(await attempt(error, how)).toEqual([{ error }]);
  });

  async function attempt(
    _: string,
    how: {
      acks?: number;
      leaderEpoch?: number;
      topicId?: string;
      partition?: number;
      value?: string;
      flipAt?: number;
      cut?: number;
    },
  ): Promise<object[]> {
    const { acks = -1, leaderEpoch = -1, value = "v", flipAt, cut, ...ref } = how;
    const cluster = await TestCluster.start([1]);
    const topic = await cluster.topic("flights", { configs: { "max.message.bytes": "1000" } });
    const batch = batchOf([value]);
    if (flipAt !== undefined) batch[flipAt]! ^= 1;
    const sent = cluster.at(1).sendBatches({ ...topic, ...ref }, batch.subarray(0, cut), {
      acks,
      leaderEpoch,
    });
    await cluster.time.advance(1);
    const log = await cluster.at(1).fetch(topic);
    expect(log).toMatchObject({ highWatermark: 0 });
    return sent.responses.map((response) =>
      "error" in response ? { error: response.error } : response,
    );
  }

  test("by a broker that is not the leader, which names the current leader", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [2, 1] });
    const elsewhere = await cluster.topic("elsewhere", { replicas: [2] });
    for (const ref of [flights, elsewhere]) {
      expect(await cluster.at(1).produce(ref, ["a"])).toMatchObject({
        error: "NOT_LEADER_OR_FOLLOWER",
        currentLeader: { leaderId: 2, leaderEpoch: cluster.state(ref).leaderEpoch },
      });
    }
  });
});

describe("a broker that is starting", () => {
  test("reports no topic as unknown until it has caught up with the metadata (B24)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    cluster.kill(1);
    cluster.network.activeController = -1;
    const broker = await cluster.launch(1);
    const notYet = { error: "LEADER_NOT_AVAILABLE" };
    const latest = { ...flights, leaderEpoch: -1, timestampMs: -1 };
    expect(await cluster.at(1).produce(flights, ["a"])).toMatchObject(notYet);
    expect(await broker.api.listOffsets([latest], callFrom("test"))).toMatchObject([notYet]);
    expect(broker.metadata.topic("flights")).toMatchObject(notYet);
    expect(broker.metadata.topicStateById(flights.topicId)).toMatchObject(notYet);

    cluster.network.activeController = 101;
    await cluster.time.until(() => !broker.isFenced);
    expect(broker.metadata.topic("flights")).toMatchObject({ name: "flights" });
    expect(broker.metadata.topic("trains")).toMatchObject({ error: "UNKNOWN_TOPIC_OR_PARTITION" });
  });
});

describe("idempotent producers", () => {
  test("a retry gets the original offset; a gap and an old epoch are refused (I27)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const send = async (baseSequence: number, values: string[], epoch = 0) => {
      const batch = batchOf(values, { id: 7, epoch, baseSequence });
      const sent = cluster.at(1).sendBatches(flights, batch);
      await cluster.time.until(() => sent.responses.length > 0);
      return sent.responses[0];
    };
    expect(await send(0, ["a", "b"])).toMatchObject({ baseOffset: 0 });
    expect(await send(2, ["c"])).toMatchObject({ baseOffset: 2 });
    expect(await send(0, ["a", "b"])).toMatchObject({ baseOffset: 0 });
    expect(await send(2, ["c"])).toMatchObject({ baseOffset: 2 });
    expect(await send(4, ["e"])).toMatchObject({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" });
    expect(await send(0, ["x"], 1)).toMatchObject({ baseOffset: 3 });
    expect(await send(3, ["d"])).toMatchObject({ error: "INVALID_PRODUCER_EPOCH" });
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b", "c", "x"]);
  });

  test("different records with a used sequence number are refused, not lost (I27)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const send = async (value: string, { baseSequence = 0, timestampMs = 1_000 } = {}) => {
      const batch = batchOf([value], { id: 7, epoch: 0, baseSequence }, timestampMs);
      const sent = cluster.at(1).sendBatches(flights, batch);
      await cluster.time.until(() => sent.responses.length > 0);
      return sent.responses[0];
    };
    const refused = { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" };
    expect(await send("a")).toMatchObject({ baseOffset: 0 });
    expect(await send("b")).toMatchObject(refused);
    // kafkajs sets new timestamps on every attempt.
    expect(await send("a", { timestampMs: 1_001 })).toMatchObject({ baseOffset: 0 });
    cluster.kill(1);
    await cluster.startBroker(1);
    await cluster.time.advance(10);
    expect(await send("b")).toMatchObject(refused);
    expect(await send("a", { timestampMs: 1_002 })).toMatchObject({ baseOffset: 0 });
    expect(await send("b", { baseSequence: 1 })).toMatchObject({ baseOffset: 1 });
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b"]);
  });

  test("record timestamps never make a producer expire (B47)", async () => {
    const cluster = await TestCluster.start([1]);
    const dayMs = 86_400_000;
    const configs = { "message.timestamp.after.max.ms": `${3 * dayMs}` };
    const flights = await cluster.topic("flights", { configs });
    const now = cluster.time.wallMs();
    const send = async (id: number, baseSequence: number, timestampMs: number) => {
      const batch = batchOf(["x"], { id, epoch: 0, baseSequence }, timestampMs);
      const sent = cluster.at(1).sendBatches(flights, batch);
      await cluster.time.until(() => sent.responses.length > 0);
      return sent.responses[0];
    };
    expect(await send(7, 0, now)).toMatchObject({ baseOffset: 0 });
    expect(await send(8, 0, now - 3 * dayMs)).toMatchObject({ baseOffset: 1 });
    expect(await send(8, 0, now - 3 * dayMs)).toMatchObject({ baseOffset: 1 });
    expect(await send(8, 2, now)).toMatchObject({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" });
    expect(await send(9, 0, now + 2 * dayMs)).toMatchObject({ baseOffset: 2 });
    expect(await send(7, 0, now)).toMatchObject({ baseOffset: 0 });
  });

  test("a retry is acknowledged even if the topic no longer allows the batch", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const large = "x".repeat(1_000);
    const send = async (baseSequence: number) => {
      const batch = batchOf([large], { id: 7, epoch: 0, baseSequence });
      const sent = cluster.at(1).sendBatches(flights, batch);
      await cluster.time.until(() => sent.responses.length > 0);
      return sent.responses[0];
    };
    expect(await send(0)).toMatchObject({ baseOffset: 0 });
    const resource = { type: "topic", name: "flights" } as const;
    const change = { resource, key: "max.message.bytes", value: "500" };
    cluster.controller.run({ kind: "alterConfigs", changes: [change], validateOnly: false });
    await cluster.time.advance(10);
    expect(await send(0)).toMatchObject({ baseOffset: 0 });
    expect(await send(1)).toMatchObject({ error: "MESSAGE_TOO_LARGE" });
    cluster.kill(1);
    await cluster.startBroker(1);
    await cluster.time.advance(10);
    expect(await send(0)).toMatchObject({ baseOffset: 0 });
  });

  test("a restarted leader loads its producer state before any append (I28)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const batch = () => batchOf(["a"], { id: 7, epoch: 0, baseSequence: 0 });
    cluster.at(1).sendBatches(flights, batch());
    await cluster.time.advance(10);
    cluster.kill(1);
    await cluster.startBroker(1);
    await cluster.time.advance(10);
    const next = () => batchOf(["b"], { id: 7, epoch: 0, baseSequence: 1 });
    const sent = [batch(), next()].map((bytes) => cluster.at(1).sendBatches(flights, bytes));
    await cluster.time.advance(10);
    expect(sent.map(({ responses }) => responses[0])).toMatchObject([
      { baseOffset: 0 },
      { baseOffset: 1 },
    ]);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b"]);
  });

  test("a producer expires after producer.id.expiration.ms (I30)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const send = async () => {
      const batch = batchOf(["a"], { id: 7, epoch: 0, baseSequence: 0 });
      const sent = cluster.at(1).sendBatches(flights, batch);
      await cluster.time.until(() => sent.responses.length > 0);
      return sent.responses[0];
    };
    expect(await send()).toMatchObject({ baseOffset: 0 });
    await cluster.time.advance(3 * retentionCheckMs);
    expect(await send()).toMatchObject({ baseOffset: 0 });
    const change = { key: "producer.id.expiration.ms", value: "60000" };
    const resource = { type: "cluster", name: "" } as const;
    const changes = [{ resource, ...change }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    await cluster.time.advance(3 * retentionCheckMs);
    expect(await send()).toMatchObject({ baseOffset: 1 });
  });
});

describe("memory is bounded", () => {
  test("unwritten bytes count towards the produce memory limit (I47)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const broker = cluster.broker(1);
    const large = "x".repeat(300_000);
    const send = (caller: string) => cluster.at(1).send(flights, [large], { caller });
    const sent = ["a", "a", "b", "b"].map(send);
    expect(broker.api.canAccept(callerAt("a"))).toBe(false);
    let isAccepting = false;
    broker.api.onceAccepting(callerAt("a"), () => (isAccepting = true));
    sent.push(...["a", "a", "b", "b"].map(send));
    expect(cluster.at(1).send(flights, ["y"]).responses).toMatchObject([
      { error: "THROTTLING_QUOTA_EXCEEDED" },
    ]);
    await cluster.time.until(() => isAccepting);
    await cluster.time.until(() => sent.every(({ responses }) => responses.length === 1));
    expect(broker.api.canAccept(callerAt("a"))).toBe(true);
  });

  test("a small batch counts as much as the request that it keeps in memory", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const batch = batchOf(["a"]);
    const padded = new Uint8Array(4 << 20);
    padded.set(batch);
    const { api } = cluster.broker(1);
    const partitions = [{ ...flights, leaderEpoch: -1, batches: padded.subarray(0, batch.length) }];
    const responses: unknown[] = [];
    for (const caller of [callerAt("test"), { ...callerAt("test"), principal: "User:alice" }]) {
      void api.produce(
        { acks: -1, partitions, onResult: (_, result) => responses.push(result) },
        { ...callFrom("test"), caller },
      );
      expect(api.canAccept(caller)).toBe(false);
      await cluster.time.settle();
      expect(api.canAccept(caller)).toBe(true);
    }
    expect(responses).toMatchObject([{ baseOffset: 0 }, { baseOffset: 1 }]);
  });

  test("one caller cannot use all of it, so others can still produce", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const large = "x".repeat(300_000);
    const greedy = () => cluster.at(1).send(flights, [large], { caller: "greedy" });
    const sent = Array.from({ length: 6 }, greedy);
    expect(sent[5]?.responses).toMatchObject([{ error: "THROTTLING_QUOTA_EXCEEDED" }]);
    expect(cluster.broker(1).api.canAccept(callerAt("modest"))).toBe(true);
    const modest = cluster.at(1).send(flights, ["x"], { caller: "modest" });
    await cluster.time.until(() => modest.responses.length === 1);
    expect(modest.responses).toMatchObject([{ logStart: 0 }]);
  });

  test("uncommitted appends count towards it, however small they are", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.network.cut(1, 2);
    const broker = cluster.broker(1);
    for (let i = 0; broker.api.canAccept(callerAt("test")) && i < 10_000; i++) {
      cluster.at(1).send(flights, ["x"]);
      if (i % 100 === 0) await cluster.time.advance(1);
    }
    expect(broker.api.canAccept(callerAt("test"))).toBe(false);
  });
});
