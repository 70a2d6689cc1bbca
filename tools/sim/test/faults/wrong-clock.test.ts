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

  async logStartsLater(): Promise<number[]> {
    await this.process.sleep(checksMs);
    return this.logs.map(({ logStart }) => logStart);
  }
}

async function run(body: (fixture: ClockFixture) => Promise<void>, shape: Partial<Shape> = {}) {
  const small = await SmallCluster.started({ combined: true, ...shape });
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
    const { cluster } = fixture.small;
    cluster.kill(coordinator);
    coordinator.clockErrorMs = Math.max(errorMs, 0);
    await fixture.process.sleep(100);
    coordinator.start();
    await fixture.process.sleep(checksMs);
    await fixture.sdk.admin().electLeaders();
    await fixture.process.sleep(checksMs);
    expect(await fixture.committed()).toEqual([7]);
  }),
);
