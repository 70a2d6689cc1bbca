import type { NodeId } from "@sordini/base";
import { currentVoters } from "@sordini/raft";
import { describe, expect, test } from "vitest";
import { encodeMessage } from "../src/raft-node/raft-codec.ts";
import { type Node, resolved, World, type WorldOptions } from "./world.ts";

/** Each voter's id and host, as this node's log has them. */
function loggedHosts(node: Node): string[] {
  const voters = currentVoters(node.controller.raft.core);
  return voters.map(({ nodeId, endpoint }) => `${nodeId}@${endpoint?.host}`);
}

async function untilLogged(world: World, hosts: readonly string[]): Promise<void> {
  const hasThem = (node: Node) => !node.running || loggedHosts(node).join() === hosts.join();
  await world.time.runUntil(() => world.nodes.every(hasThem));
  await world.time.runFor(10);
}

async function started(options: WorldOptions = {}): Promise<World> {
  const world = await World.started({ supportedLevel: 2, ...options });
  await untilLogged(world, ["1@host-1", "2@host-2", "3@host-3"]);
  return world;
}

/** Starts the node at another host. Only its own settings change. */
async function startAt(node: Node, host: string): Promise<void> {
  node.address = { ...node.address, host };
  node.configuredVoters = node.configuredVoters.map((each) =>
    each.nodeId === node.id ? node.address : each,
  );
  await node.start();
}

async function change(
  world: World,
  request: Parameters<Node["controller"]["changeVoters"]>[0],
): Promise<object> {
  const { controller } = await world.active();
  return resolved(world.time, controller.changeVoters(request));
}

/** Restarts the active controller until the wanted one is elected. */
async function elect(world: World, nodeId: NodeId): Promise<void> {
  for (let active = await world.active(); active.id !== nodeId; active = await world.active()) {
    await world.kill(active);
    await world.time.runFor(20);
    await active.start();
  }
}

describe("voter endpoints", () => {
  test("follow a voter that restarts elsewhere with its disk", async () => {
    const world = await started();
    await world.kill(world.node(3));
    await startAt(world.node(3), "elsewhere");
    await untilLogged(world, ["1@host-1", "2@host-2", "3@elsewhere"]);
  });

  test("are in snapshots, so a restart with old settings finds a replaced voter", async () => {
    const world = await started({ config: { snapshotIntervalEntries: 1 } });
    const [one, two, three] = world.nodes as [Node, Node, Node];
    await elect(world, 1);
    const dead = three.controller.self;
    await world.kill(three);
    three.replaceDisk();
    await startAt(three, "elsewhere");
    await change(world, { kind: "removeVoter", peer: dead });
    await change(world, { kind: "addVoter", peer: three.controller.self });
    await untilLogged(world, ["1@host-1", "2@host-2", "3@elsewhere"]);
    for (const node of world.nodes) await world.kill(node);
    await two.start();
    const { voters } = two.controller.raft.core.log.snapshot;
    expect(voters.at(-1)?.endpoint).toEqual({ host: "elsewhere", port: 9093 });
    await three.start();
    expect(await world.active()).not.toBe(one);
  });

  test("let a voter that was down follow a leader that was added meanwhile", async () => {
    const world = await started({ spares: 1 });
    const [one, two, three, four] = world.nodes as [Node, Node, Node, Node];
    await world.kill(two);
    await change(world, { kind: "addVoter", peer: four.controller.self });
    await change(world, { kind: "removeVoter", peer: one.controller.self });
    await world.kill(one);
    await world.time.runFor(500);
    await elect(world, 4);
    await two.start();
    await untilLogged(world, ["2@host-2", "3@host-3", "4@host-4"]);
    await world.kill(three);
    expect(await resolved(world.time, four.controller.describeQuorum())).toMatchObject({
      voters: [2, 3, 4].map((id) => ({ endpoint: { host: `host-${id}`, port: 9093 } })),
    });
  });

  test("lead a new controller to a leader that its settings do not list", async () => {
    const world = await started();
    const three = world.node(3);
    await elect(world, 1);
    await world.kill(three);
    three.replaceDisk();
    three.configuredVoters = three.configuredVoters.filter(({ nodeId }) => nodeId !== 1);
    await startAt(three, "elsewhere");
    await world.time.runUntil(() => three.controller.raft.leader?.nodeId === 1);
  });

  test("fall back to the settings when the whole quorum has moved", async () => {
    const world = await started();
    for (const node of world.nodes) await world.kill(node);
    const moved = world.nodes.map(({ address }) => ({ ...address, host: `new-${address.nodeId}` }));
    for (const node of world.nodes) {
      node.configuredVoters = moved;
      await startAt(node, `new-${node.id}`);
    }
    await untilLogged(world, ["1@new-1", "2@new-2", "3@new-3"]);
  });

  test("cannot be changed by a sender that does not know the voter's directory", async () => {
    const world = await started();
    await elect(world, 1);
    const forged = { nodeId: 2, directoryId: "F".repeat(22) };
    const to = { nodeId: 1, directoryId: null };
    const bytes = encodeMessage({ to, message: { kind: "observe", term: 1 } });
    world.node(1).controller.receive(forged, bytes, { advertised: { host: "attacker", port: 1 } });
    await world.time.runFor(500);
    expect(loggedHosts(world.node(1))).toContain("2@host-2");
    expect(world.node(2).controller.raft.leader?.nodeId).toBe(1);
  });

  test("stay with a running voter when a copy of its disk is started elsewhere", async () => {
    const world = await started();
    await elect(world, 1);
    await world.time.runFor(100);
    const leader = world.node(1);
    const { core, self } = leader.controller.raft;
    const { last } = core.log;
    const message = { kind: "preVote", term: last.term + 1, last } as const;
    const bytes = encodeMessage({ to: self, message });
    for (let i = 0; i < 10; i++) {
      leader.controller.receive(world.node(2).controller.self, bytes, {
        advertised: { host: "copy", port: 9093 },
      });
      await world.time.runFor(50);
    }
    expect(loggedHosts(leader)).toContain("2@host-2");
    expect(core.log.last).toEqual(last);
    expect(leader.warnings.filter((line) => line.includes("second process"))).toHaveLength(1);
  });
});

describe("adding a voter", () => {
  test("is refused if the controller advertises a different endpoint than expected", async () => {
    const world = await started({ spares: 1 });
    const add = { kind: "addVoter", peer: world.node(4).controller.self } as const;
    const wrong = await change(world, {
      ...add,
      expectedEndpoints: [{ host: "typo", port: 9093 }],
    });
    expect(wrong).toMatchObject({
      error: "INVALID_REQUEST",
      message: expect.stringContaining("advertises host-4:9093, not typo:9093"),
    });
    const expectedEndpoints = [{ host: "localhost", port: 9093 }];
    expect(await change(world, { ...add, expectedEndpoints })).toHaveProperty("voters");
  });

  test("names the address at which the leader cannot reach the controller", async () => {
    const world = await started({ spares: 1 });
    const four = world.node(4);
    world.unreachableHosts.add("behind-a-firewall");
    await world.kill(four);
    await world.time.runFor(1_000);
    await startAt(four, "behind-a-firewall");
    expect(await change(world, { kind: "addVoter", peer: four.controller.self })).toMatchObject({
      message: expect.stringContaining("cannot reach it at behind-a-firewall:9093"),
    });
  });
});
