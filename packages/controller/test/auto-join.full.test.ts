import { currentVoters, isMember } from "@sordini/raft";
import { describe, expect, test } from "vitest";
import { voterSilentMs } from "../src/limits.ts";
import { type Node, resolved, World } from "./world.ts";

const options = { config: { autoJoin: true }, supportedLevel: 2 };

async function followers(world: World): Promise<Node[]> {
  const active = await world.active();
  return world.nodes.filter((node) => node !== active);
}

async function loseDisk(node: Node): Promise<void> {
  node.crash();
  node.replaceDisk();
  await node.start();
}

function voterIds({ controller }: Node): number[] {
  return currentVoters(controller.raft.core).map(({ nodeId }) => nodeId);
}

function untilVoting(world: World, node: Node): Promise<void> {
  return world.time.runUntil(() => !node.controller.isJoiningQuorum);
}

describe("controller.quorum.auto.join.enable", () => {
  test("a controller that lost its disk regains its vote, so another one may fail", async () => {
    const world = await World.started(options);
    const [lost] = (await followers(world)) as [Node];
    await loseDisk(lost);
    expect(lost.controller.isJoiningQuorum).toBe(true);
    await untilVoting(world, lost);
    expect(voterIds(lost)).toEqual([1, 2, 3]);

    await world.kill(await world.active());
    const { controller } = await world.active();
    expect(isMember(currentVoters(controller.raft.core), lost.controller.self)).toBe(true);
  });

  test("a new leader completes a replacement that its predecessor began", async () => {
    const world = await World.started({ ...options, controllers: 5 });
    const leader = await world.active();
    const [lost, other] = (await followers(world)) as [Node, Node];
    await loseDisk(lost);
    await world.time.runUntil(() => voterIds(other).length === 4);
    await world.kill(leader);
    await untilVoting(world, lost);
    expect(voterIds(lost)).toEqual([1, 2, 3, 4, 5]);
  });

  test("I14: controllers that lost their disks cannot form a majority", async () => {
    const world = await World.started(options);
    const leader = await world.active();
    const voters = currentVoters(leader.controller.raft.core);
    const lost = await followers(world);
    for (const node of lost) await loseDisk(node);
    await world.time.runFor(10 * voterSilentMs);
    expect(currentVoters(leader.controller.raft.core)).toMatchObject(voters);
    expect(world.nodes.filter(({ controller }) => controller.isActive)).toEqual([]);
    expect(lost.map(({ controller }) => controller.isJoiningQuorum)).toEqual([true, true]);
  });

  test("a new controller joins, and can be removed only after it has stopped", async () => {
    const world = await World.started({ ...options, spares: 1 });
    const spare = world.node(4);
    await untilVoting(world, spare);
    const { controller } = await world.active();
    const { self } = spare.controller;
    expect(await resolved(world.time, controller.removeVoter(self))).toMatchObject({
      error: "INVALID_REQUEST",
      message: expect.stringContaining("Stop it first"),
    });

    await world.kill(spare);
    expect(await resolved(world.time, controller.removeVoter(self))).toHaveProperty("voters");
    await world.time.runFor(10 * voterSilentMs);
    expect(voterIds(await world.active())).toEqual([1, 2, 3]);
  });

  test("without the setting, the voters change only at an operator's request", async () => {
    const world = await World.started({ supportedLevel: 2, spares: 1 });
    await world.time.runFor(10 * voterSilentMs);
    expect(voterIds(await world.active())).toEqual([1, 2, 3]);
    expect(world.node(4).controller.isJoiningQuorum).toBe(false);
  });
});
