import { expect, test } from "vitest";
import { type Node, World } from "./world.ts";

function told(node: Node): string[] {
  return node.facts
    .filter((fact) => /quorum/.test(fact) && !fact.startsWith("raft:"))
    .map((fact) => fact.replace(/,?"(for|after)Ms":\d+/, ""));
}

test("a leader that misses a voter says whom, rarely, and when all are back", async () => {
  const world = await World.started();
  const active = await world.active();
  const [other] = world.nodes.filter((node) => node !== active) as [Node];
  await world.kill(other);
  await world.time.runFor(4_500);
  const voters = JSON.stringify({ missing: [other.id], voters: [1, 2, 3] });
  const line = `the quorum misses controllers: it hears nothing of them ${voters}`;
  expect(told(active)).toEqual([line]);
  await world.time.runFor(60_000);
  const count = told(active).length;
  expect(count).toBeGreaterThan(2);
  expect(count).toBeLessThan(8);
  await other.start();
  await world.time.runFor(3_000);
  expect(told(active).at(-1)).toBe("all is well with the quorum again {}");
  const third = world.nodes.find((node) => node !== active && node !== other) as Node;
  expect(told(third)).toEqual([]);
});

test("a controller without a quorum says whom it misses", async () => {
  const world = await World.started();
  const active = await world.active();
  const others = world.nodes.filter((node) => node !== active);
  for (const other of others) await world.kill(other);
  await world.time.runFor(6_000);
  const missing = others.map((other) => other.id);
  const fields = JSON.stringify({ missing, voters: [1, 2, 3] });
  expect(told(active)[0]).toBe(`waits for a quorum: no controller leads ${fields}`);
});

const missesVotes = "the quorum misses votes: controllers came back with other directories";

/** The disk of this node is lost; it comes back with an empty one. */
async function losesDisk(world: World, node: Node): Promise<void> {
  await world.kill(node);
  node.replaceDisk();
  await node.start();
}

test("who lost its disk has no vote: the leader says so, and it itself", async () => {
  const world = await World.started();
  const active = await world.active();
  const lost = world.nodes.find((node) => node !== active) as Node;
  await losesDisk(world, lost);
  await world.time.runFor(8_000);
  const advice =
    "if the disk with that directory is lost for good: " +
    `sordini quorum remove ${lost.id}, then sordini quorum add ${lost.id}`;
  const voters = [1, 2, 3];
  const misses = { missing: [], voters, withOtherDirectory: [lost.id], advice };
  expect(told(active)).toContain(`${missesVotes} ${JSON.stringify(misses)}`);
  const own = "this controller has no vote: the voter of its id has another directory";
  const facts = lost.facts.map((fact) => fact.replace(/,"forMs":\d+/, ""));
  expect(facts).toContain(`${own} ${JSON.stringify({ voters, advice })}`);
});

test("two of three lost their disks: the third says which, and where to read on", async () => {
  const world = await World.started();
  const active = await world.active();
  const others = world.nodes.filter((node) => node !== active);
  for (const other of others) await losesDisk(world, other);
  await world.time.runFor(10_000);
  const withOtherDirectory = others.map(({ id }) => id);
  const advice = "see docs/recover-a-quorum.md";
  const fields = { missing: [], voters: [1, 2, 3], withOtherDirectory, advice };
  expect(told(active)).toContain(
    `waits for a quorum: no controller leads ${JSON.stringify(fields)}`,
  );
});

test("two of three at the first start: that it needs all is said", async () => {
  const world = new World();
  for (const id of [1, 2]) await world.node(id).start();
  await world.time.runFor(6_000);
  const advice =
    "this controller's folder is new: the first start of a cluster needs all controllers, a " +
    "later one those that hold its metadata: start those that are missing";
  const fields = JSON.stringify({ missing: [3], voters: [1, 2, 3], advice });
  for (const id of [1, 2]) {
    expect(told(world.node(id))[0]).toBe(`waits for a quorum: no controller leads ${fields}`);
  }
  await world.node(3).start();
  await world.active();
});
