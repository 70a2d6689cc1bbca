import { expect, test } from "vitest";
import { type Node, World } from "./world.ts";

function quorumLogLines(node: Node): string[] {
  return node.logLines
    .filter((line) => /quorum|controllers/.test(line) && !/Raft|"event":/.test(line))
    .map((line) => line.replace(/,?"(for|after)Ms":\d+/, ""));
}

test("the leader logs an unreachable voter at a limited rate, and logs its return", async () => {
  const world = await World.started();
  const active = await world.active();
  const [other] = world.nodes.filter((node) => node !== active) as [Node];
  await world.kill(other);
  await world.time.runFor(4_500);
  const voters = JSON.stringify({ missing: [other.id], voters: [1, 2, 3] });
  const line = `Some controllers are unreachable ${voters}`;
  expect(quorumLogLines(active)).toEqual([line]);
  await world.time.runFor(60_000);
  const count = quorumLogLines(active).length;
  expect(count).toBeGreaterThan(2);
  expect(count).toBeLessThan(8);
  await other.start();
  await world.time.runFor(3_000);
  expect(quorumLogLines(active).at(-1)).toBe("The quorum is healthy again {}");
  const third = world.nodes.find((node) => node !== active && node !== other) as Node;
  expect(quorumLogLines(third)).toEqual([]);
});

test("a controller without a quorum logs the missing voters", async () => {
  const world = await World.started();
  const active = await world.active();
  const others = world.nodes.filter((node) => node !== active);
  for (const other of others) await world.kill(other);
  await world.time.runFor(6_000);
  const missing = others.map((other) => other.id);
  const fields = JSON.stringify({ missing, voters: [1, 2, 3] });
  expect(quorumLogLines(active)[0]).toBe(
    `Waiting for a quorum: no controller is the leader ${fields}`,
  );
});

const cannotVote = "Some controllers cannot vote because their directory id has changed";

/** Restarts the node with an empty disk. */
async function loseDisk(world: World, node: Node): Promise<void> {
  await world.kill(node);
  node.replaceDisk();
  await node.start();
}

test("both the leader and a node with a new disk log that the node cannot vote", async () => {
  const world = await World.started();
  const active = await world.active();
  const lost = world.nodes.find((node) => node !== active) as Node;
  await loseDisk(world, lost);
  await world.time.runFor(8_000);
  const advice =
    "If the old disk is permanently lost, run: " +
    `sordini quorum remove ${lost.id}, then sordini quorum add ${lost.id}`;
  const voters = [1, 2, 3];
  const fields = { missing: [], voters, withOtherDirectory: [lost.id], advice };
  expect(quorumLogLines(active)).toContain(`${cannotVote} ${JSON.stringify(fields)}`);
  const own = "This controller cannot vote: its directory id differs from the one in the voter set";
  const logLines = lost.logLines.map((line) => line.replace(/,"forMs":\d+/, ""));
  expect(logLines).toContain(`${own} ${JSON.stringify({ voters, advice })}`);
});

test("if two of three disks are lost, the third node logs which ones", async () => {
  const world = await World.started();
  const active = await world.active();
  const others = world.nodes.filter((node) => node !== active);
  for (const other of others) await loseDisk(world, other);
  await world.time.runFor(10_000);
  const withOtherDirectory = others.map(({ id }) => id);
  const advice = "see docs/recover-a-quorum.md";
  const fields = { missing: [], voters: [1, 2, 3], withOtherDirectory, advice };
  expect(quorumLogLines(active)).toContain(
    `Waiting for a quorum: no controller is the leader ${JSON.stringify(fields)}`,
  );
});

test("at the first start, two of three controllers log that all are needed", async () => {
  const world = new World();
  for (const id of [1, 2]) await world.node(id).start();
  await world.time.runFor(6_000);
  const advice =
    "This controller's directory is new. The first start of a cluster needs all controllers, and " +
    "a later start needs those that hold the metadata. Start the missing controllers";
  const fields = JSON.stringify({ missing: [3], voters: [1, 2, 3], advice });
  for (const id of [1, 2]) {
    expect(quorumLogLines(world.node(id))[0]).toBe(
      `Waiting for a quorum: no controller is the leader ${fields}`,
    );
  }
  await world.node(3).start();
  await world.active();
});
