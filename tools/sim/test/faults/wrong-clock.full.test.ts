import { coordinatorPartitionOf } from "@sordini/broker";
import { topicByName } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import type { Shape } from "../../src/cluster/shape.ts";
import type { SimNode } from "../../src/cluster/sim-node.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { GroupFixture, orders } from "../sdk-groups/fixture.ts";

const dayMs = 86_400_000;
const monthMs = 30 * dayMs;
/** This covers several heartbeats and retention checks. */
const checksMs = 3_000;

class ClockFixture extends GroupFixture {
  async createOn(leader: SimNode, config: Record<string, string> = {}): Promise<void> {
    const replicas = [...new Set([leader.nodeId, ...this.small.cluster.brokerIds])];
    await this.sdk.admin().createTopics([
      {
        name: orders.name,
        assignments: [{ partition: 0, replicas }],
        config: { "retention.ms": `${7 * dayMs}`, "retention.bytes": "-1", ...config },
      },
    ]);
  }

  get controller(): SimNode {
    return this.small.cluster.active!;
  }

  get others(): SimNode[] {
    return this.small.cluster.nodes().filter((node) => node !== this.controller);
  }

  get logs() {
    const { cluster } = this.small;
    const topicId = topicByName(cluster.image, orders.name)?.topicId;
    const replicas = cluster.nodes().flatMap(({ broker }) => [...(broker?.replicas ?? [])]);
    return replicas.flatMap(({ log }) => (log !== null && log.id.topicId === topicId ? [log] : []));
  }

  async restartAsLeader(node: SimNode, clockErrorMs: number): Promise<void> {
    this.small.cluster.kill(node);
    node.clockErrorMs = clockErrorMs;
    node.start();
    await this.process.sleep(checksMs);
    await this.sdk.admin().electLeaders();
    await this.process.sleep(checksMs);
  }

  async logStartsLater(): Promise<number[]> {
    await this.process.sleep(checksMs);
    return this.logs.map(({ logStart }) => logStart);
  }
}

async function run(body: (fixture: ClockFixture) => Promise<void>, shape: Partial<Shape> = {}) {
  const small = await SmallCluster.started({
    combined: true,
    expiresTransactionalIds: false,
    ...shape,
  });
  let isOver = false;
  const finished = body(new ClockFixture(small, 1)).finally(() => (isOver = true));
  await Promise.all([finished, small.until(() => isOver)]);
}

function setClock(node: SimNode, errorMs: number): void {
  node.clockErrorMs = errorMs;
  node.process!.clock = { rate: 1, wallOffsetMs: errorMs };
}

describe.each(["the active controller", "another node"])("I81: the leader is %s", (role) => {
  const leaderOf = (fixture: ClockFixture) =>
    role === "another node" ? fixture.others[0]! : fixture.controller;

  test("its clock jumps ahead, and stays so across a restart of all nodes", () =>
    run(async (fixture) => {
      const { cluster } = fixture.small;
      const leader = leaderOf(fixture);
      await fixture.createOn(leader);
      await fixture.send(10);
      setClock(leader, monthMs);
      expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
      for (const node of cluster.nodes()) cluster.kill(node);
      await fixture.process.sleep(100);
      for (const node of cluster.machines.values()) node.start();
      await fixture.process.sleep(checksMs);
      await fixture.sdk.admin().electLeaders();
      expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
    }));

  test.each(["LogAppendTime", "CreateTime"])(
    "it stores %s records while its clock is behind",
    (type) =>
      run(async (fixture) => {
        const leader = leaderOf(fixture);
        await fixture.createOn(leader, {
          "message.timestamp.type": type,
          "message.timestamp.after.max.ms": "3600000",
        });
        setClock(leader, -monthMs);
        await fixture.send(10);
        setClock(leader, 0);
        expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
      }),
  );

  test("it pauses retention until its clock is corrected", () =>
    run(async (fixture) => {
      const leader = leaderOf(fixture);
      await fixture.createOn(leader, { "retention.ms": "500" });
      setClock(leader, monthMs);
      await fixture.send(10);
      expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
      setClock(leader, 0);
      expect(await fixture.logStartsLater()).toEqual([10, 10, 10]);
      expect(fixture.logs.map(({ sizeBytes }) => sizeBytes)).toEqual([0, 0, 0]);
    }));
});

test.each([
  { source: "the stored time", brokers: 2, controllers: 1, downtimeMs: 0 },
  { source: "the other voters' time", brokers: 2, controllers: 3, downtimeMs: monthMs },
  { source: "the other voters' time", brokers: 1, controllers: 3, downtimeMs: monthMs },
])(
  "an active controller whose clock is behind uses $source as the only live broker of $brokers",
  ({ brokers, controllers, downtimeMs }) =>
    run(
      async (fixture) => {
        const { cluster } = fixture.small;
        const { process } = fixture;
        const node = cluster.node(1);
        await fixture.createOn(node, { "message.timestamp.type": "LogAppendTime" });
        if (brokers > 1) cluster.kill(cluster.node(2));
        await process.sleep(checksMs);
        const returning = cluster.nodes();
        do {
          for (const each of cluster.nodes()) cluster.kill(each);
          await process.sleep(100);
          for (const each of returning) {
            each.clockErrorMs = each === node ? -monthMs : downtimeMs;
            each.start();
          }
          await fixture.until(() => node.broker?.isFenced === false);
        } while (cluster.active !== node);
        await fixture.send(1);
        const earliestMs = process.wallMs() + downtimeMs - 60_000;
        const found = await fixture.logs[0]!.offsetOfLargestTimestamp({ end: 1 });
        expect(found).toMatchObject({ timestampMs: expect.toSatisfy((ms) => ms > earliestMs) });
      },
      { brokers, controllers, replicationFactor: brokers, minInsync: 1 },
    ),
);

test("a broker that restarts alone applies retention, delays jobs, and reports its clock", () =>
  run(
    async (fixture) => {
      const { cluster } = fixture.small;
      const codes = async () =>
        (await fixture.sdk.admin().checkHealth()).findings.map(({ code }) => code);
      await fixture.createOn(cluster.node(1), { "retention.ms": "500" });
      const queue = fixture.sdk.queue(orders.name, { group: "workers" });
      await queue.add({ value: "before" }, { delayMs: 8_000 });
      cluster.kill(cluster.node(2));
      await fixture.process.sleep(checksMs);
      await fixture.restartAsLeader(cluster.node(1), 0);
      await queue.add({ value: "after" }, { delayMs: 100 });
      await fixture.until(() => fixture.logs[0]?.logStart === 2);
      expect(await codes()).toContain("work-paused");
      cluster.node(2).start();
      await fixture.process.sleep(checksMs);
      expect(await codes()).not.toContain("work-paused");
    },
    { brokers: 2, controllers: 1, replicationFactor: 2, minInsync: 1 },
  ));

test("a follower with a wrong clock deletes nothing, and health names it", () =>
  run(async (fixture) => {
    const { controller, others } = fixture;
    await fixture.createOn(others[0]!);
    await fixture.send(10);
    setClock(controller, monthMs);
    expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
    const { findings } = await fixture.sdk.admin().checkHealth();
    expect(findings).toMatchObject([{ code: "clocks-wrong", examples: [`${controller.nodeId}`] }]);
  }));

test("a wrong follower does not pause the leader, even while the third node is down", () =>
  run(async (fixture) => {
    const { controller, others } = fixture;
    await fixture.createOn(others[0]!, { "retention.ms": "500" });
    fixture.small.cluster.kill(others[1]!);
    setClock(controller, monthMs);
    await fixture.send(10);
    expect(await fixture.logStartsLater()).toEqual([10, 10]);
  }));

test.each([1, 3])("retention follows when the clocks of all %i nodes jump", (count) =>
  run(
    async (fixture) => {
      await fixture.createOn(fixture.controller);
      await fixture.send(10);
      for (const node of fixture.small.cluster.nodes()) setClock(node, monthMs);
      expect(new Set(await fixture.logStartsLater())).toEqual(new Set([10]));
    },
    { brokers: count, controllers: count, replicationFactor: count },
  ),
);

test("the brokers of one host cannot outvote another host", () =>
  run(
    async (fixture) => {
      const { cluster } = fixture.small;
      await fixture.createOn(cluster.node(1));
      await fixture.send(10);
      for (const nodeId of [1, 3]) setClock(cluster.node(nodeId), monthMs);
      expect(await fixture.logStartsLater()).toEqual([0, 0, 0]);
    },
    { hosts: 2 },
  ));

test.each([monthMs, -monthMs])("a coordinator whose clock is %i ms off keeps offsets", (errorMs) =>
  run(async (fixture) => {
    await fixture.createOn(fixture.controller);
    await fixture.committed();
    const { coordinator } = fixture;
    setClock(coordinator, Math.min(errorMs, 0));
    await fixture.send(7);
    const { consumer } = fixture.reader();
    await fixture.until(() => fixture.seen.length === 7);
    await consumer.close();
    expect(await fixture.committed()).toEqual([7]);
    // The next coordinator checks the expiry as soon as it has loaded the group.
    await fixture.restartAsLeader(coordinator, Math.max(errorMs, 0));
    expect(await fixture.committed()).toEqual([7]);
  }),
);

test.each([monthMs, -monthMs])("a cleaner whose clock is %i ms off keeps tombstones", (errorMs) =>
  run(
    async (fixture) => {
      const leader = fixture.controller;
      await fixture.createOn(leader, {
        "cleanup.policy": "compact",
        "segment.ms": "100",
        "min.cleanable.dirty.ratio": "0.01",
      });
      await using producer = fixture.sdk.producer();
      await producer.sendMany(orders, [{ key: "deleted", value: null }]);
      // The first passes set the delete horizon, and the later ones compare it with the clock.
      for (const offsetMs of [Math.min(errorMs, 0), Math.max(errorMs, 0)]) {
        setClock(leader, offsetMs);
        for (let pass = 0; pass < 8; pass++) {
          await fixture.process.sleep(300);
          await fixture.send(1, () => "other");
        }
      }
      fixture.reader();
      await fixture.until(() => fixture.seen.includes("15"));
      expect(fixture.seen).toContain(null);
      expect(fixture.seen).not.toContain("10");
    },
    { cleanerBackoffMs: 100 },
  ),
);

test("a coordinator that starts with its clock ahead keeps transactional ids", () =>
  run(async (fixture) => {
    const { cluster } = fixture.small;
    await fixture.createOn(fixture.controller);
    const producer = fixture.sdk.producer({ transactionalId: "kept" });
    const transaction = await producer.transaction();
    await transaction.send(orders, { key: "k", value: "v" });
    await transaction.commit();
    await producer.close();
    const partitions = topicByName(cluster.image, "__transaction_state")!.partitions;
    const { leader } = partitions.get(coordinatorPartitionOf("kept", partitions.size))!;
    await fixture.restartAsLeader(cluster.node(leader), monthMs);
    expect(JSON.stringify(await fixture.sdk.admin().listTransactions())).toContain("kept");
  }));
